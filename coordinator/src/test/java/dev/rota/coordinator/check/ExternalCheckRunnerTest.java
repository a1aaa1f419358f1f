package dev.rota.coordinator.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.CheckResult;
import dev.rota.coordinator.port.check.CommandProcess;
import dev.rota.internal.ProcessTable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asks real servers on loopback and runs real commands. */
class ExternalCheckRunnerTest {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration SHORT = Duration.ofMillis(200);

    @TempDir
    static Path directory;

    private final ExternalCheckRunner world = new ExternalCheckRunner(directory);
    private final ExecutorService requests = Executors.newCachedThreadPool();
    private final CountDownLatch over = new CountDownLatch(1);
    private final AtomicInteger connections = new AtomicInteger();
    private HttpServer server;

    @BeforeEach
    void begin() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(requests);
        server.createContext("/ok", e -> answer(e, 200, "all is well"));
        server.createContext("/teapot", e -> answer(e, 418, "short and stout"));
        server.createContext("/away", e -> {
            e.getResponseHeaders().add("Location", "/ok");
            answer(e, 302, "");
        });
        server.createContext("/silent", e -> quietly(over::await));
        server.createContext("/stalls", e -> {
            e.sendResponseHeaders(200, 0);
            e.getResponseBody().write("begins".getBytes(StandardCharsets.UTF_8));
            e.getResponseBody().flush();
            quietly(over::await);
        });
        server.createContext("/endless", e -> {
            e.sendResponseHeaders(200, 0);
            try {
                while (over.getCount() > 0) {
                    e.getResponseBody().write(new byte[8192]);
                }
            } finally {
                e.close();
            }
        });
        server.start();
    }

    @AfterEach
    void end() {
        over.countDown();
        server.stop(0);
        requests.shutdownNow();
        world.close();
    }

    private interface Wait {
        void await() throws InterruptedException;
    }

    private static void quietly(Wait wait) {
        try {
            wait.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void answer(HttpExchange e, int status, String body) throws IOException {
        connections.incrementAndGet();
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        e.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        e.getResponseBody().write(bytes);
        e.close();
    }

    private Check http(String path) {
        return http(path, "", "", Check.Status.SUCCESS);
    }

    private Check http(String path, String expect, String reject, List<Check.Status> status) {
        return new Check.Http(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path),
                Optional.of(expect).filter(s -> !s.isEmpty()).map(Pattern::compile),
                Optional.of(reject).filter(s -> !s.isEmpty()).map(Pattern::compile),
                status);
    }

    private CheckResult ask(Check check, Duration timeout) {
        CompletableFuture<CheckResult> answer = new CompletableFuture<>();
        world.ask(check, timeout, a -> {
            if (!answer.complete(a)) {
                throw new AssertionError("answered twice");
            }
        });
        return answer.orTimeout(30, TimeUnit.SECONDS).join();
    }

    @Test
    void aFailureShowsNoHeaderThatTheServerRepeats() {
        server.createContext(
                "/echo",
                e -> answer(
                        e,
                        401,
                        "bad token "
                                + e.getRequestHeaders()
                                        .getFirst("Authorization")
                                        .substring(7)));
        Check check = new Check.Http(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/echo"),
                Optional.empty(),
                Optional.empty(),
                Check.Status.SUCCESS,
                Map.of("Authorization", "Bearer s3cret-token"));

        assertThat(ask(check, PATIENCE)).isEqualTo(new CheckResult(false, "answered with status 401: bad token ***"));
    }

    @Test
    void anHttpAddressIsWellWhenItAnswersAsItShould() {
        assertThat(ask(http("/ok"), PATIENCE)).isEqualTo(new CheckResult(true, ""));
        assertThat(ask(http("/ok", "is w.ll", "", Check.Status.SUCCESS), PATIENCE)
                        .ok())
                .isTrue();
        assertThat(ask(http("/ok", "is bad", "", Check.Status.SUCCESS), PATIENCE))
                .isEqualTo(new CheckResult(false, "the response does not contain 'is bad': all is well"));
        assertThat(ask(http("/ok", "", "is w", Check.Status.SUCCESS), PATIENCE))
                .isEqualTo(new CheckResult(false, "the response contains 'is w': is well"));
        assertThat(ask(http("/teapot"), PATIENCE))
                .isEqualTo(new CheckResult(false, "answered with status 418: short and stout"));
        assertThat(ask(http("/teapot", "", "", List.of(new Check.Status(400, 499))), PATIENCE)
                        .ok())
                .isTrue();
        assertThat(ask(http("/away"), PATIENCE).said()).isEqualTo("answered with status 302");
    }

    @Test
    void whatDoesNotAnswerInTimeIsNotWell() {
        assertThat(ask(http("/silent"), SHORT)).isEqualTo(new CheckResult(false, "no answer within 200 ms"));
        assertThat(ask(http("/stalls"), SHORT)).isEqualTo(new CheckResult(false, "no answer within 200 ms"));
    }

    @Test
    void anEndlessAnswerIsCut() {
        assertThat(ask(http("/endless"), PATIENCE).ok()).isTrue();
    }

    @Test
    void whatNobodyListensToIsNotWell() throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        assertThat(ask(new Check.Tcp("127.0.0.1", port), PATIENCE).said()).startsWith("no connection");
        Check.Http gone = new Check.Http(
                URI.create("http://127.0.0.1:" + port + "/"), Optional.empty(), Optional.empty(), Check.Status.SUCCESS);
        assertThat(ask(gone, PATIENCE).said()).startsWith("no connection");
        assertThat(ask(new Check.Tcp("127.0.0.1", server.getAddress().getPort()), PATIENCE))
                .isEqualTo(new CheckResult(true, ""));
    }

    /** Like a new client: one that the balancer sends anywhere. */
    @Test
    void everyRequestHasAConnectionOfItsOwn() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            AtomicInteger accepted = new AtomicInteger();
            requests.execute(() -> serve(listener, accepted));
            Check.Http check = new Check.Http(
                    URI.create("http://127.0.0.1:" + listener.getLocalPort() + "/"),
                    Optional.empty(),
                    Optional.empty(),
                    Check.Status.SUCCESS);
            for (int i = 1; i <= 3; i++) {
                assertThat(ask(check, PATIENCE)).isEqualTo(new CheckResult(true, ""));
                assertThat(accepted).hasValue(i);
            }
        }
    }

    /** Would keep every connection open for more requests. */
    private static void serve(ServerSocket listener, AtomicInteger accepted) {
        try {
            while (true) {
                Socket s = listener.accept();
                accepted.incrementAndGet();
                InputStream in = s.getInputStream();
                StringBuilder head = new StringBuilder();
                while (head.indexOf("\r\n\r\n") < 0) {
                    head.append((char) in.read());
                }
                boolean close =
                        head.toString().toLowerCase(java.util.Locale.ROOT).contains("connection: close");
                s.getOutputStream()
                        .write(("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n" + (close ? "Connection: close\r\n" : "")
                                        + "\r\n")
                                .getBytes(StandardCharsets.US_ASCII));
                if (close) {
                    s.close();
                }
            }
        } catch (IOException e) {
            // the listener was closed
            return;
        }
    }

    @Test
    void aCommandIsWellWhenItEndsWithZero() {
        assertThat(ask(run("echo", "2 alerts"), PATIENCE))
                .isEqualTo(new CheckResult(true, "2 alerts", Map.of(), "2 alerts\n"));
        assertThat(ask(run("sh", "-c", "echo no; echo not now >&2; exit 3"), PATIENCE))
                .isEqualTo(new CheckResult(false, "exit status 3: no not now", Map.of(), "no\nnot now\n"));
        assertThat(ask(run("false"), PATIENCE)).isEqualTo(new CheckResult(false, "exit status 1"));
        assertThat(ask(run("/no/such/program"), PATIENCE).said()).startsWith("cannot run the command: ");
        assertThat(ask(run("cat"), PATIENCE)).isEqualTo(new CheckResult(true, ""));
    }

    @Test
    void aCommandThatTakesTooLongIsKilledWithItsChildren() {
        CheckResult a = ask(run("sh", "-c", "sleep 4711 & echo $!; sleep 4712"), Duration.ofMillis(500));
        assertThat(a.ok()).isFalse();
        assertThat(a.said()).startsWith("timed out after 500 ms: ");
        long child = Long.parseLong(a.said().substring(a.said().lastIndexOf(' ') + 1));
        ProcessHandle.of(child)
                .ifPresent(p -> p.onExit().orTimeout(10, TimeUnit.SECONDS).join());
        assertThat(ProcessHandle.of(child).filter(ProcessHandle::isAlive)).isEmpty();
    }

    @Test
    void aCommandThatPrintsWithoutEndIsCut() {
        CheckResult a = ask(run("yes"), Duration.ofMillis(500));
        assertThat(a.ok()).isFalse();
        assertThat(a.said()).hasSizeLessThan(CheckResult.MAX_SAID + 10);
    }

    @Test
    void theEndOfALongOutputIsKeptAndQuoted() {
        CheckResult a = ask(run("sh", "-c", "echo first; seq 500000; echo disk is full; exit 1"), PATIENCE);

        assertThat(a.output())
                .startsWith("first\n")
                .contains("omitted")
                .endsWith("500000\ndisk is full\n")
                .hasSizeLessThan(1 << 19);
        assertThat(a.said()).startsWith("exit status 1: ... ").endsWith("500000 disk is full");
    }

    @Test
    void aCommandReadsItsInput() {
        assertThat(ask(new Check.Run(List.of("cat"), Map.of(), "1\tdone\n", ""), PATIENCE)
                        .output())
                .isEqualTo("1\tdone\n");
    }

    @Test
    void aRestartedCoordinatorFindsACommandAndEndsItsTree() throws IOException {
        Path child = directory.resolve("child");
        List<String> command =
                List.of("sh", "-c", "setsid sleep 600 & echo $! > $0.new; mv $0.new $0; wait", child.toString());
        world.ask(new Check.Run(command, Map.of(), "", "job"), Duration.ofMinutes(5), any -> {});

        try (ExternalCheckRunner restarted = new ExternalCheckRunner(directory)) {
            await().until(() -> Files.exists(child) && restarted.process("job").isPresent());
            CommandProcess process = restarted.process("job").orElseThrow();
            assertThat(process.runs()).isTrue();
            process.end();
            await().until(() -> !process.runs());
            assertThat(ProcessTable.runs(Long.parseLong(Files.readString(child).strip())))
                    .isFalse();
            assertThat(restarted.process("other")).isEmpty();
        }
    }

    @Test
    void aReusedPidIsNotTheCommand() throws IOException {
        Files.writeString(directory.resolve("old"), ProcessHandle.current().pid() + " 1 " + ProcessTable.bootId());

        assertThat(world.process("old").orElseThrow().runs()).isFalse();
    }

    private static Check run(String... words) {
        return new Check.Run(List.of(words));
    }

    @Test
    void aCheckReachesAVirtualHostAndShowsNoSecret() {
        server.createContext("/vhost", e -> {
            e.sendResponseHeaders("cloud".equals(e.getRequestHeaders().getFirst("Host")) ? 204 : 400, -1);
            e.close();
        });
        Check check = new Check.Http(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/vhost"),
                Optional.empty(),
                Optional.empty(),
                Check.Status.SUCCESS,
                Map.of("Host", "cloud", "Authorization", "s3cret"));

        assertThat(ask(check, Duration.ofSeconds(30)).ok()).isTrue();
        assertThat(check.what()).endsWith("/vhost, header Authorization, Host cloud");
    }
}
