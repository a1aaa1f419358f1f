package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rota.agent.TestAuthority;
import dev.rota.agent.TestRecipes;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.configuration.ConfigurationMonitor;
import dev.rota.agent.action.configuration.ConfigurationSteps;
import dev.rota.agent.action.configuration.LocalConfiguration;
import dev.rota.agent.exec.PidFile;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.ExtendedAttributes;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.protocol.Phase;
import dev.rota.internal.ConfigurationFacts;
import dev.rota.wire.agent.v1.ConfigurationReport;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The product is a process that copies its configuration to the file "loaded" when it starts or reloads. */
class ConfigurationTest {
    private static final String RECIPE = """
              stop: {do: [{service: {stop: "${root}/pid"}}]}
              start:
                do:
                  - run: [sh, -c, '! grep fatal "$ROOT/main.conf" && cp "$ROOT/main.conf" "$ROOT/loaded"']
                  - service: {start: [sleep, "300"], pid: "${root}/pid"}
            configuration:
              files: ["${root}/main.conf", "${root}/conf.d/*"]
              startup_files: ["${root}/*.env"]
              certificates: ["${root}/cert.pem", "${root}/key.pem"]
              list: {run: [sed, -n, 's/^include /file=/p', "${root}/main.conf"]}
              rewrites: '^master '
              validate: {run: [sh, -c, '! grep -e typo -e "not for $0" -r "$ROOT/main.conf" "$ROOT/conf.d"', "${release.version}"]}
              status: {run: [sh, -c, 'if cmp -s "$ROOT/main.conf" "$ROOT/loaded"; then echo "active=$ROOT/main.conf"; else sed -n "s/^port.*/restart=port/p" "$ROOT/main.conf"; fi']}
              reload: {do: [{run: [cp, "${root}/main.conf", "${root}/loaded"]}]}
            """;

    private final TestAuthority authority = new TestAuthority();
    private final Path root;
    private final Path main;
    private final Scene scene;
    private final JobManager jobs;
    private final ConfigurationMonitor monitor;
    private String release = "1.0";
    private String rollout = "r-1";
    private boolean smokePasses = true;

    ConfigurationTest(@TempDir Path root) throws IOException {
        this.root = root;
        main = Files.writeString(root.resolve("main.conf"), "size 1\n");
        Files.createDirectory(root.resolve("conf.d"));
        link(authority.agent(root.resolve("first"), "n1"));
        scene = new Scene(root, TestRecipes.withPhases(RECIPE), Map.of("root", root.toString()));
        jobs = scene.jobs();
        monitor = new ConfigurationMonitor(jobs.snapshots());
        done("start", order -> {});
        monitor.verified(rollout);
        rollout = "r-2";
    }

    @AfterEach
    void stop() {
        done("stop", order -> order.setBack(true));
        scene.close();
    }

    @Test
    void anEditIsPendingUntilItsRolloutHasVerifiedIt() throws IOException, InterruptedException {
        assertThat(report().getActivation()).isEmpty();
        Files.writeString(main, "size 2\n");
        assertThat(report().getChangesMap()).containsOnlyKeys(main.toString());
        assertThat(report().getActivation()).isEqualTo("reload");

        done("reload", order -> order.setActivation("reload"));
        done("verify", order -> order.setActivation("reload"));
        monitor.verified("");
        assertThat(report().getChangesMap()).as("after a failed gate").containsOnlyKeys(main.toString());

        Files.writeString(main, "size 3\n");
        monitor.verified(rollout);
        assertThat(report().getChangesMap()).as("the edit after the turn").containsOnlyKeys(main.toString());
        Files.writeString(main, "size 2\n");
        assertThat(report().getChangesMap()).isEmpty();
    }

    @Test
    void anActivatedEditIsUndoneOnlyByItsName() throws IOException, InterruptedException {
        Files.writeString(main, "size 2\n");
        activate();
        assertThat(report().getUndoableRollout()).isEqualTo("r-2");

        done("reload", order -> order.setActivation("reload").setLastGood(true).setUndoneRollout("r-1"));
        assertThat(main).hasContent("size 2\n");

        rollout = "r-4";
        done("reload", order -> order.setActivation("reload").setLastGood(true).setUndoneRollout("r-2"));
        monitor.verified(rollout);
        assertThat(root.resolve("loaded")).hasContent("size 1\n");
        assertThat(rejected(main)).hasContent("size 2\n");
        assertThat(report().getChangesMap()).isEmpty();
    }

    @Test
    void anUndoActivatesNoCertificateThatHasExpired() throws IOException, InterruptedException {
        link(authority.expired(root.resolve("expired"), "n1"));
        new LocalConfiguration(contextOf(RECIPE), line -> {}).accept(release);
        link(authority.agent(root.resolve("renewed"), "n1"));
        activate();

        StepResult undo = step(
                "reload",
                order -> order.setActivation("reload").setLastGood(true).setUndoneRollout("r-2"));

        assertThat(undo.getCode()).isEqualTo("CONFIGURATION_INVALID");
        assertThat(undo.getMessage()).contains("expired");
    }

    @Test
    void aStartupFileOrTheStatusCallsForARestart() throws IOException, InterruptedException {
        Files.writeString(root.resolve("shop.env"), "A=1\n");
        assertThat(report().getActivation()).isEqualTo("restart");
        Files.delete(root.resolve("shop.env"));
        Files.writeString(main, "port 2\n");
        assertThat(report().getActivation()).isEqualTo("restart");
        assertThat(report().getPendingList()).containsExactly("port");
    }

    @Test
    void anInvalidEditStopsNothingEvenIfItFollowsTheCheck() throws IOException, InterruptedException {
        Files.writeString(main, "size 2\n");
        done("check", order -> {});
        Files.writeString(main, "typo\n");

        assertThat(step("stop", order -> {}).getCode()).isEqualTo("CONFIGURATION_INVALID");
        assertThat(new PidFile(root.resolve("pid")).running()).isPresent();
        assertThat(report().getProblemsList()).hasSize(1);
    }

    @Test
    void aCertificateMustBeCompleteInDateAndHaveItsKey() throws IOException, InterruptedException {
        TestAuthority.PemFiles renewed = authority.agent(root.resolve("renewed"), "n1");
        link(renewed);
        assertThat(report().getProblemsList()).isEmpty();
        assertThat(report().getExpiriesList()).isEmpty();

        link(authority.expired(root.resolve("expired"), "n1"));
        assertThat(report().getProblemsList()).hasSize(1).isEqualTo(report().getExpiriesList());

        link(new TestAuthority.PemFiles(renewed.ca(), renewed.cert(), root.resolve("first/key.pem")));
        assertThat(report().getProblemsList()).singleElement().asString().contains("cert.pem");

        link(new TestAuthority.PemFiles(renewed.ca(), root.resolve("first/cert.pem"), renewed.key()));
        assertThat(report().getProblemsList()).singleElement().asString().contains("key.pem");

        link(renewed);
        Files.writeString(renewed.key(), Files.readString(renewed.key()).substring(0, 60));
        assertThat(report().getProblemsList()).isNotEmpty();
        Files.delete(renewed.key());
        assertThat(report().getProblemsList()).isNotEmpty();
    }

    @Test
    void aRollbackRestoresContentsModesAndLinksAndDestroysNothing() throws IOException, InterruptedException {
        int mode = FileModes.of(main);
        Path included = Files.writeString(root.resolve("shared.conf"), "of another program\n");
        String edit = "fatal\ninclude " + included + "\nmaster n3\n";
        Files.writeString(main, edit);
        FileModes.set(main, 0606);
        Path added = Files.writeString(root.resolve("conf.d/new"), "more\n");
        link(authority.agent(root.resolve("renewed"), "n1"));
        done("stop", order -> {});
        assertThat(step("start", order -> {}).getCode()).isEqualTo("EXIT_STATUS");

        StepResult back = done("start", order -> order.setBack(true).setLastGood(true));

        assertThat(main).hasContent("size 1\nmaster n3\n");
        assertThat(FileModes.of(main)).isEqualTo(mode);
        assertThat(Files.readSymbolicLink(root.resolve("key.pem"))).isEqualTo(root.resolve("first/key.pem"));
        assertThat(included).exists();
        assertThat(added).doesNotExist();
        assertThat(rejected(main)).hasContent(edit);
        assertThat(rejected(added)).hasContent("more\n");
        assertThat(rejected(root.resolve("key.pem"))).hasSameTextualContentAs(root.resolve("renewed/key.pem"));
        assertThat(back.getFactsMap())
                .hasSize(5)
                .containsKey(ConfigurationFacts.RESTORED)
                .containsValue(rejected(main).toString());
        assertThat(report().getChangesMap()).isEmpty();
    }

    @Test
    void aRestoreLeavesNothingInsideAWildcardAndKeepsASecretPrivate() throws IOException, InterruptedException {
        Path secret = Files.writeString(root.resolve("conf.d/secret"), "old\n");
        activate();
        Files.writeString(secret, "new\n");
        FileModes.set(secret, 0600);
        Path link = Files.createSymbolicLink(root.resolve("conf.d/link"), Path.of("../first/key.pem"));

        StepResult back = done("reload", order -> order.setActivation("reload").setLastGood(true));

        assertThat(root.resolve("conf.d").toFile().list()).containsExactly("secret");
        assertThat(secret).hasContent("old\n");
        assertThat(back.getFactsMap())
                .containsValues(rejected(secret).toString(), rejected(link).toString());
        assertThat(rejected(secret)).hasContent("new\n");
        assertThat(FileModes.of(rejected(secret))).isEqualTo(0600);
        assertThat(FileModes.of(root.resolve("data/configuration/rejected"))).isEqualTo(0700);
        assertThat(rejected(link).toRealPath()).isEqualTo(root.resolve("first/key.pem"));
    }

    @Test
    void aFileThatHasLostItsAclGetsItBack() throws IOException, InterruptedException {
        // The owner and user 34 may read and write; the group and others may not.
        byte[] rules = HexFormat.of()
                .parseHex("0200000001000600ffffffff020006002200000004000000ffffffff10000600ffffffff20000000ffffffff");
        ExtendedAttributes acl =
                new ExtendedAttributes(Map.of(ExtendedAttributes.ACL, new String(rules, StandardCharsets.ISO_8859_1)));
        assumeTrue(acl.applyTo(main).isEmpty(), "needs a file system with ACLs");
        new LocalConfiguration(contextOf(RECIPE), line -> {}).accept(release);
        Files.delete(main);
        Files.writeString(main, "size 2\n");

        done("reload", order -> order.setActivation("reload").setLastGood(true));

        assertThat(FileModes.of(main)).isEqualTo(0660);
        assertThat(ExtendedAttributes.of(main).values()).containsAllEntriesOf(acl.values());
    }

    @Test
    void aRejectedFileOnAnotherFileSystemKeepsItsContentAndMode() throws IOException, InterruptedException {
        Path memory = Path.of("/dev/shm");
        assumeTrue(Files.isWritable(memory) && !Files.getFileStore(memory).equals(Files.getFileStore(root)));
        Path elsewhere = Files.createTempDirectory(memory, "rota-test");
        try {
            Files.delete(root.resolve("conf.d"));
            Files.createSymbolicLink(root.resolve("conf.d"), elsewhere);
            Path added = Files.writeString(root.resolve("conf.d/new"), "secret\n");
            FileModes.set(added, 0640);

            done("reload", order -> order.setActivation("reload").setLastGood(true));

            assertThat(elsewhere).isEmptyDirectory();
            assertThat(rejected(added)).hasContent("secret\n");
            assertThat(FileModes.of(rejected(added))).isEqualTo(0640);
        } finally {
            FileTrees.delete(elsewhere);
        }
    }

    @Test
    void whatAnEarlierReleaseLeftInsideAWildcardIsValidatedAndMovedOut() throws IOException, InterruptedException {
        Path left = Files.writeString(root.resolve("conf.d/key.rota-rejected-r-0"), "typo\n");
        // That release did not list the file, so its copy is newer and lacks it.
        new LocalConfiguration(contextOf(RECIPE.replace("conf.d/*", "conf.d/*.conf")), line -> {}).accept(release);

        assertThat(report().getChangesMap()).containsOnlyKeys(left.toString());
        assertThat(step("check", order -> {}).getCode()).isEqualTo("CONFIGURATION_INVALID");

        done("reload", order -> order.setActivation("reload").setLastGood(true));

        assertThat(root.resolve("conf.d")).isEmptyDirectory();
        assertThat(rejected(left)).hasContent("typo\n");
        assertThat(report().getChangesMap()).isEmpty();
    }

    @Test
    void aRetriedRollbackKeepsTheOperatorsRepair() throws IOException, InterruptedException {
        Files.delete(main);
        done("reload", order -> order.setActivation("reload").setLastGood(true));
        assertThat(main).hasContent("size 1\n");

        Files.writeString(main, "repaired\n");
        done("reload", order -> order.setActivation("reload").setLastGood(true));
        assertThat(root.resolve("loaded")).hasContent("repaired\n");
        assertThat(report().getChangesMap()).isEmpty();
    }

    @Test
    void aProductThatDiedOfAReloadIsStartedWithTheCopy() throws IOException, InterruptedException {
        Files.writeString(main, "fatal\n");
        done("stop", order -> {});

        done("reload", order -> order.setActivation("reload").setBack(true).setLastGood(true));

        assertThat(new PidFile(root.resolve("pid")).running()).isPresent();
    }

    @Test
    void aRestoreDoesNotWriteThroughARedirectedDirectory() throws IOException, InterruptedException {
        Path other = authority.agent(root.resolve("other"), "n1").cert();
        String content = Files.readString(other);
        Files.move(root.resolve("first"), root.resolve("moved"));
        Files.createSymbolicLink(root.resolve("first"), root.resolve("other"));

        assertThat(step("reload", order -> order.setActivation("reload").setLastGood(true))
                        .getCode())
                .isEqualTo("IO_ERROR");
        assertThat(other).hasContent(content);
    }

    @ParameterizedTest
    @CsvSource({"not for 1.0, size 1", "size 2, size 2"})
    void theOldReleaseKeepsTheEditsThatItAcceptsAndTheNewCertificate(String edit, String expected)
            throws IOException, InterruptedException {
        Files.writeString(main, edit);
        link(authority.agent(root.resolve("renewed"), "n1"));
        release = "2.0";
        done("stop", order -> {});
        done("start", order -> {});
        monitor.verified(rollout);

        release = "1.0";
        rollout = "r-3";
        done("stop", order -> order.setBack(true));
        done("start", order -> order.setBack(true));

        assertThat(root.resolve("loaded")).hasContent(expected);
        assertThat(Files.readSymbolicLink(root.resolve("key.pem"))).isEqualTo(root.resolve("renewed/key.pem"));
    }

    @Test
    void whatTheProductTookWithoutRotaBecomesTheCopyIfItWorks() throws IOException, InterruptedException {
        Files.writeString(main, "size 1\nmaster n2\n");
        assertThat(report().getChangesMap()).as("its own rewrite").isEmpty();

        Files.writeString(main, "size 2\n");
        Files.writeString(root.resolve("loaded"), "size 2\n");
        Path startup = Files.writeString(root.resolve("shop.env"), "A=1\n");
        smokePasses = false;
        assertThat(report().getChangesMap()).hasSize(2);
        smokePasses = true;
        assertThat(report().getChangesMap()).as("after a manual reload").containsOnlyKeys(startup.toString());

        done("stop", order -> {});
        Process manual = new ProcessBuilder("sleep", "300").start();
        Files.writeString(root.resolve("pid"), Long.toString(manual.pid()));
        assertThat(report().getChangesMap()).as("after a manual restart").isEmpty();

        Files.writeString(main, "fatal\n");
        done("reload", order -> order.setActivation("reload").setLastGood(true));
        assertThat(main).hasContent("size 2\n");
        assertThat(startup).exists();
    }

    @Test
    void aFirstCopyThatIsNewerThanTheProcessIsNotCalledGood() throws IOException, InterruptedException {
        FileTrees.delete(root.resolve("data/configuration"));
        Files.writeString(main, "size 2\n");
        Files.setLastModifiedTime(main, FileTime.from(Instant.now().plusSeconds(1)));

        assertThat(report().getChangesMap()).containsOnlyKeys(main.toString());
        assertThat(report().hasLastGood()).isFalse();

        Files.writeString(main, "size 3\n");
        assertThat(done("reload", order -> order.setActivation("reload").setLastGood(true))
                        .getFactsMap())
                .isEmpty();
    }

    @Test
    void aDamagedCopyIsReportedAndKeepsNoProductFromStarting() throws IOException, InterruptedException {
        Files.writeString(root.resolve("data/configuration/good"), "cut off");

        assertThat(report().getError()).isNotEmpty();
        done("stop", order -> {});
        done("start", order -> {});
    }

    @Test
    void anOperatorSeesTheEditsWithoutKeysAndCanOverruleTheValidation() throws IOException, InterruptedException {
        Files.writeString(main, "typo\n");
        link(authority.agent(root.resolve("renewed"), "n1"));
        List<String> lines = new ArrayList<>();
        LocalConfiguration local =
                new LocalConfiguration(jobs.subjects().product().earlyCheck(release), lines::add);

        assertThat(local.show()).isFalse();
        String key = Files.readAllLines(root.resolve("key.pem")).get(2);
        assertThat(lines).contains("  -size 1", "  +typo").noneMatch(line -> line.contains(key));

        local.accept(release);
        assertThat(report().getChangesMap()).isEmpty();
        done("check", order -> {});

        local.restore(release, true);
        assertThat(main).hasContent("size 1\n");
    }

    @Test
    void theProductsUserMustReadAFileWithTheGroupsOfItsProcess() throws IOException, InterruptedException {
        assumeTrue(RunAs.agentIsRoot(), "needs root");
        FileModes.set(root, 0755);
        FileModes.set(main, 0640);
        Files.setAttribute(main, "unix:gid", 4242);
        StepContext asNobody = contextOf(RECIPE + "  user: nobody\n");
        var product = new ConfigurationMonitor.Product(release, true, () -> false);
        assertThat(monitor.inspect(asNobody, product, true).getProblemsList()).hasSize(1);

        done("stop", order -> {});
        Process unit = new ProcessBuilder(
                        "setpriv", "--reuid=nobody", "--groups=4242", "sh", "-c", "echo; exec sleep 300")
                .start();
        assertThat(unit.getInputStream().read()).isEqualTo('\n');
        Files.writeString(root.resolve("pid"), Long.toString(unit.pid()));
        assertThat(monitor.inspect(asNobody, product, true).getProblemsList()).isEmpty();
    }

    @Test
    void withoutAStatusAReloadIsNotCalledEffective() throws IOException, InterruptedException, ActionFailure {
        Files.writeString(main, "size 2\n");
        Map<String, String> facts = new TreeMap<>();

        new ConfigurationSteps(jobs.snapshots())
                .after(
                        RunStep.newBuilder().setActivation("reload").build(),
                        Phase.VERIFY,
                        contextOf(RECIPE.replaceFirst("  status: .*", "")),
                        facts);

        assertThat(facts).containsOnlyKeys(ConfigurationFacts.UNCHECKED);
    }

    private StepContext contextOf(String recipe) {
        StepContext plain = jobs.subjects().product().earlyCheck(release);
        return new StepContext(
                TestRecipes.withPhases(recipe),
                plain.values(),
                plain.user(),
                plain.places(),
                plain.artifact(),
                plain.source(),
                plain.keepBytes(),
                0,
                plain.clock());
    }

    /** Makes the current files the last good copy, and begins the next rollout. */
    private void activate() {
        done("reload", order -> order.setActivation("reload"));
        monitor.verified(rollout);
        rollout = "r-3";
    }

    private Path rejected(Path file) {
        return Path.of(root + "/data/configuration/rejected/" + rollout + file);
    }

    /** As certbot does. */
    private void link(TestAuthority.PemFiles files) throws IOException {
        for (Path file : List.of(files.cert(), files.key())) {
            Files.deleteIfExists(root.resolve(file.getFileName()));
            Files.createSymbolicLink(root.resolve(file.getFileName()), file);
        }
    }

    private ConfigurationReport report() throws InterruptedException {
        return monitor.inspect(
                jobs.subjects().product().earlyCheck(release),
                new ConfigurationMonitor.Product(release, true, () -> smokePasses),
                true);
    }

    private StepResult done(String phase, Consumer<RunStep.Builder> options) {
        StepResult result = step(phase, options);
        assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(StepOutcome.STEP_OUTCOME_DONE);
        return result;
    }

    private StepResult step(String phase, Consumer<RunStep.Builder> options) {
        int earlier = scene.results.size();
        RunStep.Builder order = scene.order(phase).toBuilder()
                .putValues("release.version", release)
                .putValues("release.previous", release);
        order.getIdBuilder().setRolloutId(rollout).setAttempt(earlier + 1);
        options.accept(order);
        jobs.run(order.build());
        await().atMost(Duration.ofMinutes(1)).until(() -> scene.results.size() > earlier);
        return scene.results.get(earlier);
    }
}
