<?php
// Stands in for the helper of that name, run by the stand-in of python3. A statement that fails is a warning and the exit code stays 0;
// what is wrong with configuration or connection is an error and ends it with 1.

function say(string $colour, string $kind, string $text): void
{
    echo "\033[1;{$colour}m[$kind] \033[m$text\n";
}

function fail(string $text): never
{
    say('31', 'ERROR', $text);
    exit(1);
}

function section(string $file, string $name): array
{
    is_file($file) || fail("Config path $file doesn't exist, stop db upgrade");
    if (preg_match_all('/^\[' . $name . '\]/m', file_get_contents($file)) !== 1) {
        fail("$file has no section '$name', or more than one");
    }
    return parse_ini_file($file, true, INI_SCANNER_RAW)[$name];
}

$skip = strtolower((string) getenv('SEAFILE_SKIP_DB_UPGRADE'));
if (in_array($skip, ['1', 'true', 'on'], true)) {
    echo "Database upgrade skipped because SEAFILE_SKIP_DB_UPGRADE=$skip\n";
    exit(0);
}
$conf = getenv('SEAFILE_CENTRAL_CONF_DIR');
$install = dirname(__DIR__);
$series = (int) substr(strrchr($install, '-'), 1);
$variable = fn (string $name, string $default) => getenv("SEAFILE_MYSQL_DB_$name") ?: $default;
// The release of the helper decides where settings come from, whichever script calls it.
if ($series >= 13) {
    // The real default is the host "db", which tests must not contact.
    $host = $variable('HOST', '') ?: fail("Failed to connect to mysql database ccnet_db: no server on 'db'");
    $server = ['host' => $host, 'port' => $variable('PORT', '3306'), 'user' => $variable('USER', 'seafile'), 'password' => $variable('PASSWORD', '')];
    $names = ['seafile' => $variable('SEAFILE_DB_NAME', 'seafile_db'), 'seahub' => $variable('SEAHUB_DB_NAME', 'seahub_db')];
} else {
    $server = section("$conf/seafile.conf", 'database');
    preg_match("/'NAME': '([\w-]+)'/", (string) @file_get_contents("$conf/seahub_settings.py"), $seahub)
        || fail('Failed to import seahub_settings.py: it has no DATABASES');
    $names = ['seafile' => $server['db_name'], 'seahub' => $seahub[1]];
}
$names['ccnet'] = $series >= 12 ? $variable('CCNET_DB_NAME', 'ccnet_db') : section("$conf/ccnet.conf", 'Database')['DB'];
$names['seafevents'] = $names['seahub'];
say('32', 'INFO', 'You are using MySQL');
foreach (['ccnet', 'seafile', 'seahub', 'seafevents'] as $part) {
    $file = __DIR__ . "/sql/{$argv[1]}/mysql/$part.sql";
    if (!is_file($file) || ($part === 'seafevents' && !is_dir("$install/pro"))) {
        continue;
    }
    say('32', 'INFO', "updating $part database...");
    try {
        $database = new PDO("mysql:host={$server['host']};port={$server['port']};dbname={$names[$part]}", $server['user'], $server['password']);
    } catch (PDOException $e) {
        fail("Failed to connect to mysql database {$names[$part]}: " . $e->getMessage());
    }
    foreach (array_filter(array_map('trim', explode(';', file_get_contents($file)))) as $statement) {
        try {
            $database->exec($statement);
        } catch (PDOException $e) {
            say('32', 'WARNING', sprintf('Failed to execute sql: (%d, "%s")', $e->errorInfo[1], $e->errorInfo[2]));
        }
    }
}
