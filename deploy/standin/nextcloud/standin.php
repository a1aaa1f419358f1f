<?php
// What the stand-in's programs share: the configuration of this app server, the version of its code, the database and the apps.
define('ROOT', dirname(__DIR__));

function config(): array
{
    $CONFIG = [];
    include ROOT . '/config/config.php';
    return $CONFIG;
}

function set(string $name, mixed $value): void
{
    $config = [$name => $value] + config();
    file_put_contents(ROOT . '/config/config.new', "<?php\n\$CONFIG = " . var_export($config, true) . ";\n");
    rename(ROOT . '/config/config.new', ROOT . '/config/config.php');
}

/** Numbers, text, and the releases it accepts. */
function code(): array
{
    include ROOT . '/version.php';
    return [implode('.', $OC_Version), $OC_VersionString, $OC_VersionCanBeUpgradedFrom['nextcloud']];
}

/** Whether the release or an app is another one than the database was brought to. */
function pending(): bool
{
    if (config()['version'] !== code()[0]) {
        return true;
    }
    foreach (database()->query("SELECT appid, configvalue FROM oc_appconfig WHERE configkey = 'installed_version'")->fetchAll(PDO::FETCH_NUM) as [$app, $version]) {
        if (in_array($app, enabled(), true) && about(ROOT . "/apps/$app")[0] !== $version) {
            return true;
        }
    }
    return false;
}

/** The database has been brought to the version of that app which is installed here. */
function broughtTo(string $app): void
{
    database()->prepare("REPLACE INTO oc_appconfig VALUES (?, 'installed_version', ?)")->execute([$app, about(ROOT . "/apps/$app")[0]]);
}

/** What the installation adds to the .htaccess of the archive. */
function htaccess(): void
{
    $file = ROOT . '/.htaccess';
    [$ofArchive] = explode('#### DO NOT CHANGE', (string) @file_get_contents($file));
    file_put_contents($file, $ofArchive . "#### DO NOT CHANGE ANYTHING ABOVE THIS LINE ####\nErrorDocument 404 /index.php/error/404\n");
}

function status(): array
{
    [$version, $text] = code();
    return ['installed' => true, 'version' => $version, 'versionstring' => $text, 'edition' => '', 'maintenance' => config()['maintenance'] ?? false,
        'needsDbUpgrade' => pending(), 'productname' => 'Nextcloud', 'extendedSupport' => false];
}

/** What occ says of it: in old releases only the first four. */
function toldByOcc(): array
{
    return (int) code()[0] < 20 ? array_slice(status(), 0, 4) : status();
}

function database(): PDO
{
    static $database = null;
    $c = config();
    return $database ??= $c['dbtype'] === 'sqlite3'
        ? new PDO('sqlite:' . ROOT . '/data/owncloud.db')
        : new PDO("mysql:host={$c['dbhost']};port={$c['dbport']};dbname={$c['dbname']}", $c['dbuser'], $c['dbpassword']);
}

/** Version, and the first and last major it is for, of an app in that directory. */
function about(string $directory): array
{
    $text = (string) @file_get_contents("$directory/appinfo/info.xml");
    preg_match('~<version>([\d.]+)</version>~', $text, $version);
    preg_match('~min-version="(\d+)" max-version="(\d+)"~', $text, $majors);
    return [$version[1] ?? '', (int) ($majors[1] ?? 0), (int) ($majors[2] ?? 0)];
}

function storeEnabled(): bool
{
    return isset(config()['appstore']) && (config()['appstoreenabled'] ?? true);
}

function compatible(string $directory): bool
{
    [, $first, $last] = about($directory);
    $major = (int) code()[0];
    return $first <= $major && $major <= $last;
}

/** Which apps are enabled is in the database, for all app servers; their code is in apps/ of each. */
function enabled(): array
{
    return database()->query("SELECT appid FROM oc_appconfig WHERE configkey = 'enabled' AND configvalue != 'no' ORDER BY appid")
        ->fetchAll(PDO::FETCH_COLUMN);
}

/** Whether an enabled app has a fatal error on this major, although it declares itself compatible. */
function crashes(): bool
{
    return (bool) array_filter(enabled(), fn ($app) => is_file(ROOT . "/apps/$app/crashes-on-" . (int) code()[0]));
}

/** To whom: yes, no, or a list of groups as JSON. */
function give(string $app, string $who): void
{
    database()->prepare("REPLACE INTO oc_appconfig VALUES (?, 'enabled', ?)")->execute([$app, $who]);
}
