package dev.rota.agent.action.api;

import dev.rota.contract.action.RequestHeaders;
import dev.rota.contract.action.Work;
import dev.rota.net.HttpCall;
import dev.rota.net.ProxySettings;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Sends the HTTP requests of recipes, never through a proxy, and judges the responses. */
public final class HttpRequests {
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
    private static final int MAX_BODY_BYTES = 1024 * 1024;

    private HttpRequests() {}

    /**
     * Sends an expanded request and reads up to 1 MB of the response.
     *
     * @param limit the timeout for the whole exchange; connecting may take at most five seconds of it
     * @throws IOException if no response arrives in time; {@link ConnectException} if nothing was sent
     */
    public static HttpCall.Response send(Work.Http request, Duration limit) throws IOException {
        Duration connectLimit = limit.compareTo(CONNECT_LIMIT) < 0 ? limit : CONNECT_LIMIT;
        return new HttpCall(
                        request.method(),
                        url(request.url()),
                        headers(request),
                        ProxySettings.Route.DIRECT,
                        connectLimit)
                .send(request.body(), limit, MAX_BODY_BYTES);
    }

    private static URI url(String text) throws IOException {
        try {
            URI url = URI.create(text);
            if (!List.of("http", "https").contains(String.valueOf(url.getScheme()))) {
                throw new IOException("'" + text + "' does not start with http:// or https://");
            }
            return url;
        } catch (IllegalArgumentException e) {
            throw new IOException("'" + text + "' is not a valid URL: " + e.getMessage(), e);
        }
    }

    private static Map<String, String> headers(Work.Http request) throws IOException {
        Map<String, String> headers = new LinkedHashMap<>();
        for (Map.Entry<String, String> header : request.headers().entrySet()) {
            String name = header.getKey();
            String value = header.getValue().strip();
            Optional<String> problem = RequestHeaders.problem(name, value, request.body());
            if (problem.isPresent()) {
                throw new IOException(problem.get());
            }
            if (!Charset.defaultCharset().newEncoder().canEncode(value)) {
                throw new IOException("header '" + name + "' cannot be sent: its value is not ASCII");
            }
            // An empty Host comes from an optional parameter, and stands for the URL's host.
            if (!value.isEmpty() || !name.equalsIgnoreCase("Host")) {
                headers.put(name, value);
            }
        }
        return headers;
    }

    /** The reason why a response is not a success; empty if it is one. */
    public static Optional<String> refusal(Work.Http request, HttpCall.Response answer) {
        boolean accepted = request.status().isEmpty()
                ? answer.status() / 100 == 2
                : request.status().contains(answer.status());
        String name = request.method() + " " + request.url();
        if (!accepted) {
            String expected = request.status().isEmpty()
                    ? "2xx"
                    : request.status().stream().map(String::valueOf).collect(Collectors.joining(" or "));
            String body = answer.body().isBlank() ? "" : ": " + OutputExpectations.excerpt(answer.body());
            return Optional.of("expected status " + expected + " from " + name + ", found " + answer.status() + body);
        }
        if (answer.truncated() && !request.reject().isEmpty()) {
            return Optional.of(name + " returned more than 1 MB, too much to check for the 'reject' patterns");
        }
        return OutputExpectations.broken("the response to " + name, answer.body(), request.expect(), request.reject());
    }
}
