package dev.rota.coordinator.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.rota.coordinator.codec.notification.BuiltInTemplate;
import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.port.notification.NotificationTarget;
import dev.rota.coordinator.port.notification.NotificationTransport.Receipt;
import dev.rota.net.ProxySettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends to a real server on loopback, and runs real commands. */
class ExternalNotificationTransportTest {
    private static final Notification NOTICE =
            Notification.test("it's \"only\" a test", Instant.parse("2027-03-28T01:02:03Z"));
    private static final String SECRET = "/hooks/T0/xoxb-s3cret";

    private ExternalNotificationTransport messenger = new ExternalNotificationTransport(new ProxySettings(Map.of()));
    private final ExecutorService requests = Executors.newCachedThreadPool();
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final CountDownLatch over = new CountDownLatch(1);
    private HttpServer server;

    @BeforeEach
    void begin() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(requests);
        server.createContext(SECRET, e -> answer(e, 200, "ok"));
        server.createContext("/400", e -> answer(e, 400, "no " + e.getRequestURI() + " for Bearer s3cret"));
        server.createContext("/302", e -> answer(e, 302, ""));
        server.createContext("/500", e -> answer(e, 500, "oops"));
        server.createContext("/429", e -> {
            e.getResponseHeaders().add("Retry-After", "30");
            answer(e, 429, "slow down");
        });
        server.createContext("/silent", e -> {
            try {
                over.await();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        });
        server.start();
    }

    @AfterEach
    void end() {
        over.countDown();
        server.stop(0);
        requests.shutdownNow();
        messenger.close();
    }

    private void answer(HttpExchange e, int status, String body) throws IOException {
        received.add(e.getRequestMethod() + " " + e.getRequestHeaders().getFirst("Content-Type") + " "
                + e.getRequestHeaders().getFirst("Idempotency-Key") + " "
                + e.getRequestHeaders().getFirst("Authorization") + "\n"
                + new String(e.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        e.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        e.getResponseBody().write(bytes);
        e.close();
    }

    private NotificationTarget.Way web(String path) {
        return new NotificationTarget.Web(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path),
                new TreeMap<>(Map.of("Authorization", "Bearer s3cret")),
                BuiltInTemplate.JSON);
    }

    private Receipt send(NotificationTarget.Way way, Duration timeout) {
        NotificationTarget target =
                new NotificationTarget("chat", way, NotificationTarget.everything(), new TreeSet<>(), timeout);
        CompletableFuture<Receipt> answer = new CompletableFuture<>();
        messenger.send(target, NOTICE, answer::complete);
        return answer.orTimeout(30, TimeUnit.SECONDS).join();
    }

    private Receipt send(NotificationTarget.Way way) {
        return send(way, Duration.ofSeconds(10));
    }

    @Test
    void aServerGetsTheNoticeUnderItsId() {
        assertThat(send(web(SECRET))).isEqualTo(new Receipt(true, false, Duration.ZERO, "status 200"));
        assertThat(received)
                .containsExactly("POST application/json " + NOTICE.id() + " Bearer s3cret\n"
                        + BuiltInTemplate.JSON.body(NOTICE));
        assertThat(web(SECRET).toString()).doesNotContain("s3cret");
    }

    @Test
    void onlyWhatMayPassIsWorthAnotherAttempt() {
        assertThat(send(web("/500")))
                .isEqualTo(new Receipt(false, true, Duration.ZERO, "answered with status 500: oops"));
        assertThat(send(web("/429")))
                .isEqualTo(new Receipt(false, true, Duration.ofSeconds(30), "answered with status 429: slow down"));
        assertThat(send(web("/302")).again()).isFalse();
        assertThat(send(web("/silent"), Duration.ofMillis(200)))
                .isEqualTo(new Receipt(false, true, Duration.ZERO, "no answer within 200 ms"));
        int port = server.getAddress().getPort();
        server.stop(0);
        Receipt gone = send(new NotificationTarget.Web(
                URI.create("http://127.0.0.1:" + port + "/"), new TreeMap<>(), BuiltInTemplate.TEXT));
        assertThat(gone.again()).isTrue();
        assertThat(gone.said()).startsWith("no connection");
    }

    @Test
    void whatIsSaidOfARefusalHasNoSecrets() {
        Receipt r = send(new NotificationTarget.Web(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/400" + SECRET),
                new TreeMap<>(Map.of("Authorization", "Bearer s3cret")),
                BuiltInTemplate.SLACK));

        assertThat(r.taken() || r.again()).isFalse();
        assertThat(r.said()).isEqualTo("answered with status 400: no *** for ***");
    }

    @Test
    void whatCannotBeSentIsAnsweredWithoutSecretsToo() {
        Receipt r = send(new NotificationTarget.Web(
                URI.create("http://127.0.0.1/"),
                new TreeMap<>(Map.of("Authorization", "s3cret\n")),
                BuiltInTemplate.JSON));

        assertThat(r.taken() || r.again()).isFalse();
        assertThat(r.said()).startsWith("cannot build the request").doesNotContain("s3cret");
    }

    @Test
    void aCommandHasItInItsEnvironmentAndOnItsInput() {
        String script = "test \"$ROTA_EVENT\" = test && test \"$ROTA_SENTENCE\" = \"it's \\\"only\\\" a test\""
                + " && grep -c '\"event\": \"test\"'";
        assertThat(send(new NotificationTarget.Run(List.of("sh", "-c", script))))
                .isEqualTo(new Receipt(true, true, Duration.ZERO, "1"));
        assertThat(send(new NotificationTarget.Run(List.of("true"))).taken()).isTrue();
        assertThat(send(new NotificationTarget.Run(List.of("sh", "-c", "echo no modem; exit 3"))))
                .isEqualTo(new Receipt(false, true, Duration.ZERO, "exit status 3: no modem"));
    }

    @Test
    void sendsTheHostHeaderAndHonoursARetryDate() {
        server.createContext("/busy", e -> {
            received.add(e.getRequestHeaders().getFirst("Host"));
            e.getResponseHeaders().add("Retry-After", "Fri, 01 Jan 2100 00:00:00 GMT");
            answer(e, 429, "");
        });
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/busy");

        Receipt receipt = send(new NotificationTarget.Web(
                url, new TreeMap<>(Map.of("Host", "chat.example.org")), BuiltInTemplate.TEXT));

        assertThat(received).startsWith("chat.example.org");
        assertThat(receipt.pause()).hasMinutes(10);
    }

    @ParameterizedTest
    @CsvSource({
        "http, POST http://127.0.0.1:1/hook HTTP/1.1, answered with status 407",
        "https, CONNECT 127.0.0.1:1 HTTP/1.1, HTTP/1.1 407 No"
    })
    void aProxyGetsItsCredentialsOnceAndIsNamedWhenItRefuses(String scheme, String requestLine, String said)
            throws IOException {
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + proxy.getLocalPort();
            messenger.close();
            messenger = new ExternalNotificationTransport(
                    new ProxySettings(Map.of(scheme + "_proxy", "rota:secret@" + address)));
            var webhook = new NotificationTarget.Web(
                    URI.create(scheme + "://127.0.0.1:1/hook"), new TreeMap<>(), BuiltInTemplate.TEXT);
            CompletableFuture<Receipt> receipt = CompletableFuture.supplyAsync(() -> send(webhook), requests);
            proxy.setSoTimeout(30_000);
            String credentials = "Proxy-Authorization: Basic cm90YTpzZWNyZXQ=";
            if (scheme.equals("https")) {
                assertThat(refuse(proxy)).contains(requestLine).noneMatch(credentials::equalsIgnoreCase);
            }
            assertThat(refuse(proxy)).contains(requestLine).anyMatch(credentials::equalsIgnoreCase);

            assertThat(receipt.join().again()).isTrue();
            assertThat(receipt.join().said()).contains(said).endsWith(" (through the proxy " + address + ")");
        }
    }

    /** Asks the next client for credentials, and returns the head of its request. */
    private static List<String> refuse(ServerSocket proxy) throws IOException {
        try (Socket client = proxy.accept()) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
            List<String> head = in.lines().takeWhile(line -> !line.isEmpty()).toList();
            client.getOutputStream()
                    .write(
                            "HTTP/1.1 407 No\r\nProxy-Authenticate: Basic realm=\"p\"\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"
                                    .getBytes(StandardCharsets.UTF_8));
            in.transferTo(Writer.nullWriter());
            return head;
        }
    }
}
