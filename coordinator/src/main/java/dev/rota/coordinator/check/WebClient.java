package dev.rota.coordinator.check;

import dev.rota.net.ProxySettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends each HTTP request over a new connection. Follows no redirects and reads only the beginning of a long response. */
final class WebClient {
    private static final int MAX_BYTES = 64 * 1024;

    static {
        System.getProperties()
                .merge("jdk.httpclient.allowRestrictedHeaders", "connection,host", (set, own) -> set + "," + own);
        ProxySettings.allowTunnelAuthentication();
    }

    private final HttpClient client;
    private final Executor threads;
    private final int maxBytes;

    /** {@code threads} process the responses. */
    WebClient(Executor threads, Proxy proxy) {
        this(threads, proxy, MAX_BYTES);
    }

    /** Reads up to {@code maxBytes} of a response. */
    WebClient(Executor threads, Proxy proxy, int maxBytes) {
        this.maxBytes = maxBytes;
        this.threads = threads;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(
                        proxy.type() == Proxy.Type.HTTP
                                ? ProxySelector.of((InetSocketAddress) proxy.address())
                                : HttpClient.Builder.NO_PROXY)
                .followRedirects(HttpClient.Redirect.NEVER)
                .build();
    }

    /**
     * Sends a request without blocking. Calls either {@code answered} with the response or {@code silent} with the reason for its absence.
     */
    void ask(
            HttpRequest.Builder request,
            Duration timeout,
            Consumer<HttpResponse<String>> answered,
            Consumer<String> silent) {
        HttpRequest whole = request.timeout(timeout)
                .header("Connection", "close")
                .header("User-Agent", "rota")
                .build();
        CompletableFuture<HttpResponse<String>> exchange = client.sendAsync(whole, info -> new Beginning());
        CompletableFuture<HttpResponse<String>> inTime =
                exchange.copy().orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
        var unused = inTime.handleAsync(
                (response, failure) -> {
                    exchange.cancel(true);
                    if (failure == null) {
                        answered.accept(response);
                    } else {
                        silent.accept(why(failure, timeout));
                    }
                    return null;
                },
                threads);
    }

    private static String why(Throwable failure, Duration timeout) {
        Throwable cause = failure instanceof CompletionException c && c.getCause() != null ? c.getCause() : failure;
        if (cause instanceof HttpTimeoutException || cause instanceof TimeoutException) {
            return "no answer within " + timeout.toMillis() + " ms";
        }
        if (cause instanceof ConnectException) {
            @Nullable String said = cause.getMessage();
            return "no connection" + (said == null ? "" : ": " + said);
        }
        return cause instanceof IOException ? "no answer: " + cause.getMessage() : "no answer: " + cause;
    }

    /** Collects the beginning of a body without waiting for the rest. */
    private final class Beginning implements HttpResponse.BodySubscriber<String> {
        private final CompletableFuture<String> body = new CompletableFuture<>();
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private Flow.@Nullable Subscription subscription;

        @Override
        public CompletionStage<String> getBody() {
            return body;
        }

        @Override
        public void onSubscribe(Flow.Subscription s) {
            subscription = s;
            s.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(List<ByteBuffer> buffers) {
            for (ByteBuffer b : buffers) {
                byte[] part = new byte[Math.min(b.remaining(), maxBytes - bytes.size())];
                b.get(part);
                bytes.write(part, 0, part.length);
            }
            if (bytes.size() >= maxBytes) {
                if (subscription != null) {
                    subscription.cancel();
                }
                done();
            }
        }

        @Override
        public void onError(Throwable failure) {
            body.completeExceptionally(failure);
        }

        @Override
        public void onComplete() {
            done();
        }

        private void done() {
            body.complete(bytes.toString(StandardCharsets.UTF_8));
        }
    }
}
