package dev.rota.coordinator.check;

import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.CheckResult;
import dev.rota.net.HttpCall;
import dev.rota.net.ProxySettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Requests a URL and checks the response. */
final class HttpCheck {
    private final BackgroundRequests web;

    HttpCheck(BackgroundRequests web) {
        this.web = web;
    }

    void ask(Check.Http check, Duration timeout, Consumer<CheckResult> answer) {
        var request = new BackgroundRequests.Request(
                check.url(),
                check.headers(),
                Optional.empty(),
                ProxySettings.Route.DIRECT,
                BackgroundRequests.BEGINNING_BYTES);
        Consumer<CheckResult> redacted = result -> answer.accept(
                result.ok()
                        ? result
                        : new CheckResult(
                                false,
                                RequestSecrets.of(check.headers(), List.of()).text(result.said())));
        web.ask(
                request,
                timeout,
                response -> redacted.accept(judge(check, response)),
                why -> redacted.accept(new CheckResult(false, why)));
    }

    private static CheckResult judge(Check.Http check, HttpCall.Response response) {
        String body = response.body();
        if (!check.accepts(response.status())) {
            return new CheckResult(false, "answered with status " + response.status() + after(body));
        }
        if (check.expect().filter(p -> !p.matcher(body).find()).isPresent()) {
            return new CheckResult(
                    false, "the response does not contain '" + check.expect().get() + "'" + after(body));
        }
        return check.reject()
                .flatMap(p -> found(p, body))
                .map(line -> new CheckResult(false, line))
                .orElseGet(() -> new CheckResult(true, ""));
    }

    private static Optional<String> found(Pattern reject, String body) {
        var m = reject.matcher(body);
        return m.find()
                ? Optional.of("the response contains '" + reject + "': "
                        + body.substring(m.start(), Math.min(body.length(), m.start() + CheckResult.MAX_SAID)))
                : Optional.empty();
    }

    private static String after(String body) {
        return body.isBlank() ? "" : ": " + body.strip();
    }
}
