package dev.rota.agent.job.rehearsal;

import static dev.rota.wire.agent.v1.RehearsalOutcome.REHEARSAL_OUTCOME_FAILED;
import static dev.rota.wire.agent.v1.RehearsalOutcome.REHEARSAL_OUTCOME_PASSED;
import static dev.rota.wire.agent.v1.RehearsalOutcome.REHEARSAL_OUTCOME_REFUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rota.agent.RehearsalSite;
import dev.rota.agent.action.api.ArtifactSource;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.exec.sandbox.RehearsalSettings;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.job.ContextFactory;
import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.recipe.Recipe;
import dev.rota.wire.agent.v1.RehearsalOutcome;
import dev.rota.wire.agent.v1.RehearsalResult;
import dev.rota.wire.agent.v1.Rehearse;
import dev.rota.wire.agent.v1.RehearsedHop;
import dev.rota.wire.agent.v1.SchemaChange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real rehearsals in real sandboxes. */
class RehearsalRunTest {
    private static final long MB = 1 << 20;
    private static final String PASSWORD = "correct-horse-4711";
    private static final Duration LONG = Duration.ofMinutes(5);

    @TempDir
    Path dir;

    private RehearsalSite site;
    private RehearsalSettings settings = limits(1024 * MB, 0, 1024 * MB, LONG);
    private RehearsalListener listener = progress -> {};
    private String user = "";

    @BeforeEach
    void create() throws IOException, InterruptedException {
        RehearsalSite.assumeIsolation();
        site = new RehearsalSite(dir);
    }

    private static RehearsalSettings limits(long disk, long reserve, long memory, Duration time) {
        return new RehearsalSettings(
                Optional.empty(), Optional.of(disk), reserve, Optional.of(memory), time, 1, List.of());
    }

    private Path data() {
        return site.production().resolve("agent");
    }

    /** Also checks that nothing is left. */
    private RehearsalResult rehearse(String... versions) throws IOException {
        Recipe recipe = RecipeLoader.load(site.recipe());
        ArtifactSource none = (sha256, offset, limit, sink) -> {};
        ContextFactory contexts = new ContextFactory(
                "n1",
                recipe,
                Map.of("root", site.production().toString(), "password", PASSWORD),
                RunAs.user(user),
                new DataLayout(data()),
                none,
                MB,
                0,
                Clock.systemUTC());
        Rehearse.Builder order =
                Rehearse.newBuilder().setId("r-1").setRecipe("files").setRecipeDigest(recipe.digest());
        for (String version : versions) {
            order.addHopsBuilder().putValues("release.version", version).addSql("ALTER " + version);
        }
        RehearsalResult result = new RehearsalRun(order.build(), contexts, none, settings, listener).run();
        assertThat(RehearsalSite.copies(data())).isEmpty();
        assertThat(site.processes()).isEmpty();
        return result;
    }

    private static void assertEnded(RehearsalResult result, RehearsalOutcome outcome, String code) {
        assertThat(result.getOutcome()).as(result.toString()).isEqualTo(outcome);
        assertThat(result.getCode()).as(result.toString()).isEqualTo(code);
    }

    @Test
    @Tag("soak")
    void theCopyCannotTouchProduction() throws IOException {
        Path key = Files.writeString(site.production().resolve("key.pem"), "private");
        Files.writeString(Files.createDirectories(data()).resolve("term"), "1");
        settings =
                new RehearsalSettings(Optional.empty(), Optional.empty(), 0, Optional.empty(), LONG, 1, List.of(key));
        try (ServerSocketChannel tcp = ServerSocketChannel.open();
                ServerSocketChannel early = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
                ServerSocketChannel late = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            tcp.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            early.bind(UnixDomainSocketAddress.of(site.production().resolve("early.sock")));
            listener = progress -> {
                if (progress.getStage().equals("start") && progress.getAction().isEmpty()) {
                    bind(late, site.production().resolve("late.sock"));
                }
            };
            // Production reads from the FIFO for as long as the rehearsal lasts.
            site.shell("stage", "cd \"$ROOT\"; mkfifo fifo; setsid sleep 600 <> fifo > /dev/null 2>&1 &");
            site.shell("verify", """
                    fails() { if "$@"; then echo "possible: $*"; exit 1; fi; }
                    unix() { perl -MIO::Socket::UNIX -e 'exit !IO::Socket::UNIX->new(Peer => shift)' "$1"; }
                    cd "$ROOT"
                    grep 1.0 version
                    echo copy > data/schema.new
                    fails sh -c 'echo 2.0 > version'
                    fails touch new
                    fails mount -o remount,bind,rw "$(findmnt -no TARGET -T . | tail -n 1)"
                    test -S early.sock -a -S late.sock -a -p fifo
                    fails unix early.sock
                    fails unix late.sock
                    fails perl -MFcntl -e 'exit !sysopen(F, "fifo", O_WRONLY | O_NONBLOCK)'
                    fails perl -MIO::Socket::INET -e 'exit !IO::Socket::INET->new("127.0.0.1:%d")'
                    test "$(ip -o link show up | wc -l)" = 1 -a "$(cat /proc/1/comm)" = bwrap
                    fails test -w /proc/sys/vm/swappiness
                    fails grep private key.pem
                    fails test -e agent/term
                    test "$(nice)" -gt 0 -a "$(cat /proc/self/oom_score_adj)" = 1000
                    """.formatted(tcp.socket().getLocalPort()));

            assertEnded(rehearse("2.0"), REHEARSAL_OUTCOME_PASSED, "");

            for (ServerSocketChannel server : List.of(tcp, early, late)) {
                server.configureBlocking(false);
                assertThat(server.accept()).isNull();
            }
        }
        assertThat(site.production().resolve("version")).hasContent("1.0");
        assertThat(site.production().resolve("data/schema.new")).doesNotExist();
    }

    private static void bind(ServerSocketChannel server, Path socket) {
        try {
            server.bind(UnixDomainSocketAddress.of(socket));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @Tag("soak")
    void hopsShareTheCopyAndItsDaemons() throws IOException {
        site.set("left_out", "[uploads]")
                .set("hosts", "[\"db.invalid, 192.0.2.7\"]")
                .shell(
                        "stage",
                        "echo \"fact: rehearsal.mount.extra=$ROOT/missing/dir\"; echo 'fact: rehearsal.left_out.a=mail'")
                .set("migrate", "{do: [{run: [sh, \"${root}/m.sh\", \"${sql.dir}\", \"${release.version}\"]}]}")
                .set("start", """
                        {do: [{service: {start: [perl, "${root}/server.pl"], pid: /run/server.pid}, \
                        until: [{tcp: "db.invalid:80"}, {tcp: "192.0.2.7:80"}]}]}""")
                .shell("verify", "echo \"$2\" >> \"$ROOT/missing/dir/seen\"; grep 1.1 \"$1/extra/seen\"")
                .set("stop", "{do: [{service: {stop: /run/server.pid}}]}");
        Files.writeString(
                site.production().resolve("server.pl"),
                "use IO::Socket::INET; $s = IO::Socket::INET->new(LocalPort => 80, Listen => 9, ReuseAddr => 1);"
                        + " 1 while $s->accept");
        Files.writeString(site.production().resolve("m.sh"), """
                grep "ALTER $2" "$1/0001.sql" || exit
                if [ "$2" = 1.1 ]; then null=null; else null=not-null; fi
                printf 'column\\tdb\\tusers\\tv%s\\ttext\\t%s\\tno-default\\n' "$2" $null >> "$ROOT/data/schema"
                """);

        RehearsalResult result = rehearse("1.1", "2.0");

        assertEnded(result, REHEARSAL_OUTCOME_PASSED, "");
        assertThat(result.getRestored()).isTrue();
        assertThat(result.getLeftOutList()).contains("uploads", "mail");
        assertThat(result.getHopsList())
                .allMatch(hop -> hop.getMigrated() && hop.getStarted() && hop.getVerified() && hop.getSchemaCompared())
                .flatMap(RehearsedHop::getSchemaChangesList)
                .extracting(SchemaChange::getObject, SchemaChange::getBreaksOldNodes)
                .containsExactly(tuple("users.v1.1", false), tuple("users.v2.0", true));
    }

    @Test
    @Tag("soak")
    void theRecipesUserRunsBothPartsAndOthersAreKeptOut() throws IOException {
        assumeTrue(RunAs.agentIsRoot(), "needs root");
        user = "nobody";
        site.top("user: nobody")
                .shell("stage", "test \"$(id -un) $(stat -c %a \"$1/../..\")\" = 'nobody 710'")
                .shell(
                        "verify",
                        "test \"$(id -un)\" = nobody; grep 'CapEff:.0*$' /proc/self/status; touch /tmp/a /dev/shm/a");
        List<Integer> modes = new ArrayList<>();
        listener = progress -> {
            try {
                if (progress.getStage().equals("verify")) {
                    modes.add(FileModes.of(RehearsalSite.copies(data()).get(0)));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };

        assertEnded(rehearse("2.0"), REHEARSAL_OUTCOME_PASSED, "");
        assertThat(modes).containsOnly(0700);
    }

    @Test
    @Tag("soak")
    void aFailedMigrationIsReportedWithItsChangesAndWithoutSecrets() throws IOException {
        site.shell(
                "migrate",
                "printf 'table\\tdb\\tother\\n' > \"$ROOT/data/schema\"; echo \"denied: $PASSWORD\"; exit 3");

        RehearsalResult result = rehearse("2.0");

        assertEnded(result, REHEARSAL_OUTCOME_FAILED, "EXIT_STATUS");
        assertThat(result.getFailedStage()).isEqualTo("migrate");
        assertThat(result.getOutputTail()).contains("denied: ***");
        assertThat(result.toString()).doesNotContain(PASSWORD);
        assertThat(result.getHops(0).getMigrated()).isFalse();
        assertThat(result.getHops(0).getSchemaChanges(0).getChange()).isEqualTo("table dropped or renamed");
    }

    @Test
    @Tag("soak")
    void anEmptyListingIsNotAnUnchangedSchema() throws IOException {
        site.shell("migrate", ": > \"$ROOT/data/schema\"");

        RehearsalResult result = rehearse("2.0");

        assertEnded(result, REHEARSAL_OUTCOME_FAILED, "UNEXPECTED_OUTPUT");
        assertThat(result.getFailedStage()).isEqualTo("schema");
        assertThat(result.getHops(0).getSchemaCompared()).isFalse();
    }

    @Test
    @Tag("soak")
    void theTimeLimitEndsIt() throws IOException {
        settings = limits(1024 * MB, 0, 1024 * MB, Duration.ofSeconds(1));
        site.shell("backup", "sleep 600");

        assertEnded(rehearse("2.0"), REHEARSAL_OUTCOME_FAILED, "TIMED_OUT");
    }

    /** The copy has a module and 1000 users, and its migration leaves this census. */
    private RehearsalResult migratingTo(String census) throws IOException {
        site.shell(
                "restore",
                "printf 'mod_mam\\nusers=1000\\n' > \"$ROOT/data/census\"; cp \"$1/backup/schema\" \"$ROOT/data\"");
        site.shell("migrate", "printf '" + census + "' > \"$ROOT/data/census\"");
        site.set("census", "{run: [cat, \"${root}/data/census\"]}");
        return rehearse("2.0");
    }

    @Test
    @Tag("soak")
    void lostDataFailsTheRehearsal() throws IOException {
        RehearsalResult result = migratingTo("mod_mam\nusers=3\n");

        assertEnded(result, REHEARSAL_OUTCOME_FAILED, "UNEXPECTED_OUTPUT");
        assertThat(result.getFailedStage()).isEqualTo("census");
        assertThat(result.getMessage()).isEqualTo("the upgrade loses data: users (fell from 1000 to 3)");
        assertThat(result.getHops(0).getIntact().getVerdict()).isEqualTo("no");
    }

    @Test
    @Tag("soak")
    void aDroppedModuleAndASmallerFallAreOnlyFindings() throws IOException {
        RehearsalResult result = migratingTo("users=501\n");

        assertEnded(result, RehearsalOutcome.REHEARSAL_OUTCOME_PASSED, "");
        assertThat(result.getHops(0).getIntact().getCause())
                .isEqualTo("the new release lacks mod_mam; counts fell: users 1000 -> 501");
    }

    @Test
    @Tag("soak")
    void theMemoryLimitCountsDaemons() throws IOException {
        settings = limits(1024 * MB, 0, 200 * MB, LONG);
        site.shell("start", "(setsid perl -e '$a = \"x\" x shift; sleep 600' 250000000 &); sleep 600");

        RehearsalResult result = rehearse("2.0");

        assertEnded(result, REHEARSAL_OUTCOME_FAILED, "MEMORY_LIMIT");
        assertThat(result.getFailedStage()).isEqualTo("start");
    }

    @Test
    @Tag("soak")
    void theDiskLimitAppliesToTheBackup() throws IOException {
        settings = limits(5 * MB, 0, 1024 * MB, LONG);
        site.shell("backup", "head -c 20000000 /dev/urandom > \"$1/backup/large\"; sleep 600");

        RehearsalResult result = rehearse("2.0");

        assertEnded(result, REHEARSAL_OUTCOME_FAILED, "DISK_FULL");
        assertThat(result.getMessage()).contains("rehearsal.disk");
    }

    @Test
    void itDoesNotBeginWithinTheReserve() throws IOException {
        settings = limits(MB, Long.MAX_VALUE, 1024 * MB, LONG);

        assertEnded(rehearse("2.0"), REHEARSAL_OUTCOME_REFUSED, "DISK_FULL");
    }

    @Test
    @Tag("soak")
    void anUnmetNeedRefuses() throws IOException {
        site.set("needs", "[{file: \"${root}/postgres\"}]");

        RehearsalResult result = rehearse("2.0");

        assertEnded(result, REHEARSAL_OUTCOME_REFUSED, "UNSUPPORTED");
        assertThat(result.getMessage()).endsWith("postgres does not exist");
    }

    @Test
    @Tag("soak")
    void linksToProductionAreNotMountedWritable() throws IOException {
        site.shell("stage", "ln -s \"$ROOT/data\" \"$1/data\"");
        assertThat(rehearse("2.0").getMessage()).contains("leads out of the scratch directory");

        site.shell("stage", "cp -al \"$ROOT/data\" \"$1/data\"");
        assertEnded(rehearse("2.0"), REHEARSAL_OUTCOME_REFUSED, "NO_ISOLATION");
    }

    @Test
    void theSweepSparesLivingOwnersAndOtherFiles() throws IOException {
        Path parent = data().resolve("rehearsals");
        Path living = Files.createDirectory(Scratch.in(parent).path());
        Path other = Files.createDirectory(parent.resolve("notes"));
        Files.createDirectories(parent.resolve(ProcessHandle.current().pid() + "-00000000-0000/s/work"));

        Scratch.sweep(parent);

        assertThat(RehearsalSite.copies(data())).containsExactlyInAnyOrder(living, other);
    }
}
