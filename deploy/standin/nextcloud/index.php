<?php
// What the web server answers. This file and version.php are read when it starts, as with a code cache that is not emptied; config.php
// is read for each request.
require_once __DIR__ . '/lib/standin.php';
[$version, $text] = code();
$column = (int) $version >= 27 ? 'body' : 'content';

$answer = function (string $method, string $path, string $body) use ($version, $text, $column): array {
    $config = config();
    $maintenance = $config['maintenance'] ?? false;
    if ($path === '/status.php') {
        return [200, 'application/json', json_encode(['version' => $version, 'versionstring' => $text] + status())];
    }
    if ($maintenance || $config['version'] !== $version) {
        return [503, 'text/plain', $maintenance ? "maintenance mode\n" : "update needed\n"];
    }
    if ($path === '/index.php/login') {
        return crashes() ? [500, 'text/html', ''] : [200, 'text/html', '<head data-requesttoken="x">'];
    }
    if (!str_starts_with($path, '/kv/')) {
        return [404, 'text/plain', "not found\n"];
    }
    $key = substr($path, 4);
    if ($method === 'PUT') {
        database()->prepare("INSERT INTO oc_files (name, $column) VALUES (?, ?) ON DUPLICATE KEY UPDATE $column = VALUES($column)")
            ->execute([$key, $body]);
        return [200, 'text/plain', ''];
    }
    $row = database()->prepare("SELECT $column FROM oc_files WHERE name = ?");
    $row->execute([$key]);
    $value = $row->fetchColumn();
    return $value === false ? [404, 'text/plain', ''] : [200, 'text/plain', $value];
};

if (PHP_SAPI === 'cli-server') {
    [$status, $type, $body] = $answer($_SERVER['REQUEST_METHOD'], explode('?', $_SERVER['REQUEST_URI'])[0], file_get_contents('php://input'));
    header("Content-Type: $type", true, $status);
    echo $body;
}
return $answer;
