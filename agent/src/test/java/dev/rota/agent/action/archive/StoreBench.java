package dev.rota.agent.action.archive;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import dev.rota.agent.TestRecipes;
import dev.rota.agent.action.Bench;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.action.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/** Backs up and restores the directory {@code files} with a recipe that names it for the precopy. */
final class StoreBench {
    private static final String PHASES = """
              check: {do: [{archive: {paths: ["${root}/files"], to: "${backup.precopy}"}}]}
              backup: {do: [{archive: {paths: ["${root}/files"], to: "${backup.dir}/b.tar.zst"}}]}
              stop: {do: [{run: ["true"]}]}
            """;

    final Path root;
    final Path files;
    final DataLayout places;
    final Map<String, String> values = new HashMap<>();
    final StringBuilder output = new StringBuilder();
    long diskFloorBytes;

    StoreBench(Path root) throws IOException {
        this(root, root.resolve("data"));
    }

    StoreBench(Path root, Path data) throws IOException {
        this.root = root.toRealPath();
        this.files = this.root.resolve("files");
        this.places = new DataLayout(data);
        Files.createDirectories(places.backups());
        values.putAll(Map.of(
                "root", this.root.toString(),
                "hop.backup", "stopped",
                "backup.precopy", places.precopy().toString(),
                "replaced.dir",
                        Files.createDirectories(places.replaced("back", "n1")).toString()));
    }

    StepContext context() {
        return new StepContext(
                TestRecipes.withPhases(PHASES),
                new TemplateExpander(values),
                RunAs.self(),
                places,
                Optional.empty(),
                Bench.nowhere(),
                65_536,
                diskFloorBytes,
                Clock.systemUTC());
    }

    ActionTask task() {
        return new ActionTask(context(), places.jobs().resolve("j/a"), new Bench(root).deadline(), output::append);
    }

    Path archive(String hop) {
        return places.backup(hop, "n1").resolve("b.tar.zst");
    }

    Path tree(String hop) throws IOException {
        return Bulk.of(archive(hop)).get(0).beside(archive(hop));
    }

    void precopy() throws ActionFailure, IOException, InterruptedException {
        precopy(bytes -> {});
    }

    /** In this process, and without waiting for files to settle. Calls {@code meanwhile} after each piece that it reads. */
    void precopy(LongConsumer meanwhile) throws ActionFailure, IOException, InterruptedException {
        run(ArchiveJob.Operation.PRECOPY, places.precopy(), meanwhile);
    }

    /** Like {@link #precopy}. Returns the bytes that it has read. */
    long backUpQuickly(String hop) throws ActionFailure, IOException, InterruptedException {
        long[] read = {0};
        Files.createDirectories(places.backup(hop, "n1"));
        run(ArchiveJob.Operation.CREATE, archive(hop), bytes -> read[0] += bytes);
        return read[0];
    }

    private void run(ArchiveJob.Operation operation, Path archive, LongConsumer meanwhile)
            throws ActionFailure, IOException, InterruptedException {
        // File times advance in ticks of up to 10 ms.
        Shell.run(root, "sleep 0.04");
        ArchiveJob job = ArchiveJob.of(operation, archive, List.of(files), "", context());
        ArchiveJob.Listener listener = new ArchiveJob.Listener() {
            @Override
            public void start(String activity, long totalBytes) {}

            @Override
            public void add(long bytes) {
                meanwhile.accept(bytes);
            }
        };
        var unused = new ArchiveOperations(job.with(List.of(files)), listener, false, Duration.ofMillis(20)).run();
    }

    Map<String, String> archiveTo(Path to) throws ActionFailure, IOException, InterruptedException {
        return new ArchiveAction()
                .perform(new Work.Archive(List.of(files.toString()), to.toString()), task())
                .facts();
    }

    Map<String, String> backUp(String hop) throws ActionFailure, IOException, InterruptedException {
        return archiveTo(archive(hop));
    }

    Map<String, String> verify(String hop) throws ActionFailure, IOException, InterruptedException {
        return new BackupVerifier(places.data())
                .verify(
                        places.backup(hop, "n1"),
                        BackupVerifier.digest(archive(hop)),
                        new Progress(Clock.systemUTC(), sample -> {}));
    }

    /** Unpacks everything, into {@code restored/files}. */
    Path restoreElsewhere(String hop) throws ActionFailure, IOException, InterruptedException {
        FileTrees.delete(root.resolve("restored"));
        restore(hop, root.resolve("restored"), List.of());
        return root.resolve("restored/files");
    }

    void rollBack(String hop) throws ActionFailure, IOException, InterruptedException {
        restore(hop, root, List.of());
    }

    void restore(String hop, Path to, List<String> against) throws ActionFailure, IOException, InterruptedException {
        var unused =
                new RestoreAction().perform(new Work.Restore(archive(hop).toString(), to.toString(), against), task());
    }

    /** Everything that a restore brings back. Hard links count only within the tree, because replaced data may have further ones. */
    static Set<String> describe(Path tree) throws IOException, InterruptedException {
        Set<String> facts = new TreeSet<>(List.of(Shell.run(tree, """
                        find . -printf '%p %y %m %U:%G %l\\0' ! -type l -printf '%p %Ts\\0' -type f -exec sha256sum -z {} +
                        """).split("\0", -1)));
        Map<Object, Set<Path>> names = new HashMap<>();
        FileTrees.visit(
                tree,
                (file, found) -> names.computeIfAbsent(found.fileKey(), key -> new TreeSet<>())
                        .add(tree.relativize(file)));
        names.values().forEach(same -> facts.add(same.toString()));
        return facts;
    }

    static void assertState(Path tree, Set<String> expected) throws IOException, InterruptedException {
        Set<String> found = describe(tree);
        assertThat(Sets.symmetricDifference(found, expected).stream()
                        .map(fact -> (found.contains(fact) ? "+" : "-") + fact))
                .isEmpty();
    }
}
