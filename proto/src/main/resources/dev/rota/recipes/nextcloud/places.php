<?php
// Asks Nextcloud where it keeps files. storage.sh runs this with inventory.php or reconcile.php appended.
// Arguments: ROOT RESTORED UNRESTORED ...; the last two are lists of directories, one on each line.

namespace Rota;

use OC;

define('OC_CONSOLE', 1);
require "$argv[1]/lib/base.php";
ini_set('memory_limit', '-1');

/** PHP calls no exception handler for code on its command line. */
function run(callable $task)
{
    try {
        $task();
        say('done');
    } catch (\Throwable $problem) {
        say('error: ' . preg_replace('/\s+/', ' ', $problem->getMessage()));
    }
}

/** PHP's warnings may precede or follow a line. */
function say($line)
{
    echo "\nsaid: ", preg_replace('/[\x00-\x1f]/', '?', $line), "\n";
}

function service($name)
{
    // Releases before 20 have only query.
    return method_exists(OC::$server, 'get') ? OC::$server->get($name) : OC::$server->query($name);
}

function database()
{
    return service('OCP\IDBConnection');
}

function rows($query, ...$values)
{
    return database()->executeQuery($query, $values)->fetchAll();
}

function setting($name, $default = null)
{
    return service('OCP\IConfig')->getSystemValue($name, $default);
}

function appSetting($app, $name)
{
    return rows('SELECT configvalue FROM *PREFIX*appconfig WHERE appid = ? AND configkey = ?', $app, $name)[0]['configvalue'] ?? '';
}

function isEnabled($app)
{
    return !in_array(appSetting($app, 'enabled'), ['', 'no']);
}

function userSettings($app, $name)
{
    return array_column(rows('SELECT userid, configvalue FROM *PREFIX*preferences WHERE appid = ? AND configkey = ?', $app, $name), 'configvalue', 'userid');
}

// Directories

function directories($list)
{
    return array_map('Rota\resolved', array_filter(explode("\n", $list)));
}

function resolved($path)
{
    return rtrim(realpath($path) ?: $path, '/');
}

function isWithin($path, array $directories)
{
    $path = resolved($path);
    return (bool) array_filter($directories, function ($directory) use ($path) {
        return strpos("$path/", "$directory/") === 0;
    });
}

function isRestored($path)
{
    global $argv;
    return isWithin($path, directories($argv[2])) && !isWithin($path, directories($argv[3]));
}

function dataDirectory()
{
    global $argv;
    return rtrim(setting('datadirectory', "$argv[1]/data"), '/');
}

function previewDirectory()
{
    return dataDirectory() . '/appdata_' . setting('instanceid') . '/preview';
}

/** The directories of the local primary storage that a rollback does not restore, by name. Previews and keys are not among them. */
function unrestoredDirectories()
{
    global $argv;
    $data = dataDirectory();
    if (objectStores()) {
        return [];
    }
    if (!isRestored($data)) {
        return ['data directory' => $data];
    }
    // A backup has a link, but not its target.
    $parts = array_filter(array_filter(glob("$data/*"), 'is_link'), 'is_dir');
    foreach (directories($argv[3]) as $skipped) {
        if (isWithin($skipped, [resolved($data)]) && !isWithin($skipped, [resolved(previewDirectory())])) {
            $parts[] = $skipped;
        }
    }
    $homes = isEnabled('user_ldap') ? array_filter(userSettings('user_ldap', 'homePath')) : [];
    $found = [];
    foreach (array_merge($parts, array_values($homes)) as $path) {
        if (!isRestored($path) && resolved($path) !== resolved(keyDirectory())) {
            $found['directory ' . resolved($path)] = $path;
        }
    }
    return $found;
}

/** The key storage root is relative to the data directory, even if it starts with a slash. */
function keyDirectory()
{
    return dataDirectory() . '/' . (trim(appSetting('core', 'encryption_key_storage_root'), '/') ?: 'files_encryption');
}

// Object storage

/** The configurations of the primary object storage by name, with those that 'default' and 'root' refer to. */
function objectStores()
{
    $stores = setting('objectstore') ?: [];
    if ($multibucket = setting('objectstore_multibucket')) {
        $stores = array_replace_recursive($multibucket, ['arguments' => ['multibucket' => true]]);
    }
    if ($stores && !isset($stores['default'])) {
        $stores = ['default' => 'server1', 'server1' => $stores];
    }
    $stores += $stores ? ['root' => 'default'] : [];
    return array_map(function ($store) use ($stores) {
        while (is_string($store)) {
            $store = $stores[$store];
        }
        return $store;
    }, $stores);
}

/** The name of the bucket, or the prefix of the names. Swift and Azure call it a container. */
function bucketName(array $store)
{
    return $store['arguments']['bucket'] ?? $store['arguments']['container'] ?? '';
}

function isMultibucket(array $store)
{
    return !empty($store['arguments']['multibucket']);
}

function firstBucket(array $store)
{
    return bucketName($store) . (isMultibucket($store) ? '0' : '');
}

/** Nextcloud's other clients cannot list their objects. */
function isS3(array $store)
{
    return is_a($store['class'], 'OC\Files\ObjectStore\S3', true);
}

/** Nextcloud's own client, which would otherwise create a missing bucket. */
function openBucket(array $store, $bucket)
{
    return new $store['class'](['bucket' => $bucket, 'verify_bucket_exists' => false] + ($store['arguments']['perBucket'][$bucket] ?? []) + $store['arguments']);
}

/** The number of each storage of the file cache, by its id as Nextcloud stores it. */
function storages()
{
    return array_column(rows('SELECT id, numeric_id FROM *PREFIX*storages'), 'numeric_id', 'id');
}

function storedId($id)
{
    return strlen($id) > 64 ? md5($id) : $id;
}

/** Every bucket that Nextcloud may write to, by name: ['store' => CONFIGURATION, 'storages' => NUMBERS]. */
function buckets()
{
    $stores = objectStores();
    if (!$stores) {
        return [];
    }
    $storages = storages();
    $buckets = [];
    $add = function ($store, $bucket, $id = '') use (&$buckets, $storages) {
        $buckets[$bucket] = $buckets[$bucket] ?? ['store' => $store, 'storages' => []];
        if (isset($storages[storedId($id)])) {
            $buckets[$bucket]['storages'][] = (int) $storages[storedId($id)];
        }
    };

    $root = $stores['root'];
    $add($root, firstBucket($root), 'object::store:' . ($root['arguments']['storageid'] ?? 'amazon::' . firstBucket($root)));
    foreach ($stores as $store) {
        foreach (isMultibucket($store) ? range(0, ($store['arguments']['num_buckets'] ?? 64) - 1) : [''] as $number) {
            $add($store, bucketName($store) . $number);
        }
    }
    foreach (isMultibucket($root) && setting('objectstore.multibucket.preview-distribution') ? range(0, 255) : [] as $number) {
        $add($root, bucketName($root) . "-preview-$number", "object::appdata::preview:$number");
    }

    // The id of a home does not show a long user name.
    $users = array_merge(
        array_column(rows('SELECT DISTINCT userid FROM *PREFIX*preferences'), 'userid'),
        array_column(rows('SELECT DISTINCT user_id FROM *PREFIX*mounts'), 'user_id'),
        preg_filter('/^object::user:/', '', array_keys($storages))
    );
    $storeOf = userSettings('homeobjectstore', 'objectstore');
    $bucketOf = userSettings('homeobjectstore', 'bucket');
    foreach (array_unique($users) as $user) {
        $store = $stores[$storeOf[$user] ?? 'default'];
        if (!isMultibucket($store) || isset($bucketOf[$user])) {
            $add($store, isMultibucket($store) ? $bucketOf[$user] : bucketName($store), "object::user:$user");
        }
    }

    // Newer group folders have a storage each. The others are in the root storage.
    foreach (isEnabled('groupfolders') ? array_column(rows('SELECT folder_id FROM *PREFIX*group_folders'), 'folder_id') : [] as $folder) {
        $store = $stores[appSetting('groupfolders', "object_store_key_$folder") ?: 'default'];
        $bucket = appSetting('groupfolders', "object_store_bucket_$folder") ?: firstBucket($store);
        $add($store, $bucket, "object::store:object::groupfolder:$folder.amazon::$bucket");
    }
    return $buckets;
}

/** The numbers of the storages that are in these buckets. */
function storagesIn(array $buckets)
{
    return array_merge([], ...array_column($buckets, 'storages'));
}
