package dev.rota.coordinator.check;

import dev.rota.coordinator.codec.notification.BuiltInTemplate;
import dev.rota.coordinator.codec.notification.NotificationFields;
import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.port.check.CheckResult;
import dev.rota.coordinator.port.notification.NotificationTarget;
import dev.rota.coordinator.port.notification.NotificationTransport;
import dev.rota.internal.DaemonThreads;
import dev.rota.net.HttpCall;
import dev.rota.net.ProxySettings;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Delivers notifications by HTTP or local command. Uses its own threads so that a hung target cannot block checks. */
public final class ExternalNotificationTransport implements NotificationTransport, AutoCloseable {
    /** Exceeds the maximum number of targets, each of which receives one notification at a time. */
    private static final int THREADS_MAX = 64;

    private static final ThreadFactory FACTORY = DaemonThreads.factory("rota-messenger");
    /** The transient 4xx statuses. Any other 4xx status means that a retry would be rejected too. */
    private static final Set<Integer> MAY_PASS = Set.of(407, 408, 425, 429);

    private final ThreadPoolExecutor threads =
            new ThreadPoolExecutor(0, THREADS_MAX, 30, TimeUnit.SECONDS, new SynchronousQueue<>(), FACTORY);
    private final BackgroundRequests web = new BackgroundRequests(FACTORY);
    private final ProxySettings proxies;

    /** Uses the proxies of this process's environment. */
    public ExternalNotificationTransport() {
        this(new ProxySettings(System.getenv()));
    }

    /** Sends webhooks through these proxies. */
    public ExternalNotificationTransport(ProxySettings proxies) {
        this.proxies = proxies;
    }

    @Override
    public void send(NotificationTarget target, Notification notice, Consumer<Receipt> answer) {
        try {
            if (target.way() instanceof NotificationTarget.Web w) {
                post(w, notice, target.timeout(), answer);
            } else {
                NotificationTarget.Run run = (NotificationTarget.Run) target.way();
                threads.execute(() -> answer.accept(run(run, notice, target.timeout())));
            }
        } catch (IOException e) {
            // Worth retrying: the notification then survives until a restart with a valid proxy.
            answer.accept(new Receipt(false, true, Duration.ZERO, String.valueOf(e.getMessage())));
        } catch (RejectedExecutionException e) {
            answer.accept(new Receipt(false, true, Duration.ZERO, "the coordinator is shutting down"));
        } catch (IllegalArgumentException e) {
            // Its message would quote the header or the template, and with it a secret.
            answer.accept(new Receipt(
                    false, false, Duration.ZERO, "cannot build the request: a header or the body is invalid"));
        }
    }

    private void post(NotificationTarget.Web to, Notification notice, Duration timeout, Consumer<Receipt> answer)
            throws IOException {
        ProxySettings.Route route = proxies.route(to.url());
        Map<String, String> headers = new HashMap<>(to.headers());
        headers.put("Content-Type", to.template().contentType());
        headers.put("Idempotency-Key", notice.id().toString());
        var request = new BackgroundRequests.Request(
                to.url(), headers, Optional.of(to.template().body(notice)), route, BackgroundRequests.BEGINNING_BYTES);
        web.ask(
                request,
                timeout,
                response -> answer.accept(receipt(to, route, response)),
                why -> answer.accept(
                        new Receipt(false, true, Duration.ZERO, withoutSecrets(to, why) + route.suffix())));
    }

    private static Receipt receipt(NotificationTarget.Web to, ProxySettings.Route route, HttpCall.Response response) {
        int status = response.status();
        if (status >= 200 && status < 300) {
            return new Receipt(true, false, Duration.ZERO, "status " + status);
        }
        boolean again = status >= 500 || MAY_PASS.contains(status);
        // A proxy's error page may quote its credentials.
        String body = response.body().strip();
        String page =
                route.authorization().map(secret -> body.replace(secret, "...")).orElse(body);
        String said = "answered with status " + status + route.suffix()
                + (status >= 300 && status < 400 ? ", a redirect, which webhooks do not follow" : "")
                + (page.isEmpty() ? "" : ": " + page);
        return new Receipt(false, again, RetryAfter.delay(response.headers(), Instant.now()), withoutSecrets(to, said));
    }

    private static String withoutSecrets(NotificationTarget.Web to, String said) {
        List<String> address = List.of(
                to.url().toString(),
                to.url().getRawPath(),
                Objects.requireNonNullElse(to.url().getRawQuery(), ""));
        return RequestSecrets.of(to.headers(), address).text(said);
    }

    private static Receipt run(NotificationTarget.Run to, Notification n, Duration timeout) {
        Map<String, String> environment = new HashMap<>();
        NotificationFields.of(n)
                .forEach((name, value) -> environment.put("ROTA_" + name.toUpperCase(Locale.ROOT), value));
        CheckResult a = CommandRunner.run(to.command(), environment, BuiltInTemplate.JSON.body(n), timeout);
        List<String> urls =
                to.command().stream().filter(word -> word.contains("://")).toList();
        return new Receipt(
                a.ok(), true, Duration.ZERO, RequestSecrets.of(Map.of(), urls).text(a.said()));
    }

    @Override
    public void close() {
        threads.shutdownNow();
        web.close();
    }
}
