package dev.rota.coordinator.metrics;

import dev.rota.coordinator.http.HttpListener;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Answers GET and HEAD of {@code /metrics}, {@code /healthz} and {@code /readyz}. Everything else is not found. */
public final class MetricsHandler extends Handler.Abstract {
    private final Exposition exposition;
    private final Health health;

    private MetricsHandler(Exposition exposition, Health health) {
        this.exposition = exposition;
        this.health = health;
    }

    /** Starts serving, without TLS or authentication. */
    public static HttpListener listen(InetSocketAddress address, Exposition exposition, Health health)
            throws IOException {
        return HttpListener.start("metrics", address, Optional.empty(), new MetricsHandler(exposition, health));
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws IOException {
        boolean reads = HttpMethod.GET.is(request.getMethod()) || HttpMethod.HEAD.is(request.getMethod());
        switch (reads ? Request.getPathInContext(request) : "") {
            case "/metrics" ->
                send(response, HttpStatus.OK_200, Exposition.CONTENT_TYPE, exposition.scrape(), callback);
            case "/healthz" -> sendStatus(response, status(health.alive()), callback);
            case "/readyz" -> sendStatus(response, status(health.ready()), callback);
            default -> sendStatus(response, HttpStatus.NOT_FOUND_404, callback);
        }
        return true;
    }

    private static int status(boolean ok) {
        return ok ? HttpStatus.OK_200 : HttpStatus.SERVICE_UNAVAILABLE_503;
    }

    private static void sendStatus(Response response, int status, Callback callback) {
        byte[] body = (HttpStatus.getMessage(status) + "\n").getBytes(StandardCharsets.UTF_8);
        send(response, status, "text/plain; charset=utf-8", body, callback);
    }

    private static void send(Response response, int status, String type, byte[] body, Callback callback) {
        response.setStatus(status);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, type).put(HttpHeader.CACHE_CONTROL, "no-store");
        response.write(true, ByteBuffer.wrap(body), callback);
    }
}
