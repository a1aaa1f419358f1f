<?php
// An HTTP server with worker processes, as far as a product's stand-in needs one. TERM lets it answer what is under way and end; HUP
// the same, and begin anew with the files as they are then.

/**
 * Serves until TERM. $answer gets method, path, body and the request's head, and returns [status, type, body]; each worker calls it in
 * its own process.
 */
function serve(string $address, int $workers, callable $answer): void
{
    $context = stream_context_create(['socket' => ['backlog' => 128]]);
    $listener = stream_socket_server("tcp://$address", $code, $text, STREAM_SERVER_BIND | STREAM_SERVER_LISTEN, $context);
    if ($listener === false) {
        fwrite(STDERR, "cannot listen on $address: $text\n");
        exit(1);
    }
    $children = [];
    for ($i = 0; $i < $workers; $i++) {
        $child = pcntl_fork();
        if ($child === 0) {
            work($listener, $answer);
            exit(0);
        }
        $children[] = $child;
    }
    pcntl_async_signals(true);
    $end = function () use ($children) {
        foreach ($children as $child) {
            posix_kill($child, SIGTERM);
        }
    };
    pcntl_signal(SIGTERM, $end, false);
    $again = false;
    pcntl_signal(SIGHUP, function () use ($end, &$again) {
        $again = true;
        $end();
    }, false);
    for ($left = count($children); $left > 0;) {
        $left -= pcntl_wait($status) > 0 ? 1 : 0;
    }
    if ($again) {
        fclose($listener);
        pcntl_exec(PHP_BINARY, array_slice(explode("\0", rtrim(file_get_contents('/proc/self/cmdline'), "\0")), 1));
    }
}

function work($listener, callable $answer): void
{
    $ending = false;
    pcntl_async_signals(true);
    pcntl_signal(SIGTERM, function () use (&$ending) { $ending = true; }, false);
    while (!$ending) {
        $client = @stream_socket_accept($listener, 1);
        if ($client !== false) {
            answer($client, $answer);
            fclose($client);
        }
    }
}

function answer($client, callable $answer): void
{
    stream_set_timeout($client, 5);
    $head = (string) fgets($client);
    $first = explode(' ', $head);
    $length = 0;
    while (($line = fgets($client)) !== false && rtrim($line) !== '') {
        $head .= $line;
        if (stripos($line, 'content-length:') === 0) {
            $length = (int) substr($line, 15);
        }
    }
    if (count($first) < 3) {
        return;
    }
    $body = $length > 0 ? (string) stream_get_contents($client, $length) : '';
    try {
        [$status, $type, $text] = $answer($first[0], explode('?', $first[1])[0], $body, $head);
    } catch (Throwable $e) {
        [$status, $type, $text] = [500, 'text/plain', $e->getMessage() . "\n"];
    }
    fwrite($client, "HTTP/1.1 $status -\r\nContent-Type: $type\r\nContent-Length: " . strlen($text)
        . "\r\nConnection: close\r\n\r\n" . ($first[0] === 'HEAD' ? '' : $text));
}
