<?php
// The services of the stand-in: /kv/KEY from the database in the containers' volumes, /ready, and a login page.
$path = parse_url($_SERVER['REQUEST_URI'], PHP_URL_PATH);
if ($path === '/') {
    echo '<html>Log in</html>';
    return true;
}
if ($path === '/ready') {
    echo 'ready';
    return true;
}
if (!preg_match('#^/kv/([\w.-]{1,150})$#', $path, $m)) {
    http_response_code(404);
    return true;
}
$db = new PDO('sqlite:' . getenv('STANDIN_DATA'), null, null, [PDO::ATTR_ERRMODE => PDO::ERRMODE_EXCEPTION, PDO::ATTR_TIMEOUT => 5]);
$db->exec('PRAGMA journal_mode = WAL');
$db->exec('CREATE TABLE IF NOT EXISTS kv (key TEXT PRIMARY KEY, value TEXT)');
if ($_SERVER['REQUEST_METHOD'] === 'PUT') {
    $db->prepare('INSERT INTO kv VALUES (?, ?) ON CONFLICT (key) DO UPDATE SET value = excluded.value')
        ->execute([$m[1], file_get_contents('php://input')]);
    echo 'ok';
    return true;
}
$statement = $db->prepare('SELECT value FROM kv WHERE key = ?');
$statement->execute([$m[1]]);
$value = $statement->fetchColumn();
if ($value === false) {
    http_response_code(404);
} else {
    echo $value;
}
return true;
