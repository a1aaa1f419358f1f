<?php
// Requests a page of this node: php probe.php URL SECONDS [PATH]
// With PATH, it prints that page or fails. Without, it requests the login page and prints one line that begins with "works",
// "blocked" (the web server did not pass the request on), "unavailable" or "broken".
// Every connection goes to the host of URL: a redirect's host may be another node, or an identity provider.
// Optional variables: ROTA_HOST (the virtual host), ROTA_AUTHORIZATION (that header), ROTA_LOG (nextcloud.log), ROTA_SOURCE (the
// address to connect from), ROTA_UPLOAD (a text to store at PATH), ROTA_FORM (USER:PASSWORD to enter into the form at PATH).

$path = $argv[3] ?? '';

function result($kind, $text)
{
    global $path;
    echo $path ? "\n$path $text\n" : "\n$kind the login page $text\n";
    exit($path ? 1 : 0);
}

/** The newest error among the last lines of Nextcloud's log. */
function logged_error()
{
    $log = (string) getenv('ROTA_LOG');
    $tail = is_file($log) ? @file_get_contents($log, false, null, max(0, filesize($log) - (1 << 18))) : '';
    foreach (array_reverse(explode("\n", (string) $tail)) as $line) {
        $entry = json_decode($line, true);
        if (($entry['level'] ?? 0) >= 3 && is_string($entry['message'] ?? null)) {
            return " (last error in $log, at {$entry['time']}: " . preg_replace('/\s+/', ' ', substr($entry['message'], 0, 300)) . ')';
        }
    }
    return '';
}

function authority(array $url)
{
    return $url['host'] . (isset($url['port']) ? ":{$url['port']}" : '');
}

/** Requests $page from $server, both as from parse_url. Returns status, headers, body and $server, or null without an answer. */
function request(array $server, array $page, $seconds, array $form = [])
{
    global $path;
    $browser = !$path || getenv('ROTA_FORM');
    $upload = getenv('ROTA_UPLOAD');
    $headers = ['Host: ' . authority($page), "X-Forwarded-Proto: {$page['scheme']}", 'Connection: close'];
    // Nextcloud redirects a browser to its login page, instead of refusing a wrong token.
    array_push($headers, ...($browser ? ['Accept: text/html'] : ['Accept: */*', 'OCS-APIRequest: true']));
    array_push($headers, ...($form['headers'] ?? ($upload ? ['Content-Type: text/plain'] : [])));
    $authorization = getenv('ROTA_AUTHORIZATION');
    // The certificate matters only if a secret leaves this host.
    $verify = ($authorization || $form) && $server['host'] !== '127.0.0.1';
    $context = stream_context_create([
        'http' => [
            'header' => array_merge($headers, $authorization ? ["Authorization: $authorization"] : []),
            'user_agent' => 'Rota', 'protocol_version' => 1.1, 'follow_location' => 0, 'ignore_errors' => true, 'timeout' => $seconds,
            'method' => isset($form['body']) ? 'POST' : ($upload ? 'PUT' : 'GET'), 'content' => $form['body'] ?? (string) $upload,
        ],
        'socket' => getenv('ROTA_SOURCE') ? ['bindto' => getenv('ROTA_SOURCE') . ':0'] : [],
        'ssl' => ['peer_name' => $page['host'], 'verify_peer' => $verify, 'verify_peer_name' => $verify],
    ]);
    // The query asks single sign-on apps for the local form.
    $stream = @fopen("{$server['scheme']}://" . authority($server) . $page['path'] . ($browser ? '?direct=1&noredir=1' : ''), 'r', false, $context);
    if (!$stream) {
        return null;
    }
    $headers = stream_get_meta_data($stream)['wrapper_data'];
    return [(int) explode(' ', $headers[0])[1], implode("\n", $headers), stream_get_contents($stream, 4 << 20), $server];
}

/** The header that returns the cookies of these answers. */
function cookies($headers)
{
    preg_match_all('/^Set-Cookie:\s*([^=]+)=([^;\r\n]*)/mi', $headers, $set);
    $cookies = array_combine($set[1], $set[2]);
    return 'Cookie: ' . implode('; ', array_map(function ($name, $value) { return "$name=$value"; }, array_keys($cookies), $cookies));
}

/** Nextcloud would keep the session's token for up to 15 days. A login changes the token against forged requests. */
function log_out(array $server, array $page, $seconds, $cookies)
{
    $sibling = function ($name) use ($page) { return ['path' => preg_replace('/login$/', $name, $page['path'])] + $page; };
    $answer = request($server, $sibling('csrftoken'), $seconds, ['headers' => [$cookies]]);
    $token = json_decode($answer[2] ?? '', true)['token'] ?? '';
    $token && request($server, $sibling('logout'), $seconds, ['headers' => [$cookies, "requesttoken: $token"]]);
}

/** Submits the login form of an answer. Nextcloud returns to the form if it refuses the password. */
function log_in(array $answer, array $page, $seconds)
{
    list(, $headers, $body, $server) = $answer;
    preg_match('/data-requesttoken="([^"]*)"/', $body, $token) || result('blocked', 'has no login form');
    list($user, $password) = explode(':', getenv('ROTA_FORM'), 2);
    $next = request($server, $page, $seconds, [
        'headers' => [
            'Content-Type: application/x-www-form-urlencoded',
            "Origin: {$page['scheme']}://" . authority($page),
            cookies($headers),
        ],
        'body' => http_build_query(['user' => $user, 'password' => $password, 'requesttoken' => html_entity_decode($token[1])]),
    ]);
    $next || result('unavailable', 'does not answer the form');
    preg_match('/^Location:\s*([^?\s]+)/mi', $next[1], $location)
        || result('broken', "answers the form with $next[0]" . ($next[0] === 500 ? logged_error() : ''));
    same_page(parse_url($location[1]) ?: [], $page) && result('broken', 'refuses the password');
    log_out($server, $page, min($seconds, 2), cookies("$headers\n$next[1]"));
    exit(0);
}

function same_page(array $one, array $other)
{
    return str_replace('/index.php', '', $one['path'] ?? '') === str_replace('/index.php', '', $other['path']);
}

$seconds = (float) $argv[2];
$node = $page = parse_url(rtrim($argv[1], '/') . '/' . str_replace('%2F', '/', rawurlencode($path ?: 'index.php/login')));
if (!isset($node['scheme'], $node['host'])) {
    result('broken', "has no valid address: the parameter url is $argv[1]");
}
$page['host'] = getenv('ROTA_HOST') ?: $page['host'];
$answer = request($node, $page, $seconds);
for ($redirects = 0; $answer; $redirects++) {
    list($status, $headers, $body) = $answer;
    if ($status === 200 && getenv('ROTA_FORM')) {
        log_in($answer, $page, $seconds);
    }
    if (($status === 200 && $path) || (getenv('ROTA_UPLOAD') && in_array($status, [201, 204]))) {
        exit("\n$body\n");
    }
    if ($status === 200) {
        // PHP can report a fatal error with status 200.
        strpos($body, 'data-requesttoken') !== false ? result('works', 'answers 200') : result('blocked', 'answers 200 without a Nextcloud page');
    }
    if ($status >= 500) {
        result(in_array($status, [502, 503, 504]) ? 'unavailable' : 'broken', "answers $status" . ($status === 500 || $path && $status === 503 ? logged_error() : ''));
    }
    if ($status >= 400 || !preg_match('/^Location:\s*([^?\s]+)/mi', $headers, $location)) {
        result('blocked', "answers $status");
    }
    $target = parse_url($location[1]) ?: [];
    $from_nextcloud = preg_match('/^Set-Cookie:.*(oc_sessionPassphrase|nc_sameSiteCookie)/mi', $headers);
    $other_host = ($target['host'] ?? $page['host']) !== $page['host'];
    if (!same_page($target, $page) || ($from_nextcloud && $other_host)) {
        result($from_nextcloud ? 'works' : 'blocked', "redirects to $location[1]");
    }
    $page = $target + (isset($target['host']) ? ['scheme' => $page['scheme']] : $page);
    if ($redirects === 5 || !in_array($page['scheme'], ['http', 'https'])) {
        result('blocked', "keeps redirecting to $location[1]");
    }
    // First as a proxy that terminates TLS would ask, then on the port of the redirect.
    $answer = request($node, $page, $seconds);
    if (!$answer || ($answer[0] >= 300 && $answer[0] < 500)) {
        $answer = request(['host' => $node['host']] + $page, $page, $seconds) ?: $answer;
    }
}
result('unavailable', 'does not answer');
