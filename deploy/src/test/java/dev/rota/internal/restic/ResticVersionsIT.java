package dev.rota.internal.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.standin.CondaEnvironment;
import dev.rota.demo.standin.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Debian's restic and conda-forge's, on a repository that is damaged. */
@Tag("engine")
class ResticVersionsIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @ParameterizedTest
    @ValueSource(strings = {"debian", "0.18.1"})
    void damageIsReportedAndHidesNothingElse(String version, @TempDir Path directory)
            throws IOException, InterruptedException {
        Path repository = directory.resolve("repository");
        String program = program(version, directory).toString();
        ProcessBuilder init =
                new ProcessBuilder(program, "--quiet", "--no-cache", "--repo", repository.toString(), "init");
        init.environment().put("RESTIC_PASSWORD", "p");
        assertThat(init.redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor())
                .isZero();
        ResticSecrets secrets = new ResticSecrets(directory, Map.of("RESTIC_PASSWORD", "p", "RESTIC_HOST", "other"));
        Restic restic = new Restic(program, repository.toString(), secrets, Optional.empty());
        Path data = Files.createDirectory(directory.resolve("data"));
        for (String content : List.of("first", "second", "third")) {
            Files.writeString(data.resolve("file"), content);
            String id =
                    restic.backup(data, Map.of("content", content), bytes -> {}).id();
            assertThat(Snapshot.isNamedBy(restic.snapshots(LIMIT).all().get(0).id(), id))
                    .isTrue();
        }
        List<Snapshot> all = restic.snapshots(LIMIT).all();
        restic.forget(all.subList(2, 3), Duration.ZERO);
        assertThat(restic.check(Optional.of("1/1"))).isEmpty();

        Path newest = repository.resolve("snapshots").resolve(all.get(0).id());
        Files.delete(newest);
        Files.writeString(newest, "damaged".repeat(50));
        Snapshots listed = restic.snapshots(LIMIT);
        assertThat(listed.all()).containsExactly(all.get(1));
        assertThat(listed.unreadable()).containsExactly(all.get(0).id());
        assertThatThrownBy(() -> listed.requireComplete(all.get(1), "its id")).hasMessageContaining("may be newer");
        restic.restore(all.get(1), List.of(), directory.resolve("restored"), bytes -> {});
        assertThat(directory.resolve("restored/file")).hasContent("second");

        Files.delete(newest);
        try (Stream<Path> packs = Files.walk(repository.resolve("data"))) {
            Files.delete(packs.filter(Files::isRegularFile).findFirst().orElseThrow());
        }
        assertThat(restic.check(Optional.empty())).isPresent();
    }

    private static Path program(String version, Path directory) throws IOException, InterruptedException {
        Path root = Path.of(System.getProperty("rota.repository")).toRealPath();
        Site site = new Site(root, directory, 0, new Ports(), new Processes(directory));
        try {
            if (version.equals("debian")) {
                Tools tools = new Tools(site, "restic", List.of("restic"));
                tools.prepare();
                return Tools.program(directory.resolve("bin"), "restic", tools.command("restic"));
            }
            CondaEnvironment environment = new CondaEnvironment(site, "restic", version);
            environment.prepare();
            return environment.prefix().resolve("bin/restic");
        } catch (Unavailable e) {
            return abort(String.valueOf(e.getMessage()));
        }
    }
}
