<?php
// Reads Nextcloud's configuration without running Nextcloud: php config.php ROOT COMMAND
//   settings            prints settings as NAME=VALUE lines
//   facts               prints facts for the survey, and each app that is not shipped as app=NAME|NEWEST RELEASE|login or nothing
//   pinned              prints the other files that override the version or the maintenance mode of config.php
//   credentials         prints the database's password file, or its option file for MySQL
//   isolate LOG PORT    rewrites the copy's configuration so that it needs nothing but the private database server

list(, $root, $command) = $argv;

/** All configuration files, in the order in which Nextcloud merges them. */
function files($root)
{
    $extra = glob("$root/config/*.config.php") ?: [];
    natsort($extra);
    return array_merge(["$root/config/config.php"], $extra);
}

function load($file)
{
    $CONFIG = [];
    require $file;
    return $CONFIG;
}

function say($name, $value)
{
    echo "\n$name=$value\n";
}

/** A configuration file may refer to the installation's path. */
class OC
{
    public static $SERVERROOT;
}
OC::$SERVERROOT = $root;

$config = [];
foreach (files($root) as $file) {
    $config = array_merge($config, load($file));
}

$data = $config['datadirectory'] ?? "$root/data";
$type = str_replace('sqlite3', 'sqlite', $config['dbtype'] ?? 'sqlite');
$name = $config['dbname'] ?? 'owncloud';
$user = $config['dbuser'] ?? '';
$password = $config['dbpassword'] ?? '';
// As Nextcloud reads it: a port or a socket follows the last colon, and dbport is ignored.
preg_match('/^\[?(?<host>.*?)\]?(?::(?:(?<port>\d+)|(?<socket>[^\]:]+)))?$/', $config['dbhost'] ?? '', $server);
$server = array_filter(array_intersect_key($server, ['host' => 0, 'port' => 0, 'socket' => 0]));

if ($command === 'credentials' && $type === 'pgsql') {
    exit("\n*:*:*:*:" . addcslashes($password, '\\:') . "\n");
}
if ($command === 'credentials') {
    // PHP reaches localhost through a socket whatever the port, while MariaDB's clients would switch to TCP.
    if (($server['host'] ?? 'localhost') === 'localhost') {
        $server = array_filter(['host' => 'localhost', 'socket' => $server['socket'] ?? ini_get('pdo_mysql.default_socket')]);
    }
    echo "\n[client]\n";
    foreach (['user' => $user, 'password' => $password] + $server as $key => $value) {
        echo "$key=\"", addcslashes($value, "\\\"\n"), "\"\n";
    }
    // Where Nextcloud has options for TLS, database.sh must not connect without verification.
    if (!empty($config['dbdriveroptions']) && defined('PDO::MYSQL_ATTR_SSL_CA') && isset($config['dbdriveroptions'][PDO::MYSQL_ATTR_SSL_CA])) {
        echo "[client-mariadb]\nssl\n";
    }
    exit(0);
}

if ($command === 'pinned') {
    foreach (array_slice(files($root), 1) as $file) {
        if (array_intersect_key(load($file), ['version' => 0, 'maintenance' => 0])) {
            say('pinned', basename($file));
        }
    }
    exit(0);
}

if ($command === 'facts') {
    say('php', PHP_MAJOR_VERSION . '.' . PHP_MINOR_VERSION);
    say('imaginary', in_array('OC\Preview\Imaginary', $config['enabledPreviewProviders'] ?? []) ? 'yes' : 'no');
    say('prefix', $config['dbtableprefix'] ?? 'oc_');
    $shipped = json_decode((string) @file_get_contents("$root/core/shipped.json"), true)['shippedApps'] ?? [];
    foreach ($config['apps_paths'] ?? [['path' => "$root/apps"]] as $apps) {
        foreach (glob("{$apps['path']}/*/appinfo/info.xml") ?: [] as $file) {
            $app = basename(dirname($file, 2));
            $info = preg_replace('/<!--.*?-->/s', '', (string) @file_get_contents($file));
            if (!in_array($app, $shipped) && !in_array($app, $config['app_install_overwrite'] ?? [])) {
                $newest = preg_match('/<nextcloud\s[^>]*max-version=["\']([\d.]+)/', $info, $found) ? $found[1] : '';
                say('app', "$app|$newest|" . (preg_match('/<(authentication|two-factor-providers)\b/', $info) ? 'login' : ''));
            }
        }
    }
    exit(0);
}

if ($command === 'settings') {
    say('data', $data);
    say('log', $config['logfile'] ?? "$data/nextcloud.log");
    say('type', $type);
    say('server', $server['host'] ?? '');
    $connection = [];
    foreach (['user' => $user, 'dbname' => $name] + array_diff_key($server, ['socket' => 0]) as $key => $value) {
        $connection[] = preg_match('~^[\w./:-]+$~', $value) ? "$key=$value" : "$key='" . addcslashes($value, "\\'") . "'";
    }
    say('database', ['pgsql' => implode(' ', $connection), 'sqlite' => "$data/$name.db"][$type] ?? $name);
    say('user', $user);
    say('password', $password);
    // Addresses at which this host may serve the installation, each with a virtual host.
    $site = parse_url($config['overwrite.cli.url'] ?? '') ?: [];
    $port = isset($site['port']) ? ":{$site['port']}" : '';
    $hosts = preg_grep('/^[\w.-]+$/', preg_replace('/:\d+$/', '', array_merge([$site['host'] ?? ''], $config['trusted_domains'] ?? [])));
    foreach (array_slice(array_unique($hosts), 0, 3) as $host) {
        foreach (array_unique([($site['scheme'] ?? 'http') . "://127.0.0.1$port", 'http://127.0.0.1', 'https://127.0.0.1']) as $origin) {
            foreach (array_unique([rtrim($site['path'] ?? '', '/'), '', '/' . basename($root)]) as $directory) {
                say('address', "$origin$directory $host");
            }
        }
    }
    say('prefix', $config['dbtableprefix'] ?? 'oc_');
    foreach ($config['apps_paths'] ?? [] as $apps) {
        say('apps', $apps['path']);
    }
    exit(0);
}

foreach (['memcache.local', 'memcache.distributed', 'memcache.locking'] as $cache) {
    if (preg_match('/Redis|Memcached|KeyValue/i', $config[$cache] ?? '', $server)) {
        unset($config[$cache]);
        say('fact: rehearsal.left_out.cache', "the cache server ($server[0])");
    }
}
if (isset($config['objectstore']) || isset($config['objectstore_multibucket'])) {
    say('fact: rehearsal.left_out.objects', 'the object storage; the copy used an empty directory');
}
$dropped = ['objectstore', 'objectstore_multibucket', 'redis', 'redis.cluster', 'memcached_servers', 'dbreplica', 'dbdriveroptions', 'pgsql_ssl',
    'overwritehost', 'overwriteprotocol', 'overwritewebroot', 'tempdirectory', 'cache_path', 'logfile_audit', 'proxy'];
$config = ['dbhost' => '127.0.0.1', 'dbport' => (int) $argv[4], 'appstoreenabled' => false, 'has_internet_connection' => false,
    'updatechecker' => false, 'log_type' => 'file', 'logfile' => $argv[3]] + array_diff_key($config, array_flip($dropped));
foreach (array_slice(files($root), 1) as $file) {
    unlink($file) || exit(1);
}
// The file may be a link to production's.
$file = "$root/config/config.php";
exit(unlink($file) && file_put_contents($file, "<?php\n\$CONFIG = " . var_export($config, true) . ";\n") ? 0 : 1);
