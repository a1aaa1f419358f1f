package dev.rota.demo;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;

/** Short HTTP requests to servers on loopback. */
public final class Http {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final HttpClient CLIENT = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(PATIENCE)
            .build();

    private Http() {}

    /** The response body; empty unless the request succeeded. */
    public static Optional<String> get(String url) throws InterruptedException {
        return send(request(url));
    }

    /** Like {@link #get(String)}, with an Authorization header. */
    public static Optional<String> get(String url, String authorization) throws InterruptedException {
        return send(request(url).header("Authorization", authorization));
    }

    /** Sends an empty POST with a timeout. Returns the response body; empty unless the request succeeded. */
    public static Optional<String> post(String url, Duration within) throws InterruptedException {
        return send(request(url).timeout(within).POST(HttpRequest.BodyPublishers.noBody()));
    }

    /** The response body; empty unless the request succeeded. */
    public static Optional<String> put(String url, String body) throws InterruptedException {
        return send(request(url).PUT(HttpRequest.BodyPublishers.ofString(body)));
    }

    /** Submits a form with an Authorization header, and returns the status; 0 if there was no response. */
    public static int form(String url, String authorization, String fields) throws InterruptedException {
        HttpRequest request = request(url)
                .header("Authorization", authorization)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(fields))
                .build();
        try {
            return CLIENT.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        } catch (IOException doesNotAnswer) {
            return 0;
        }
    }

    private static Optional<String> send(HttpRequest.Builder request) throws InterruptedException {
        try {
            HttpResponse<String> response = CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return response.statusCode() == 200 ? Optional.of(response.body()) : Optional.empty();
        } catch (IOException doesNotAnswer) {
            return Optional.empty();
        }
    }

    private static HttpRequest.Builder request(String url) {
        return HttpRequest.newBuilder(URI.create(url)).timeout(PATIENCE);
    }
}
