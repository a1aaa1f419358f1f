<?php
// Keeps local edits of .htaccess and .user.ini, which every release ships. COPIES is this hop's directory for the files as they were.
//   survey ROOT                 warns about edited files
//   backup ROOT DIRECTORY       copies them for the backup
//   merge ROOT COPIES RELEASE   installs the release's files with the local edits
//   append ROOT COPIES RELEASE  adds the local lines below the marker again, which Nextcloud drops when it generates that part
//   restore ROOT COPIES RESTORED DUMP  restores them; backups of Rota's first release do not have them
const FILES = ['.htaccess', '.user.ini'];
const MARKER = '#### DO NOT CHANGE ANYTHING ABOVE THIS LINE ####';
const MAX_DIFFERENCES = 16;
const MAX_LINE_PAIRS = 1000000;

set_error_handler(function ($level, $message) {
    echo "error: $message\n";
    exit(1);
}, E_WARNING | E_NOTICE);

function read($file)
{
    return file_exists($file) ? file_get_contents($file) : null;
}

/** Overwrites a file, which keeps its ACL, or else replaces it atomically. Keeps its mode, and a link whose target can be replaced. */
function write($file, $text)
{
    if (read($file) === $text) {
        return;
    }
    if (file_exists($file) && is_writable(dirname(realpath($file)))) {
        $file = realpath($file);
        if (is_writable($file)) {
            // It is never empty, and a retry writes it again from its copy.
            $open = fopen($file, 'r+');
            fwrite($open, $text) === strlen($text) && ftruncate($open, strlen($text)) && fclose($open) || exit(1);
            return;
        }
    }
    is_dir(dirname($file)) || mkdir(dirname($file), 0700, true);
    file_put_contents("$file.rota", $text);
    chmod("$file.rota", file_exists($file) ? fileperms($file) : 0644);
    rename("$file.rota", $file);
}

/** The part that a release ships, and the part from the marker on. */
function parts($text)
{
    $parts = explode(MARKER, (string) $text, 2);
    return [$parts[0], isset($parts[1]) ? MARKER . $parts[1] : ''];
}

function lines($text)
{
    return preg_split('/(?<=\n)/', $text, -1, PREG_SPLIT_NO_EMPTY);
}

/** The lines below the marker that Nextcloud did not generate. */
function additions($text)
{
    $generated = [
        '/^' . MARKER . '/',
        '~^ErrorDocument 403 \S*(/|/error/403|/templates/403\.php)\r?$~m',
        '~^ErrorDocument 404 \S*(/|/error/404|/templates/404\.php)\r?$~m',
        '~^<IfModule mod_rewrite\.c>\s+Options -MultiViews\s+RewriteRule \^core/js/oc\.js.*?^</IfModule>~ms',
    ];
    return trim(preg_replace($generated, '', parts($text)[1], 1));
}

/** The SHA-512 of the file as the installed release shipped it. */
function shipped_hash($root, $name)
{
    return json_decode((string) read("$root/core/signature.json"), true)['hashes'][$name] ?? null;
}

/** Aligns two lists of lines by their longest common subsequence. Each section is [common text, text only in $a, text only in $b]. */
function sections(array $a, array $b)
{
    $common = array_fill(0, count($a) + 1, array_fill(0, count($b) + 1, 0));
    for ($i = count($a) - 1; $i >= 0; $i--) {
        for ($j = count($b) - 1; $j >= 0; $j--) {
            $common[$i][$j] = $a[$i] === $b[$j] ? $common[$i + 1][$j + 1] + 1 : max($common[$i + 1][$j], $common[$i][$j + 1]);
        }
    }
    $sections = [['', '', '']];
    for ($i = $j = $last = 0; isset($a[$i]) || isset($b[$j]);) {
        if (isset($a[$i], $b[$j]) && $a[$i] === $b[$j]) {
            if ($sections[$last][1] !== $sections[$last][2]) {
                $sections[++$last] = ['', '', ''];
            }
            $sections[$last][0] .= $a[$i++];
            $j++;
        } elseif (!isset($b[$j]) || (isset($a[$i]) && $common[$i + 1][$j] >= $common[$i][$j + 1])) {
            $sections[$last][1] .= $a[$i++];
        } else {
            $sections[$last][2] .= $b[$j++];
        }
    }
    return $sections;
}

/**
 * A three-way merge for which only the hash of the original is known; null for a conflict. Each difference is a local edit or a change of
 * the release, so the original has one of its two sides. The choice of sides that gives the hash is the original, and its opposite the merge.
 */
function merged($local, $new, $hash)
{
    if ($local === $new || hash('sha512', $local) === $hash) {
        return $new;
    }
    if (hash('sha512', $new) === $hash) {
        return $local;
    }
    if (count(lines($local)) * count(lines($new)) > MAX_LINE_PAIRS) {
        return null;
    }
    $sections = sections(lines($local), lines($new));
    for ($choice = 0; count($sections) <= MAX_DIFFERENCES && $choice < 1 << count($sections); $choice++) {
        $original = $merge = '';
        foreach ($sections as $i => $section) {
            $edited = $choice >> $i & 1;
            $original .= $section[0] . $section[1 + $edited];
            $merge .= $section[0] . $section[2 - $edited];
        }
        if (hash('sha512', $original) === $hash) {
            return $merge;
        }
    }
    return null;
}

/** The local .user.ini, preceded by the release's settings that it does not mention. */
function with_new_settings($local, $new)
{
    return implode('', array_filter(lines("$new\n"), function ($line) use ($local) {
        return preg_match('/^([\w.]+)\s*=/', $line, $key) && !preg_match('/^[;\s]*' . preg_quote($key[1]) . '\s*=/m', $local);
    })) . $local;
}

function merge($root, $name, $copies, $release)
{
    // On a retry, the file and the signature may be the new ones already.
    $local = read("$copies/$name") ?? read("$root/$name");
    if ($local === null) {
        return;
    }
    if (!file_exists("$copies/$name")) {
        write("$copies/$name.sha512", (string) shipped_hash($root, $name));
        write("$copies/$name", $local);
    }
    list($head, $tail) = parts($local);
    $new = parts(read("$release/$name"))[0];
    $text = merged($head, $new, read("$copies/$name.sha512"));
    if ($text === null) {
        $text = $name === '.user.ini' ? with_new_settings($head, $new) : $head;
        write("$copies/$name.new", $new);
        echo "warning: cannot merge the local edits of $root/$name with the release, so the local version stays. Compare it with $copies/$name.new\n";
    } elseif ($text !== $new) {
        echo "kept the local edits of $root/$name\n";
    }
    write("$root/$name", $text . $tail);
}

function append($file, $copy)
{
    $additions = additions(read($copy));
    if ($additions !== '' && strpos(additions(read($file)), $additions) === false) {
        write($file, read($file) . "$additions\n");
        echo "kept the local lines at the end of $file\n";
    }
    $dropped = array_diff(array_filter(array_map('trim', lines(parts(read($copy))[1]))), array_map('trim', lines((string) read($file))));
    if ($dropped) {
        echo "Nextcloud regenerated $file without these lines of $copy. Add any that were your own again:\n", implode("\n", $dropped), "\n";
    }
}

function restore($file, $copy, $saved)
{
    if ($saved === null) {
        return;
    }
    $current = read($file);
    if ($current !== null && (parts($current)[0] !== parts($saved)[0] || additions($current) !== additions($saved))) {
        file_exists($copy) || write($copy, $current);
        echo "warning: $file was changed after the backup and is restored. The changed version is $copy\n";
    }
    write($file, $saved);
}

list(, $command, $root, $directory, $source) = array_pad($argv, 5, '');
foreach (FILES as $name) {
    $text = read("$root/$name");
    if ($command === 'merge') {
        merge($root, $name, $directory, $source);
    } elseif ($command === 'append') {
        append("$root/$name", "$directory/$name");
    } elseif ($command === 'restore') {
        restore("$root/$name", "$directory/$name", read("$source/" . basename($argv[5]) . "/$name"));
    } elseif ($command === 'backup' && $text !== null) {
        write("$directory/$name", $text);
    } elseif ($command === 'survey' && $text !== null && (hash('sha512', parts($text)[0]) !== shipped_hash($root, $name) || additions($text) !== '')) {
        echo "\nwarning=$root/$name has local edits. An upgrade keeps them and a rollback restores those of the backup; 'rota logs' reports conflicts\n";
    }
}
