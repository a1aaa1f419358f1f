<?php
// Reads Nextcloud's configuration without running Nextcloud: php rehearsal.php ROOT COMMAND
//   settings            prints what the rehearsal needs, as NAME=VALUE lines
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

if ($command === 'settings') {
    say('data', $config['datadirectory'] ?? "$root/data");
    say('user', $config['dbuser'] ?? '');
    say('password', $config['dbpassword'] ?? '');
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
