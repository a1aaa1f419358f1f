package dev.rota.agent.action.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.agent.TestRecipes;
import dev.rota.agent.action.ActionDispatcher;
import dev.rota.agent.action.Bench;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.ArtifactRef;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.agent.action.observe.ConditionEvaluator;
import dev.rota.agent.action.observe.InstalledReleases;
import dev.rota.agent.action.observe.RollbackSurvey;
import dev.rota.agent.action.packages.PackageManager;
import dev.rota.agent.exec.RunAs;
import dev.rota.contract.action.Condition;
import dev.rota.contract.action.Work;
import dev.rota.contract.artifact.Architecture;
import dev.rota.contract.artifact.BundleManifest;
import dev.rota.contract.version.Version;
import dev.rota.file.Digests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases that are not packages: bundles with a file per architecture, bare binaries, and directories that are already there. */
class ReleaseFilesTest {
    private static final String RELEASE = "${root}/releases/${release.version}";
    private static final Work UNPACK = new Work.Unpack("${artifact.file}", RELEASE);
    private static final Work LINK = new Work.Link("${root}/current", RELEASE);
    private static final Architecture NATIVE =
            Architecture.named(FetchedArtifact.architecture()).orElseThrow();
    private static final byte[] SCRIPT = "#!/bin/sh\n".getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource({"26.07,26.7.0", "26.7.0,26.07"})
    void anEqualVersionUsesTheExistingDirectory(String existing, String wanted)
            throws ActionFailure, IOException, InterruptedException {
        Path directory = Files.createDirectories(root.resolve("releases/" + existing));
        Files.createDirectories(root.resolve("releases/25.10-old"));
        StepContext context = context(wanted, new byte[0]);
        List<Condition> linked = List.of(new Condition.LinkPoints("${root}/current", RELEASE));

        perform(context, new Work.Fetch(), UNPACK, LINK);

        assertThat(Files.readSymbolicLink(root.resolve("current"))).isEqualTo(directory);
        assertThat(new InstalledReleases(context).rollbackVersions()).containsExactly(existing);
        assertThat(new ConditionEvaluator(context).missing(linked, new Bench(root).deadline()))
                .isEmpty();
        Files.delete(directory);
        assertThat(new ConditionEvaluator(context(existing, new byte[0])).missing(linked, new Bench(root).deadline()))
                .isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd-v3.3.15-linux-amd64", "releases/3.3.15", "releases/vendor", "opt/any name"})
    void theReleaseThatPredatesRotaSurvivesCleanupAndIsLinkedAgain(String location)
            throws ActionFailure, IOException, InterruptedException {
        Path original = preinstall(location);
        ReleaseLinks.of(context("3.3.15", new byte[0])).adopt(Optional.of(Version.parse("3.3.15")));
        for (String version : List.of("3.4.0", "3.5.0", "3.6.0")) {
            StepContext upgrade = context(version, bundle(NATIVE, zip(Map.of(version, SCRIPT))));
            perform(upgrade, new Work.Fetch(), UNPACK, LINK, new Work.Remove(List.of("${root}/releases"), 1));
            assertThat(RollbackSurvey.of(upgrade).installed()).isEqualTo(version);
        }

        StepContext rollback = context("3.3.15", new byte[0]);
        assertThat(RollbackSurvey.of(rollback).versions()).containsExactly("3.3.15", "3.5.0", "3.6.0");
        perform(rollback, LINK);

        assertThat(root.resolve("current").toRealPath()).isEqualTo(original.toRealPath());
        assertThat(RollbackSurvey.of(rollback).installed()).isEqualTo("3.3.15");
    }

    @ParameterizedTest
    @CsvSource({
        "etcd-v3.3.15-linux-amd64,3.3.15",
        "etcd-v3.4.0-rc.1-linux-amd64,3.4.0-rc.1",
        "releases/23.01,23.01",
        "etcd-3.3,''",
        "app-1.2.3-jdk17.0.2,''",
        "vendor,''"
    })
    void aStoppedNodeReportsItsReleaseOnlyIfItIsCertain(String location, String version)
            throws IOException, InterruptedException {
        preinstall(location);

        assertThat(RollbackSurvey.of(context("9.0", new byte[0])).installed()).isEqualTo(version);
        assertThat(root.resolve("releases/3.3.15")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd-v3.3.15-linux-amd64", "releases/3.3.15"})
    void theArtifactOfAnAdoptedReleaseIsUnpackedWithoutLosingTheOriginal(String location)
            throws ActionFailure, IOException, InterruptedException {
        preinstall(location);
        StepContext upgrade = context("3.4.0", bundle(NATIVE, zip(Map.of("new", SCRIPT))));
        RollbackSurvey.of(upgrade);
        perform(upgrade, new Work.Fetch(), UNPACK, LINK);

        perform(context("3.3.15", bundle(NATIVE, zip(Map.of("old", SCRIPT)))), new Work.Fetch(), UNPACK, LINK);

        assertThat(root.resolve("current/old")).exists();
        assertThat(root.resolve("releases/3.3.15.before-rota/server")).exists();
    }

    @Test
    void aReleaseThatWasInstalledManuallyKeepsItsFiles() throws ActionFailure, IOException, InterruptedException {
        preinstall("releases/3.4.0");

        perform(context("3.4.0", bundle(NATIVE, zip(Map.of("new", SCRIPT)))), new Work.Fetch(), UNPACK, LINK);

        assertThat(root.resolve("current/server")).exists();
        assertThat(UnpackAction.marker(root.resolve("current"))).isEmpty();
    }

    @Test
    void aDirectoryThatWasNeverInstalledIsNotReplaced() throws IOException, InterruptedException {
        preinstall("releases/3.3.15");
        Files.createDirectories(root.resolve("releases/3.4.0"));
        StepContext upgrade = context("3.4.0", bundle(NATIVE, zip(Map.of("new", SCRIPT))));
        RollbackSurvey.of(upgrade);

        assertThatThrownBy(() -> perform(upgrade, new Work.Fetch(), UNPACK))
                .hasMessageContaining("was not unpacked by Rota");
    }

    private Path preinstall(String location) throws IOException {
        Path directory = Files.createDirectories(root.resolve(location));
        Files.write(directory.resolve("server"), SCRIPT);
        Files.createSymbolicLink(root.resolve("current"), directory);
        return directory;
    }

    @Test
    void withoutAnArtifactTheDirectoryMustExist() {
        assertThatThrownBy(() -> perform(context("1.0", new byte[0]), UNPACK)).hasMessageContaining("has no artifact");
    }

    @Test
    void aBundledArchiveIsInstalledUnderTheDigestOfTheBundle() throws ActionFailure, IOException, InterruptedException {
        StepContext context = context("2.0", bundle(NATIVE, zip(Map.of("server", SCRIPT))));

        perform(context, new Work.Fetch(), UNPACK, LINK);

        assertThat(root.resolve("current/server")).hasBinaryContent(SCRIPT);
        assertThat(new InstalledReleases(context).artifact())
                .isEqualTo(context.artifact().orElseThrow().sha256());
    }

    @Test
    void aBareBinaryIsExecutableAndItsDigestIsReported() throws ActionFailure, IOException, InterruptedException {
        StepContext context = context("2.0", bundle(NATIVE, Files.readAllBytes(Path.of("/bin/true"))));

        perform(context, new Work.Fetch(), new Work.Copy("${artifact.file}", RELEASE + "/server"), LINK);

        assertThat(root.resolve("current/server")).isExecutable();
        assertThat(new InstalledReleases(context).artifact())
                .isEqualTo(context.artifact().orElseThrow().sha256());
        assertThatThrownBy(() -> perform(context, UNPACK)).hasMessageContaining("an installer or binary");
    }

    @Test
    void aMissingArchitectureIsNamed() {
        assertThatThrownBy(() -> perform(context("2.0", bundle(Architecture.I386, SCRIPT)), new Work.Fetch()))
                .hasMessageContainingAll(FetchedArtifact.architecture(), "only for i386");
    }

    @ParameterizedTest
    @CsvSource({
        "1:24.12+dfsg-3~bpo12+1,24.12",
        "26.07-1.el9,26.7.0",
        "2.0~rc1-1,2.0-rc1",
        "3.0+really2.9-1,2.9",
        "1.2~bookworm,1.2"
    })
    void aPackageVersionNamesARelease(String version, String release) {
        assertThat(PackageManager.release(version)).contains(Version.parse(release));
    }

    private void perform(StepContext context, Work... works) throws ActionFailure, IOException, InterruptedException {
        for (Work work : works) {
            new ActionDispatcher()
                    .perform(
                            context.values().work(work),
                            new ActionTask(context, root.resolve("job"), new Bench(root).deadline(), text -> {}));
        }
    }

    private StepContext context(String version, byte[] bundle) throws IOException {
        DataLayout places = new DataLayout(root.resolve("data"));
        Optional<ArtifactRef> artifact = bundle.length == 0
                ? Optional.empty()
                : Optional.of(new ArtifactRef(
                        Digests.of(Files.write(root.resolve("upload"), bundle)),
                        bundle.length,
                        "shop" + BundleManifest.SUFFIX));
        return new StepContext(
                TestRecipes.withPhases("  install: {do: [{link: {path: '${root}/current', to: '" + RELEASE + "'}}]}\n"),
                new TemplateExpander(Map.of(
                        "root",
                        root.toString(),
                        "release.version",
                        version,
                        "artifact.file",
                        artifact.map(a -> places.artifact(a).toString()).orElse(""))),
                RunAs.self(),
                places,
                artifact,
                (sha256, offset, limit, sink) -> sink.accept(ByteBuffer.wrap(bundle)),
                65_536,
                0,
                Clock.systemUTC());
    }

    private static byte[] bundle(Architecture architecture, byte[] file) throws IOException {
        String manifest = new BundleManifest(Map.of(), List.of(), Map.of(architecture, "file")).text();
        return zip(Map.of(BundleManifest.ENTRY, manifest.getBytes(StandardCharsets.UTF_8), "file", file));
    }

    private static byte[] zip(Map<String, byte[]> entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
        return bytes.toByteArray();
    }
}
