<?php
// Follows places.php, and prints the survey's lines data=STATE|NAME|DETAIL for all but the database. The fourth argument is the
// Compose service, whose mounts the agent lists. A place is "left" if reconcile.php makes the restored database fit it.

namespace Rota;

use Aws\S3\Exception\S3Exception;

// The database has the version number with which each encrypted file is signed, and a scan cannot find it out.
const ENCRYPTED = 'encrypted files that change after the backup do not open with the restored database';
const RESCANNED = 'scanned again after a rollback';
define('ON_HOST', $argv[4] === '');

/** All places of one kind, each as [STATE, NAME, DETAIL]. An inventory has at most 50 lines. */
function report($kind, array $places)
{
    $places = array_filter($places, function ($place) {
        return ON_HOST || $place[0] !== 'restored';
    });
    if (count($places) > 10) {
        $counts = array_count_values(array_column($places, 0));
        $places = array_map(function ($state, $count) use ($kind) {
            return [$state, "$state $kind", "$count of them"];
        }, array_keys($counts), $counts);
    }
    foreach ($places as $place) {
        say('data=' . implode('|', str_replace('|', '/', $place)));
    }
}

function hasEncryptedFiles($condition = '1 = 1')
{
    return (bool) rows("SELECT fileid FROM *PREFIX*filecache WHERE encrypted > 0 AND $condition LIMIT 1");
}

/** Files stay encrypted when encryption is switched off. */
function usesEncryption()
{
    return in_array(appSetting('core', 'encryption_enabled'), ['yes', '1']) || (isEnabled('encryption') && hasEncryptedFiles());
}

/** A directory of the backup, and on a host what the parameter skip leaves out of it. */
function backedUp($name, $directory)
{
    global $argv;
    $skipped = ON_HOST ? directories($argv[3]) : [];
    if (isWithin($directory, $skipped)) {
        return [['uncovered', $name, "$directory is in the parameter skip"]];
    }
    $places = [['restored', $name, $directory]];
    foreach (array_unique($skipped) as $path) {
        if (isWithin($path, [resolved($directory)])) {
            $places[] = ['uncovered', $path, 'in the parameter skip'];
        }
    }
    return $places;
}

function installation($root)
{
    $places = array_merge(backedUp('configuration', "$root/config"), backedUp('themes', "$root/themes"), backedUp('apps', "$root/apps"));
    if (isRestored(dataDirectory())) {
        $places[] = ['restored', 'data directory', dataDirectory()];
        if (ON_HOST && skipsPreviews()) {
            $places[] = ['left', 'previews', 'in the parameter skip'];
        }
    }
    foreach (array_column(setting('apps_paths', []), 'path') as $path) {
        if (resolved($path) !== resolved("$root/apps")) {
            $name = 'apps in ' . basename($path);
            $places = array_merge($places, is_writable($path) ? backedUp($name, $path) : [['left', $name, "$path is read-only"]]);
        }
    }
    return $places;
}

function skipsPreviews()
{
    global $argv;
    return (bool) array_filter(directories($argv[3]), function ($path) {
        return isWithin($path, [resolved(previewDirectory())]);
    });
}

function unrestoredPlaces($encrypted)
{
    $places = [];
    foreach (unrestoredDirectories() as $name => $path) {
        $hasGroupFolders = isEnabled('groupfolders') && isWithin(dataDirectory() . '/__groupfolders', [resolved($path)]);
        if ($encrypted) {
            $places[] = ['uncovered', $name, 'not in the backup; ' . ENCRYPTED];
        } elseif ($hasGroupFolders) {
            $places[] = ['uncovered', $name, 'not in the backup; a new group folder could get the files of one that the restored database lacks'];
        } else {
            $places[] = ['left', $name, 'not in the backup; ' . RESCANNED];
        }
    }
    return $places;
}

function canBeListed(array $store)
{
    $limits = ['MaxKeys' => 1, '@retries' => 0, '@http' => ['timeout' => 3]];
    try {
        openBucket($store, firstBucket($store))->getConnection()->listObjects(['Bucket' => firstBucket($store)] + $limits);
        return true;
    } catch (S3Exception $problem) {
        // Nextcloud creates a bucket when it first needs it.
        return $problem->getAwsErrorCode() === 'NoSuchBucket';
    }
}

function bucketPlaces($encrypted)
{
    $places = [];
    foreach (array_unique(objectStores(), SORT_REGULAR) as $store) {
        $name = isMultibucket($store) ? 'buckets ' . bucketName($store) . '*' : 'bucket ' . bucketName($store);
        if (!isS3($store)) {
            $places[] = ['uncovered', $name, 'only an S3 bucket can be compared with the restored database'];
        } elseif ($encrypted) {
            $places[] = ['uncovered', $name, ENCRYPTED];
        } elseif (!canBeListed($store)) {
            $places[] = ['uncovered', $name, 'its objects cannot be listed'];
        } else {
            $places[] = ['left', $name, 'a rollback keeps later edits and deletions, and unlists later files'];
        }
    }
    return $places;
}

/** Object storages with files whose bucket the configuration does not tell. */
function unknownObjectStorages()
{
    $places = [];
    $stores = objectStores();
    if (!$stores || count(array_filter($stores, 'Rota\isS3')) < count($stores)) {
        return [];
    }
    foreach (array_diff(storages(), storagesIn(buckets())) as $id => $number) {
        if (strpos($id, 'object::') === 0 && rows('SELECT fileid FROM *PREFIX*filecache WHERE storage = ? AND size > 0 LIMIT 1', $number)) {
            $places[] = ['uncovered', "object storage $number", 'its bucket is not configured'];
        }
    }
    return $places;
}

function externalStorages($encrypted)
{
    if (!isEnabled('files_external')) {
        return [];
    }
    $plain = array_column(rows("SELECT mount_id FROM *PREFIX*external_options WHERE `key` = 'encrypt' AND `value` = 'false'"), 'mount_id');
    $paths = array_column(rows("SELECT mount_id, `value` FROM *PREFIX*external_config WHERE `key` = 'datadir'"), 'value', 'mount_id');
    $places = [];
    foreach (rows('SELECT mount_id, mount_point, storage_backend, `type` FROM *PREFIX*external_mounts ORDER BY mount_id') as $mount) {
        $id = (int) $mount['mount_id'];
        $name = "external storage $id";
        $isPersonal = (int) $mount['type'] === 2;
        $what = $mount['storage_backend'] . ($isPersonal ? ' of a user' : " at {$mount['mount_point']}");
        if (isset($paths[$id]) && isRestored($paths[$id]) && is_writable($paths[$id])) {
            $places[] = ['restored', $name, $what];
        } elseif ($encrypted && (!in_array($id, $plain) || hasEncryptedFiles("storage IN (SELECT storage_id FROM *PREFIX*mounts WHERE mount_id = $id)"))) {
            $places[] = ['uncovered', $name, "$what; " . ENCRYPTED];
        } else {
            $places[] = ['left', $name, "$what; " . RESCANNED];
        }
    }
    return $places;
}

/** What is inside the primary storage shares its state. */
function contents($encrypted, array $outside)
{
    $stateOf = function ($directory) use ($outside) {
        if (!objectStores() && isRestored($directory)) {
            return 'restored';
        }
        return in_array('uncovered', array_column($outside, 0)) ? null : 'left';
    };
    $places = [];
    // An uncovered primary storage is one question, not three.
    if (isEnabled('groupfolders') && ($state = $stateOf(dataDirectory() . '/__groupfolders'))) {
        $places[] = [$state, 'group folders', 'in the primary storage'];
    }
    if ($encrypted && ($state = $stateOf(keyDirectory()))) {
        $isRestored = $state === 'restored';
        $places[] = [$isRestored ? $state : 'uncovered', 'encryption keys', resolved(keyDirectory()) . ($isRestored ? '' : ' is not in the backup')];
    }
    return $places;
}

run(function () use ($argv) {
    $encrypted = usesEncryption();
    // With end-to-end encryption, each folder has a list of its files' keys in the primary storage.
    $primaryEncrypted = $encrypted || isEnabled('end_to_end_encryption');
    $directories = unrestoredPlaces($primaryEncrypted);
    $buckets = array_merge(bucketPlaces($primaryEncrypted), unknownObjectStorages());

    report('parts of the installation', installation($argv[1]));
    report('directories', $directories);
    report('buckets', $buckets);
    report('contents', contents($encrypted, array_merge($directories, $buckets)));
    report('external storages', externalStorages($encrypted));
    if (!ON_HOST && strpos(setting('dbtype', 'sqlite'), 'sqlite') === 0 && !isRestored(dataDirectory())) {
        report('databases', [['uncovered', 'SQLite database', 'in the data directory, which is skipped']]);
    }
    if (setting('dbsharding')) {
        report('databases', [['uncovered', 'database shards', 'only the main database is dumped']]);
    }
});
