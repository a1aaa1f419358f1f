package dev.rota.agent.action.proxy;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.HttpRequests;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import dev.rota.net.HttpCall;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Administers haproxy through the form on its statistics page. No message contains the credentials. */
final class HaproxyStatisticsPage implements HaproxyAdmin {
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private final String url;
    private final String authorization;

    HaproxyStatisticsPage(String url, String authorization) throws ActionFailure {
        this.url = url;
        this.authorization = authorization.strip();
        if (!redacted(url).equals(url)) {
            throw failure(StepCode.BAD_REQUEST, "has credentials in its URL; put them in 'authorization'");
        }
        // The JDK would reject such a header with a message that quotes it.
        if (this.authorization.chars().anyMatch(Character::isISOControl)) {
            throw failure(StepCode.BAD_REQUEST, "needs an 'authorization' of one line");
        }
    }

    /** The address without a user name and password. */
    static String redacted(String address) {
        return address.replaceFirst("://[^/]*@", "://");
    }

    @Override
    public void setState(String backend, String server, String state) throws ActionFailure {
        submit(backend, server, state);
    }

    @Override
    public void closeSessions(String backend, String server) throws ActionFailure {
        submit(backend, server, "shutdown");
    }

    @Override
    public String statistics() throws ActionFailure {
        return send("GET", url + ";csv", Optional.empty(), 200).body();
    }

    /** haproxy redirects whether or not it accepts the form; the outcome is in the new location. */
    private void submit(String backend, String server, String action) throws ActionFailure {
        String form = "s=" + URLEncoder.encode(server, StandardCharsets.UTF_8) + "&action=" + action + "&b="
                + URLEncoder.encode(backend, StandardCharsets.UTF_8);
        if (send("POST", url, Optional.of(form), 303)
                .headers()
                .getOrDefault("Location", "")
                .contains(";st=DENY")) {
            throw failure(
                    StepCode.UNEXPECTED_OUTPUT,
                    "refused '" + action + "' for " + backend + "/" + server + "; it needs 'stats admin'");
        }
    }

    private HttpCall.Response send(String method, String target, Optional<String> form, int expected)
            throws ActionFailure {
        Map<String, String> headers = new HashMap<>();
        if (form.isPresent()) {
            headers.put("Content-Type", "application/x-www-form-urlencoded");
        }
        if (!authorization.isEmpty()) {
            headers.put("Authorization", authorization);
        }
        try {
            HttpCall.Response answer = HttpRequests.send(
                    new Work.Http(method, target, form, headers, List.of(), List.of(), List.of()), LIMIT);
            if (answer.status() != expected) {
                throw failure(
                        StepCode.HTTP_STATUS,
                        "answered with status " + answer.status()
                                + (answer.status() == 401 ? "; check 'authorization'" : ""));
            }
            return answer;
        } catch (IOException e) {
            throw failure(StepCode.HTTP_STATUS, "did not answer: " + e.getMessage());
        }
    }

    private ActionFailure failure(StepCode code, String problem) {
        return new ActionFailure(code, "haproxy's statistics page " + redacted(url) + " " + problem);
    }
}
