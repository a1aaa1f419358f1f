package dev.rota.coordinator.check;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.CheckResult;
import dev.rota.net.HttpCall;
import dev.rota.net.ProxySettings;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Evaluates an instant query through the HTTP API of Prometheus. */
final class PrometheusCheck {
    /** Enough for several series from each of a thousand nodes. */
    private static final int MAX_BYTES = 1 << 20;

    private static final int MAX_LABELS = 200;
    private static final Gson GSON = new Gson();

    private final BackgroundRequests web;

    PrometheusCheck(BackgroundRequests web) {
        this.web = web;
    }

    void ask(Check.Query check, Duration timeout, Consumer<CheckResult> answer) {
        // A form, because a query that names many nodes is too long for a URL.
        String form = "query=" + URLEncoder.encode(check.query().promql(), StandardCharsets.UTF_8)
                + check.query()
                        .time()
                        .map(t -> "&time=" + URLEncoder.encode(t.toString(), StandardCharsets.UTF_8))
                        .orElse("");
        Map<String, String> headers = new TreeMap<>(check.headers());
        headers.put("Content-Type", "application/x-www-form-urlencoded");
        var request = new BackgroundRequests.Request(
                URI.create(check.prometheus() + "/api/v1/query"),
                headers,
                Optional.of(form),
                ProxySettings.Route.DIRECT,
                MAX_BYTES);
        UnaryOperator<String> redact = RequestSecrets.of(check.headers(), credentials(check.headers()))::text;
        web.ask(
                request,
                timeout,
                response -> answer.accept(read(response, redact)),
                why -> answer.accept(new CheckResult(false, redact.apply(why))));
    }

    /** An error page may repeat a token without its scheme, such as {@code Bearer}. */
    private static List<String> credentials(Map<String, String> headers) {
        return headers.values().stream()
                .filter(value -> value.contains(" "))
                .map(value -> value.substring(value.lastIndexOf(' ') + 1))
                .toList();
    }

    private static CheckResult read(HttpCall.Response response, UnaryOperator<String> redact) {
        String problem;
        try {
            JsonObject body =
                    GSON.fromJson(response.body(), JsonElement.class) instanceof JsonObject o ? o : new JsonObject();
            Optional<String> error = error(body);
            if (error.isEmpty() && response.status() == 200) {
                return values(member(body, "data").getAsJsonObject(), redact);
            }
            problem = error.orElseGet(() -> unexpected(response));
        } catch (JsonParseException | IllegalStateException | UnsupportedOperationException | NumberFormatException e) {
            problem = unexpected(response);
        }
        return new CheckResult(false, redact.apply(problem));
    }

    /** VictoriaMetrics flags a partial result. Thanos and remote read report it as a warning, where Prometheus 2 also lists its hints. */
    private static Optional<String> error(JsonObject body) {
        if (body.has("error")) {
            return Optional.of(member(body, "error").getAsString());
        }
        if (body.has("isPartial") && member(body, "isPartial").getAsBoolean()) {
            return Optional.of("the result may be incomplete: the server marks it as partial");
        }
        return Objects.requireNonNullElseGet(body.get("warnings"), JsonArray::new).getAsJsonArray().asList().stream()
                .map(JsonElement::getAsString)
                .filter(warning -> !warning.startsWith("PromQL info"))
                .findFirst()
                .map(warning -> "the result may be incomplete: " + warning);
    }

    private static String unexpected(HttpCall.Response response) {
        return response.truncated()
                ? "the result is larger than 1 MiB; aggregate it, for example with sum or max"
                : "status " + response.status() + " without a query result"
                        + (response.body().isBlank() ? "" : ": " + response.body());
    }

    private static CheckResult values(JsonObject data, UnaryOperator<String> redact) {
        String type = member(data, "resultType").getAsString();
        if (type.equals("scalar")) {
            return new CheckResult(true, "", Map.of("", value(member(data, "result"))));
        }
        if (!type.equals("vector")) {
            return new CheckResult(false, redact.apply("expected an instant vector or a scalar, found a " + type));
        }
        Map<String, Double> series = new TreeMap<>();
        for (JsonElement each : member(data, "result").getAsJsonArray()) {
            JsonObject sample = each.getAsJsonObject();
            String labels = redact.apply(labels(member(sample, "metric").getAsJsonObject()));
            if (labels.length() > MAX_LABELS) {
                labels = labels.substring(0, MAX_LABELS) + "... " + Integer.toHexString(labels.hashCode());
            }
            if (series.put(labels, value(member(sample, "value"))) != null) {
                return new CheckResult(false, "two series have the labels " + labels);
            }
        }
        return new CheckResult(true, "", series);
    }

    private static String labels(JsonObject metric) {
        return metric.isEmpty()
                ? ""
                : new TreeMap<>(metric.asMap())
                        .entrySet().stream()
                                .map(label -> label.getKey() + "=" + label.getValue())
                                .collect(Collectors.joining(",", "{", "}"));
    }

    /** A sample is a pair of a time and a value. */
    private static double value(JsonElement sample) {
        JsonArray pair = sample.getAsJsonArray();
        if (pair.size() != 2) {
            throw new JsonParseException("not a sample");
        }
        return Double.parseDouble(pair.get(1).getAsString().replace("Inf", "Infinity"));
    }

    private static JsonElement member(JsonObject object, String name) {
        @Nullable JsonElement member = object.get(name);
        if (member == null) {
            throw new JsonParseException("no " + name);
        }
        return member;
    }
}
