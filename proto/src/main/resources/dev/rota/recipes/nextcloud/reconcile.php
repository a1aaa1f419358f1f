<?php
// Follows places.php, and makes the restored file cache fit the files that the rollback has not restored. It can be repeated.
// The fourth argument is the time of the backup. Lines that start with "file: " name users' files, and those with "note: " go into the result.

namespace Rota;

use Aws\S3\Exception\S3Exception;
use RuntimeException;

function change($statement, ...$values)
{
    database()->prepare($statement)->execute($values);
}

function folderType()
{
    return (int) rows("SELECT id FROM *PREFIX*mimetypes WHERE mimetype = 'httpd/unix-directory'")[0]['id'];
}

/** Objects and previews are named after file ids. A new file with such an id would overwrite the object, or show the preview. */
function reserveIdsUpTo($highest)
{
    if (!$highest || $highest <= rows('SELECT max(fileid) AS id FROM *PREFIX*filecache')[0]['id']) {
        return;
    }
    if (setting('dbtype') === 'pgsql') {
        rows("SELECT setval(name, greatest(nextval(name), $highest)) FROM pg_get_serial_sequence('*PREFIX*filecache', 'fileid') name");
        return;
    }
    // Unlike setting the counter, this never lowers it.
    database()->beginTransaction();
    change("INSERT INTO *PREFIX*filecache (fileid, storage, path_hash) VALUES ($highest, 0, 'rota')");
    change("DELETE FROM *PREFIX*filecache WHERE fileid = $highest");
    database()->commit();
}

/** Changes a file's entry, and the size and ETag of every folder above it. */
function correct(array $file, $size, callable $change)
{
    database()->beginTransaction();
    $change();
    for ($folder = $file['parent']; $above = rows('SELECT parent, size FROM *PREFIX*filecache WHERE fileid = ?', $folder); $folder = $above[0]['parent']) {
        $isUnknown = $above[0]['size'] < 0;
        $total = $isUnknown ? -1 : max(0, $above[0]['size'] + $size - $file['size']);
        change('UPDATE *PREFIX*filecache SET size = ?, etag = ? WHERE fileid = ?', $total, uniqid(), $folder);
    }
    database()->commit();
}

function adoptObject(array $file, array $object)
{
    correct($file, $object['size'], function () use ($file, $object) {
        $columns = "size = ?, mtime = ?, storage_mtime = ?, etag = ?, checksum = ''";
        change("UPDATE *PREFIX*filecache SET $columns WHERE fileid = ?", $object['size'], $object['time'], $object['time'], uniqid(), $file['fileid']);
        if (!$file['encrypted']) {
            change('UPDATE *PREFIX*filecache SET unencrypted_size = 0 WHERE fileid = ?', $file['fileid']);
        }
    });
}

/** Nextcloud's own jobs remove the shares, tags and comments of a file that has no entry. */
function unlist(array $file)
{
    correct($file, 0, function () use ($file) {
        change('DELETE FROM *PREFIX*filecache WHERE fileid = ?', $file['fileid']);
    });
}

function files($condition)
{
    return rows("SELECT f.fileid, f.storage, f.parent, f.size, f.encrypted, f.path, s.id FROM *PREFIX*filecache f
        JOIN *PREFIX*storages s ON s.numeric_id = f.storage WHERE $condition");
}

/** Yields the bucket's objects in pages, by file id. Their times are on this host's clock. */
function objects($client, $bucket, $prefix)
{
    foreach ($client->getConnection()->getPaginator('ListObjects', ['Bucket' => $bucket, 'Prefix' => $prefix]) as $page) {
        $ahead = strtotime($page['@metadata']['headers']['date'] ?? 'now') - time();
        $objects = [];
        foreach ($page['Contents'] ?? [] as $object) {
            if (preg_match('/^[1-9]\d{0,17}$/D', $id = substr($object['Key'], strlen($prefix)))) {
                $objects[(int) $id] = ['size' => (int) $object['Size'], 'time' => $object['LastModified']->getTimestamp() - $ahead];
            }
        }
        yield $objects;
    }
}

/** One bucket of the primary storage, which is only read. */
class Bucket
{
    public $highestId = 0;
    private $name;
    private $client;
    private $prefix;
    private $storages;
    /** The file ids that have an object, as 32 bits for each key. */
    private $present = [];
    private $counts = ['edited' => 0, 'deleted' => 0, 'unlisted' => 0];
    private $encrypted = 0;

    public function __construct($name, array $bucket)
    {
        $this->name = (string) $name;
        $this->client = openBucket($bucket['store'], $this->name);
        $this->prefix = $bucket['store']['arguments']['objectPrefix'] ?? 'urn:oid:';
        $this->storages = array_flip($bucket['storages']);
    }

    public function reconcile($backupTime)
    {
        try {
            foreach (objects($this->client, $this->name, $this->prefix) as $objects) {
                $this->compare($objects, $backupTime);
            }
        } catch (S3Exception $problem) {
            $isUnused = $problem->getAwsErrorCode() === 'NoSuchBucket' && !$this->nextFiles(0);
            if (!$isUnused) {
                throw new RuntimeException("cannot list the bucket $this->name: " . ($problem->getAwsErrorCode() ?: 'it does not answer'));
            }
        }
        for ($after = 0; $files = $this->nextFiles($after); $after = end($files)['fileid']) {
            array_map([$this, 'unlistIfDeleted'], $files);
        }
        if ($this->counts['edited'] || $this->counts['deleted']) {
            say("note: the bucket $this->name was not restored; files that keep a later edit: {$this->counts['edited']}, files that it no longer has: {$this->counts['deleted']}");
        }
        if ($this->encrypted) {
            say("note: $this->encrypted encrypted files in the bucket $this->name were edited since the backup; run occ encryption:fix-encrypted-version");
        }
    }

    private function compare(array $objects, $backupTime)
    {
        if (!$objects) {
            return;
        }
        $this->highestId = max($this->highestId, max(array_keys($objects)));
        $files = array_column(files('f.fileid IN (' . implode(', ', array_keys($objects)) . ')'), null, 'fileid');
        foreach ($objects as $id => $object) {
            $this->present[$id >> 5] = ($this->present[$id >> 5] ?? 0) | 1 << ($id & 31);
            $file = $files[$id] ?? null;
            if (!$file || !isset($this->storages[$file['storage']])) {
                $this->note('unlisted', "$this->prefix$id");
                continue;
            }
            // Nextcloud stores an empty file as one space, and some releases record an encrypted file's plain size.
            $hasOtherSize = $file['size'] > 0 && !$file['encrypted'] && (int) $file['size'] !== $object['size'];
            // Both clocks are read in whole seconds.
            $isEdited = $hasOtherSize || $object['time'] >= $backupTime - 1;
            if ($isEdited && !$file['encrypted'] && $this->isEncrypted($id, $object)) {
                // Encryption was switched on after the backup, so the restored database cannot open it.
                unlist($file);
                $this->note('deleted', "{$file['id']} {$file['path']} (encrypted in $this->prefix$id)");
            } elseif ($isEdited) {
                adoptObject($file, $object);
                $this->note('edited', "{$file['id']} {$file['path']}");
                $this->encrypted += (int) (bool) $file['encrypted'];
            }
        }
    }

    private function isEncrypted($id, array $object)
    {
        $header = 'HBEGIN:oc_encryption_module:';
        return $object['size'] > strlen($header) && stream_get_contents($this->client->readObject("$this->prefix$id"), strlen($header)) === $header;
    }

    /** An empty file needs no object. */
    private function nextFiles($after)
    {
        $storages = implode(', ', array_keys($this->storages));
        return $this->storages ? files("f.storage IN ($storages) AND f.size <> 0 AND f.mimetype <> " . folderType() . " AND f.fileid > $after ORDER BY f.fileid LIMIT 10000") : [];
    }

    private function unlistIfDeleted(array $file)
    {
        $id = (int) $file['fileid'];
        if (($this->present[$id >> 5] ?? 0) & 1 << ($id & 31)) {
            return;
        }
        if ($this->client->objectExists("$this->prefix$id")) {
            throw new RuntimeException("the listing of the bucket $this->name lacks its object $this->prefix$id; retry");
        }
        unlist($file);
        $this->note('deleted', "{$file['id']} {$file['path']}");
    }

    private function note($what, $subject)
    {
        // Every upgrade replaces cached scripts and styles.
        $this->counts[$what] += (int) !preg_match('/ appdata_\w+\//', $subject);
        say("file: $what $this->name $subject");
    }
}

function highestPreviewId($directory)
{
    $highest = 0;
    foreach (glob("$directory/*", GLOB_ONLYDIR | GLOB_NOSORT) as $inner) {
        $highest = max($highest, ctype_digit(basename($inner)) ? (int) basename($inner) : 0, highestPreviewId($inner));
    }
    return $highest;
}

/**
 * Nextcloud scans an entry of size -1 before it uses it, with the credentials of whoever asks, and a background job scans the rest.
 * So the outage does not grow with a storage, and does not depend on reaching it. A shared file is opened without its folder.
 */
function markUnscanned(array $storages)
{
    $isEncrypted = false;
    foreach (array_chunk($storages, 500) as $some) {
        $inThem = 'storage IN (' . implode(', ', $some) . ')';
        change("UPDATE *PREFIX*filecache SET size = -1 WHERE $inThem
            AND (mimetype = " . folderType() . ' OR fileid IN (SELECT file_source FROM *PREFIX*share))');
        $isEncrypted = $isEncrypted || rows("SELECT fileid FROM *PREFIX*filecache WHERE $inThem AND encrypted > 0 LIMIT 1");
    }
    if ($isEncrypted) {
        say('note: encrypted files were not restored; if they were edited since the backup, run occ encryption:fix-encrypted-version');
    }
    change('UPDATE *PREFIX*jobs SET last_run = 0, last_checked = 0 WHERE class = ?', 'OCA\Files\BackgroundJob\ScanFiles');
    say('storages that will be scanned again: ' . count($storages));
}

function unrestoredStorages(array $buckets)
{
    $primary = (bool) unrestoredDirectories();
    if (!$primary && !isEnabled('files_external')) {
        return [];
    }
    $found = [];
    foreach (array_diff(storages(), storagesIn($buckets)) as $id => $number) {
        $isPrimary = strpos($id, 'home::') === 0 || $id === storedId('local::' . dataDirectory() . '/');
        // Nextcloud checks a federated share on every access.
        if (!preg_match('/^(object|shared)::/', $id) && ($primary || !$isPrimary)) {
            $found[] = (int) $number;
        }
    }
    return $found;
}

run(function () use ($argv) {
    $buckets = buckets();
    $highestId = isRestored(previewDirectory()) ? 0 : highestPreviewId(previewDirectory());
    foreach ($buckets as $name => $bucket) {
        if (isS3($bucket['store'])) {
            $bucket = new Bucket($name, $bucket);
            $bucket->reconcile((int) $argv[4]);
            $highestId = max($highestId, $bucket->highestId);
        } elseif ($bucket['storages']) {
            say("note: the bucket $name was not compared with the restored database; files that changed since the backup may not open");
        }
    }
    reserveIdsUpTo($highestId);
    if ($storages = unrestoredStorages($buckets)) {
        markUnscanned($storages);
    }
    // The upgrade to 30 removes the marker without which older releases refuse their data directory.
    if ((int) setting('version') < 30 && !file_exists(dataDirectory() . '/.ocdata') && file_exists(dataDirectory() . '/.ncdata')) {
        touch(dataDirectory() . '/.ocdata');
    }
});
