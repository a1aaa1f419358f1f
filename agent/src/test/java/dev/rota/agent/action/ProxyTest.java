package dev.rota.agent.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.contract.action.ProxyState;
import dev.rota.contract.action.Work;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What proxies answer when something is wrong. That they do as they are told is shown with real ones, in {@code ProxyIT}. */
class ProxyTest {
    private static final String STATISTICS = "# pxname,svname,qcur,qmax,scur,smax,status,\nweb,n1,0,0,%s,9,%s,\n\n";
    private static final String DRAIN = "set server web/n1 state drain";
    private static final String MAINT = "set server web/n1 state maint";

    @TempDir
    private Path root;

    private final ServerSocket socket;
    private final List<String> commands = new CopyOnWriteArrayList<>();

    ProxyTest() throws IOException {
        socket = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        socket.close();
    }

    /** Answers as haproxy does: one command for a connection. */
    private void answer(UnaryOperator<String> answers) {
        Thread thread = new Thread(() -> {
            while (!socket.isClosed()) {
                try (Socket client = socket.accept();
                        BufferedReader in = new BufferedReader(
                                new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))) {
                    String command = String.valueOf(in.readLine());
                    commands.add(command);
                    client.getOutputStream().write(answers.apply(command).getBytes(StandardCharsets.UTF_8));
                } catch (IOException closed) {
                    return;
                }
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private ActionResult tell(ProxyState state, Duration within)
            throws ActionFailure, IOException, InterruptedException {
        Work work = new Work.Haproxy(
                "127.0.0.1:" + socket.getLocalPort(), "web", Optional.of("n1"), Optional.empty(), state, "");
        return new Bench(root).perform(work, within);
    }

    private static String statistics(String command, String sessions, String status) {
        return command.equals("show stat") ? STATISTICS.formatted(sessions, status) : "\n";
    }

    @Test
    void anIdleServerThatIsStillInServiceIsNotDrained() {
        answer(command -> statistics(command, "0", "UP"));

        assertThatThrownBy(() -> tell(ProxyState.DRAIN, Duration.ofMillis(100)))
                .hasMessageContaining("is UP, expected MAINT");
    }

    @Test
    void aServerWithoutSessionsIsDrained() throws ActionFailure, IOException, InterruptedException {
        answer(command -> statistics(command, "0", commands.contains(MAINT) ? "MAINT" : "DRAIN"));

        tell(ProxyState.DRAIN, Duration.ofSeconds(10));

        assertThat(commands).filteredOn(c -> !c.equals("show stat")).containsExactly(DRAIN, MAINT);
    }

    @Test
    void sessionsThatDoNotEndAreCounted() {
        answer(command -> statistics(command, "3", "DRAIN"));

        assertThatThrownBy(() -> tell(ProxyState.DRAIN, Duration.ofMillis(100)))
                .hasMessage("haproxy's server web/n1 still has 3 sessions");
        assertThat(commands).doesNotContain(MAINT);
    }

    @Test
    void aServerThatHaproxyDoesNotFindWellIsNotReady() {
        answer(command -> statistics(command, "0", "DOWN"));

        assertThatThrownBy(() -> tell(ProxyState.READY, Duration.ofMillis(100)))
                .hasMessage("haproxy's server web/n1 is DOWN, expected UP");
    }

    @Test
    void aSocketThatMayNotChangeAnythingIsNamed() {
        answer(command -> command.equals("show stat") ? statistics(command, "0", "UP") : "Permission denied\n\n");

        assertThatThrownBy(() -> tell(ProxyState.DRAIN, Duration.ofSeconds(10)))
                .hasMessageContainingAll("Permission denied", "its stats socket needs 'level admin'");
    }

    @Test
    void aProxyThatIsNotThereIsNamed() throws IOException {
        socket.close();

        assertThatThrownBy(() -> tell(ProxyState.DRAIN, Duration.ofSeconds(10)))
                .hasMessageContaining("cannot send 'show stat' to haproxy at 127.0.0.1:");
    }

    @Test
    void aFileWithoutTheServerIsLeftAsItIs() throws IOException {
        Bench bench = new Bench(root);
        Path file = bench.file("web.conf", "server 10.0.0.10:80;\n# server 10.0.0.1:80;\n");

        assertThatThrownBy(() -> bench.perform(new Work.Nginx(
                        file.toString(),
                        Optional.of("10.0.0.1:80"),
                        Optional.empty(),
                        List.of("false"),
                        ProxyState.DRAIN)))
                .hasMessage(file + " has no line 'server 10.0.0.1:80;' that could be changed");
        assertThat(file).hasContent("server 10.0.0.10:80;\n# server 10.0.0.1:80;\n");
    }

    @Test
    void aSecondDrainDoesNotAdmitStickyClientsAgain() throws ActionFailure, IOException, InterruptedException {
        answer(command -> statistics(command, "0", "MAINT"));

        tell(ProxyState.DRAIN, Duration.ofSeconds(10));

        assertThat(commands).doesNotContain(DRAIN);
    }

    private static Work nginx(Path file, ProxyState state, String script) {
        return new Work.Nginx(
                file.toString(),
                Optional.of("a:80"),
                Optional.empty(),
                List.of("sh", "-c", script, file.toString()),
                state);
    }

    @Test
    void theFileOfAnEarlierRolloutIsNeverRestored() throws IOException {
        Bench bench = new Bench(root);
        Path file = bench.file("up.conf", "server a:80;\nserver b:80;\n");
        bench.file(".up.conf.previous", "server a:80 down;\n");

        assertThatThrownBy(() -> bench.perform(nginx(file, ProxyState.READY, "false")))
                .hasMessageContaining("was restored");
        assertThat(file).hasContent("server a:80;\nserver b:80;\n");
    }

    @Test
    void aRefusedChangeKeepsTheBytesAndTheLink() throws IOException {
        byte[] text = "# Büro\nserver a:80;\n".getBytes(StandardCharsets.ISO_8859_1);
        Path link = Files.createSymbolicLink(root.resolve("enabled"), Files.write(root.resolve("available"), text));

        assertThatThrownBy(() -> new Bench(root).perform(nginx(link, ProxyState.DRAIN, "false")))
                .hasMessageContaining("was restored");
        assertThat(link).isSymbolicLink().hasBinaryContent(text);
    }

    @Test
    void anEditDuringTheTestIsNotOverwritten() throws IOException {
        Bench bench = new Bench(root);
        Path file = bench.file("up.conf", "server a:80;\n");

        assertThatThrownBy(() -> bench.perform(nginx(file, ProxyState.DRAIN, "echo 'server b:80;' >>\"$0\"; false")))
                .hasMessageContaining("was not restored");
        assertThat(file).content().contains("server b:80;");
    }

    @Test
    void aStepThatResumesAfterItsEditRestoresItsOwnOriginal() throws IOException {
        Bench bench = new Bench(root);
        Path file = bench.file("up.conf", "server a:80 down;\n");
        ActionTask task = bench.task(Duration.ofSeconds(30));
        bench.file(task.directory().resolve("nginx-original").toString(), "server a:80;\n");

        assertThatThrownBy(() -> new ActionDispatcher().perform(nginx(file, ProxyState.DRAIN, "false"), task))
                .hasMessageContaining("was restored");
        assertThat(file).hasContent("server a:80;\n");
    }
}
