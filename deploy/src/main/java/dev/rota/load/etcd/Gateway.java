package dev.rota.load.etcd;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The JSON gateway to the v3 API of one etcd member.
 *
 * @param url the member's client URL
 */
public record Gateway(String url) {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(2);
    private static final Gson GSON = new Gson();
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Calls a method such as {@code kv/put}; empty unless it succeeded. Both 3.3 and 3.4 serve the prefix {@code v3beta}. */
    public Optional<JsonObject> call(String method, Map<String, ?> arguments) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/v3beta/" + method))
                .timeout(ANSWER_WITHIN)
                .POST(HttpRequest.BodyPublishers.ofString(GSON.toJson(arguments)))
                .build();
        try {
            HttpResponse<String> response = CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
            return response.statusCode() == 200
                    ? Optional.of(JsonParser.parseString(response.body()).getAsJsonObject())
                    : Optional.empty();
        } catch (IOException unavailable) {
            return Optional.empty();
        }
    }
}
