package dev.rota.coordinator.check;

import dev.rota.net.HttpCall;
import dev.rota.net.ProxySettings;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Sends each HTTP request on a thread of its own, so that a server that hangs delays no other. */
final class BackgroundRequests implements AutoCloseable {
    /** Enough of a response to judge and quote it. */
    static final int BEGINNING_BYTES = 64 * 1024;

    private final ExecutorService threads;

    BackgroundRequests(ThreadFactory factory) {
        threads = Executors.newCachedThreadPool(factory);
    }

    /** A POST if it has a body, and a GET otherwise. At most {@code maxBytes} of the response are read. */
    record Request(
            URI url, Map<String, String> headers, Optional<String> body, ProxySettings.Route route, int maxBytes) {}

    /** Calls either {@code answered} with the response or, by the timeout, {@code silent} with the reason for its absence. */
    void ask(Request request, Duration timeout, Consumer<HttpCall.Response> answered, Consumer<String> silent) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        // The JDK would ask for HTML first.
        headers.putAll(Map.of("Accept", "*/*", "User-Agent", "rota"));
        headers.putAll(request.headers());
        HttpCall call;
        try {
            call = new HttpCall(
                    request.body().isPresent() ? "POST" : "GET", request.url(), headers, request.route(), timeout);
        } catch (IOException e) {
            silent.accept(why(e, timeout));
            return;
        }
        CompletableFuture<HttpCall.Response> exchange = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                exchange.complete(call.send(request.body(), timeout, request.maxBytes()));
            } catch (IOException | RuntimeException e) {
                exchange.completeExceptionally(e);
            }
        });
        var unused = exchange.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .whenCompleteAsync(
                        (response, failure) -> {
                            if (failure == null) {
                                answered.accept(response);
                            } else {
                                silent.accept(why(failure, timeout));
                            }
                        },
                        threads);
    }

    private static String why(Throwable failure, Duration timeout) {
        if (failure instanceof SocketTimeoutException || failure instanceof TimeoutException) {
            return "no answer within " + timeout.toMillis() + " ms";
        }
        if (failure instanceof UnknownHostException) {
            return "no connection: unknown host " + failure.getMessage();
        }
        if (failure instanceof ConnectException || failure instanceof NoRouteToHostException) {
            return "no connection: " + failure.getMessage();
        }
        return "no answer: " + (failure instanceof IOException ? failure.getMessage() : failure);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
