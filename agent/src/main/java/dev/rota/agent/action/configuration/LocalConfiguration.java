package dev.rota.agent.action.configuration;

import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.RunAs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;

/** Shows and undoes the edits for an operator on the node. */
public final class LocalConfiguration {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final StepContext context;
    private final SnapshotStore store;
    private final Consumer<String> out;

    public LocalConfiguration(StepContext context, Consumer<String> out) {
        this.context = context;
        this.store = new SnapshotStore(context.places());
        this.out = out;
    }

    /** Prints how the files differ from the last good copy, and returns whether they are valid. */
    public boolean show() throws IOException, InterruptedException {
        CurrentFiles current = new CurrentFiles(context, store, Deadline.in(LIMIT, context.clock()));
        Optional<Snapshot> good = current.saved().good();
        out.accept(good.map(copy -> "last good copy: " + copy.taken().truncatedTo(ChronoUnit.SECONDS)
                        + ", with release " + copy.release())
                .orElse("last good copy: none; the agent takes it when it sees the product serving"));
        SortedMap<String, String> changes = current.changesSince(good);
        current.files().keySet().stream()
                .filter(path -> !changes.containsKey(path))
                .forEach(path -> out.accept(path + (good.isPresent() ? ": unchanged" : "")));
        for (Map.Entry<String, String> change : changes.entrySet()) {
            out.accept(change.getKey() + ": " + change.getValue());
            difference(change.getKey(), good.map(copy -> copy.files().get(change.getKey())));
        }
        List<String> problems = current.problems(
                good.isPresent() ? changes.keySet() : current.files().keySet());
        problems.forEach(problem -> out.accept("invalid: " + problem));
        return problems.isEmpty();
    }

    private void difference(String path, Optional<FileCopy> old) throws IOException, InterruptedException {
        FileCopy now = FileCopy.read(Path.of(path));
        old.filter(file -> file.exists() && now.exists() && !file.permissions().equals(now.permissions()))
                .ifPresent(file -> out.accept("  was " + file.permissions() + "; is " + now.permissions()));
        String before = old.flatMap(FileCopy::content).orElse("");
        if ((before + now.content().orElse("")).contains("-----BEGIN ")) {
            new CertificateGroup(Set.of(path), Map.of(path, now))
                    .all()
                    .forEach(c -> out.accept("  now " + c.getSubjectX500Principal() + ", valid until "
                            + c.getNotAfter().toInstant()));
            return;
        }
        String text = new String(before.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        List<String> diff = List.of("diff", "-uN", "-L", "last good", "-L", "current", "-", path);
        CommandRunner.run(new CommandLine(diff, Map.of(), Optional.empty(), Optional.of(text), RunAs.self()), LIMIT)
                .output()
                .lines()
                .forEach(line -> out.accept("  " + line));
    }

    /** Makes the current files the last good copy, on the operator's word. */
    public void accept(String release) throws IOException, InterruptedException {
        CurrentFiles current = new CurrentFiles(context, store, Deadline.in(LIMIT, context.clock()));
        store.replace(current.saved(), new Snapshot(release, "", context.clock().instant(), Set.of(), current.files()));
        out.accept("the current files are now the last good copy");
    }

    /** Restores the copy of that release, or the {@code previous} one. The product is neither restarted nor reloaded. */
    public void restore(String release, boolean previous) throws IOException, InterruptedException {
        Snapshot copy = (previous
                        ? store.previous().filter(s -> release.isEmpty() || s.isOf(release))
                        : store.of(release))
                .orElseThrow(() -> new IOException("there is no such copy for the installed release"));
        boolean changed = new Restoration(context, store, "manually", path -> out.accept("kept " + path))
                .restore(copy, Set.of(), Deadline.in(LIMIT, context.clock()));
        out.accept(
                changed
                        ? "restored the copy of " + copy.taken().truncatedTo(ChronoUnit.SECONDS)
                        : "the files do not differ from the copy");
    }
}
