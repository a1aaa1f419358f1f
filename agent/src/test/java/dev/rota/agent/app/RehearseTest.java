package dev.rota.agent.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rota.agent.RehearsalSite;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.exec.WorkerProcess;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.file.FileTrees;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code rota-agent rehearse}, mostly as a process of its own. */
class RehearseTest {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    Path dir;

    private RehearsalSite site;
    private final List<Process> started = new ArrayList<>();
    private Optional<String> classPath = Optional.empty();

    @BeforeEach
    void create() throws IOException {
        site = new RehearsalSite(dir);
    }

    @AfterEach
    void stop() {
        started.forEach(Process::destroyForcibly);
    }

    private List<String> arguments(String... more) throws IOException {
        List<String> words = new ArrayList<>(List.of("rehearse", site.recipe().toString()));
        words.addAll(List.of("--set", "root=" + site.production(), "--set", "node.name=n1", "--to", "2.0"));
        words.addAll(List.of(more));
        return words;
    }

    /** Its temporary data directory is in {@code tmp}. */
    private Process start(List<String> prefix, String... more) throws IOException {
        Path temporary = Files.createDirectory(dir.resolve("tmp"));
        FileModes.set(temporary, 01777);
        List<String> java = new ArrayList<>(WorkerProcess.command(RotaAgent.class));
        java.add(java.indexOf("-cp"), "-Djava.io.tmpdir=" + temporary);
        classPath.ifPresent(entries -> java.set(java.indexOf("-cp") + 1, entries));
        List<String> command =
                Stream.of(prefix, java, arguments(more)).flatMap(List::stream).toList();
        started.add(new ProcessBuilder(command)
                .directory(dir.toFile())
                .redirectOutput(dir.resolve("out").toFile())
                .redirectError(dir.resolve("err").toFile())
                .start());
        return started.get(0);
    }

    /** A copy, because the original may be in root's home directory. */
    private Optional<String> readableClassPath() throws IOException {
        Path lib = Files.createDirectory(dir.resolve("lib"));
        List<String> copies = new ArrayList<>();
        for (Path entry :
                WorkerProcess.files().stream().skip(1).filter(Files::exists).toList()) {
            Path copy = lib.resolve(copies.size() + "-" + entry.getFileName());
            FileTrees.copy(entry, copy, bytes -> {});
            copies.add(copy.toString());
        }
        return Optional.of(String.join(":", copies));
    }

    private String output() throws IOException {
        return Files.readString(dir.resolve("out"));
    }

    private List<Path> copies() throws IOException {
        try (Stream<Path> data = Files.list(dir.resolve("tmp"))) {
            return RehearsalSite.copies(data.findAny().orElseThrow());
        }
    }

    @Test
    @Tag("soak")
    void nothingIsLeftAfterTheAgentIsKilled() throws IOException, InterruptedException {
        RehearsalSite.assumeIsolation();
        Files.writeString(site.production().resolve("daemon.sh"), "trap '' TERM; while :; do sleep 1; done");
        String daemon = "(setsid env -i /bin/sh \"$ROOT/daemon.sh\" > /dev/null 2>&1 &)";
        site.shell("stage", daemon).shell("start", daemon + "; sleep 600");
        Process agent = start(List.of());
        await().atMost(PATIENCE)
                .until(() -> site.processes().stream()
                                        .filter(p -> p.text().matches("/bin/sh .*daemon.sh"))
                                        .count()
                                >= 2
                        && Files.readString(dir.resolve("err")).contains("start: "));
        assertThat(copies()).hasSize(1);

        agent.destroyForcibly().waitFor();

        await().atMost(PATIENCE).until(() -> copies().isEmpty());
        assertThat(site.processes()).isEmpty();
        assertThat(Files.readString(Path.of("/proc/self/mountinfo"))).doesNotContain(dir.toString());
    }

    @Test
    @Tag("soak")
    void anUnprivilegedAgentUsesAUserNamespace() throws IOException, InterruptedException {
        RehearsalSite.assumeIsolation();
        List<String> nobody = RunAs.agentIsRoot()
                ? List.of("setpriv", "--reuid", "65534", "--regid", "65534", "--clear-groups")
                : List.of();
        List<String> probe = new ArrayList<>(nobody);
        probe.addAll(List.of("unshare", "-rmpf", "--mount-proc", "ls", System.getProperty("java.home")));
        assumeTrue(
                new ProcessBuilder(probe).start().waitFor() == 0, "needs user namespaces and a readable Java runtime");
        classPath = readableClassPath();
        FileModes.set(site.production().resolve("version"), 0666);
        site.set("mounts", """
                        [{path: "${root}/data", from: "${rehearsal.dir}/data"}, \
                        {path: /rota-test/new, from: "${rehearsal.dir}/new"}]""").shell("verify", """
                        test "$(id -u)" != 0
                        if (echo 2.0 > "$ROOT/version"); then exit 1; fi
                        mkdir -p /rota-test/new/closed/below && chmod 0 /rota-test/new/closed
                        perl -MIO::Socket::INET -e 'exit !IO::Socket::INET->new(LocalPort => 80, Listen => 1)'
                        """);

        int exit = start(nobody, "--output", "json").waitFor();

        assertThat(output()).contains("\"outcome\": \"passed\"", "\"verified\": true", "\"schemaChanges\": []");
        assertThat(exit).isZero();
        assertThat(dir.resolve("tmp")).isEmptyDirectory();
    }

    @Test
    @Tag("soak")
    void itRefusesBeforeTheBackupWhereNamespacesAreForbidden() throws IOException, InterruptedException {
        Path unshare = Files.createDirectory(dir.resolve("bin")).resolve("unshare");
        Files.writeString(unshare, "#!/bin/sh\necho 'unshare: Operation not permitted' >&2\nexit 1\n");
        FileModes.set(unshare, 0755);
        site.shell("backup", "touch \"$ROOT/backed-up\"");

        int exit = start(List.of("env", "PATH=" + dir.resolve("bin") + ":" + System.getenv("PATH")))
                .waitFor();

        assertThat(output()).contains("refused: NO_ISOLATION: this node cannot isolate", "Operation not permitted");
        assertThat(exit).isOne();
        assertThat(site.production().resolve("backed-up")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "--output, xml, must be text or json",
        "--from, old, not a valid version",
        "--artifact, /nonexistent, is not a file",
        "--set, rot=1, no such value"
    })
    void badArgumentsAreUsageErrors(String option, String value, String message) throws IOException {
        StringWriter err = new StringWriter();

        int exit = RotaAgent.run(
                arguments(option, value).toArray(String[]::new), new PrintWriter(err), new PrintWriter(err, true));

        assertThat(exit).isEqualTo(2);
        assertThat(err.toString()).contains(message);
    }

    @Test
    void jsonEscapesText() {
        assertThat(RehearsalReport.json(List.of("a\"\\\né"))).isEqualTo("[\"a\\u0022\\u005c\\u000aé\"]");
    }
}
