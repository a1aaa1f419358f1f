package dev.rota.agent.action.configuration;

import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.observe.ProductObserver;
import dev.rota.agent.file.RememberedValue;
import dev.rota.contract.Activation;
import dev.rota.contract.Configuration;
import dev.rota.wire.agent.v1.ConfigurationReport;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the edits that await activation, and keeps the last good copy current when the product takes edits without Rota. Thread-safe. */
public final class ConfigurationMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigurationMonitor.class);
    private static final Duration LIMIT = Duration.ofSeconds(18);
    private static final Duration READ_EVERY = Duration.ofMinutes(1);
    private static final Duration ASK_EVERY = Duration.ofMinutes(10);
    private static final int MAX_TEXTS = 20;
    private static final int MAX_TEXT = 500;

    private final SnapshotStore store;
    private final AtomicReference<Instant> lastRead = new AtomicReference<>(Instant.EPOCH);
    private volatile @Nullable Inspection last;

    private record Inspection(Listing listing, String digest, String release, boolean settled, Instant at) {}

    /**
     * The product as it was just observed.
     *
     * @param release the running one, or else the installed one
     * @param passes whether its smoke tests pass, which is asked only when needed
     */
    public record Product(String release, boolean serves, SmokeCheck passes) {}

    /** Runs the smoke tests. */
    public interface SmokeCheck {
        boolean get() throws InterruptedException;
    }

    public ConfigurationMonitor(SnapshotStore store) {
        this.store = store;
    }

    /** Whether the recipe names the configuration of this installation. */
    public static boolean applies(StepContext context) {
        return CurrentFiles.named(context);
    }

    /** Only the digest. The files are not listed again, because a new include changes a file that is known. */
    public ConfigurationReport digest(StepContext context) throws InterruptedException {
        try {
            Inspection known = last;
            return ConfigurationReport.newBuilder()
                    .setDigest(CurrentFiles.digest(
                            context,
                            known == null
                                    ? current(context).files()
                                    : known.listing().read()))
                    .build();
        } catch (IOException | IllegalArgumentException e) {
            return ConfigurationReport.newBuilder().setError(text(e)).build();
        }
    }

    /** Whether an inspection might update the copy. It reads the files at most once a minute, and starts no process. */
    public boolean due(StepContext context, String release) throws InterruptedException {
        Instant now = context.clock().instant();
        Instant before = lastRead.get();
        Inspection known = last;
        return Duration.between(before, now).abs().compareTo(READ_EVERY) >= 0
                && lastRead.compareAndSet(before, now)
                && (known == null
                        || !known.release().equals(release)
                        || !known.digest().equals(digest(context).getDigest())
                        || (!known.settled() && now.isAfter(known.at().plus(ASK_EVERY))));
    }

    /** Records that the node has passed the gates of a rollout which has ended. */
    public void verified(String rollout) {
        try {
            store.verified(rollout);
        } catch (IOException e) {
            LOG.warn("cannot keep the verified configuration: {}", e.toString());
        }
    }

    /** Compares the files with the copy and the product. Unless the node is known to be {@code idle}, a rollout's trial stays open. */
    public ConfigurationReport inspect(StepContext context, Product product, boolean idle) throws InterruptedException {
        ConfigurationReport.Builder report = ConfigurationReport.newBuilder();
        try {
            CurrentFiles current = current(context);
            report.setDigest(CurrentFiles.digest(context, current.files()))
                    .putAllFiles(CurrentFiles.digests(context, current.files()))
                    .setError(ProductObserver.cut(current.listing().error(), MAX_TEXT));
            try {
                compare(context, current, product, idle, report);
            } finally {
                last = new Inspection(
                        current.listing(),
                        report.getDigest(),
                        product.release(),
                        report.getChangesCount() == 0
                                && report.getError().isEmpty()
                                && store.state().good().isPresent(),
                        context.clock().instant());
            }
        } catch (IOException | IllegalArgumentException e) {
            report.setError(text(e));
        }
        return report.build();
    }

    private void compare(
            StepContext context,
            CurrentFiles current,
            Product product,
            boolean idle,
            ConfigurationReport.Builder report)
            throws IOException, InterruptedException {
        Instant now = context.clock().instant();
        Optional<Instant> started = current.processStart();
        Optional<Snapshot> trial = current.saved().trial();
        Snapshot good = current.saved().good().isPresent()
                ? current.saved().good().get()
                : first(current, product, started, now);
        SortedMap<String, String> edits = current.changesSince(Optional.of(good));
        SortedMap<String, String> changes = current.changesSince(trial);
        // Files with which the node failed its gates do not become good because the product has read them.
        // Those of its rollback do, such as an operator's repair.
        boolean tried = trial.isPresent() && changes.isEmpty() && !edits.isEmpty();
        boolean failed = tried
                && !(good.unproven().isEmpty()
                        && RememberedValue.read(store.restoredBy())
                                .startsWith(trial.orElseThrow().rollout() + " "));
        changes.putAll(edits);
        report.putAllChanges(changes)
                .addAllExpiries(bounded(current.certificates().stream()
                        .flatMap(group -> group.expiries(now).stream())
                        .toList()));
        if (!edits.isEmpty()) {
            report.addAllProblems(bounded(current.problems(edits.keySet())));
        }
        CurrentFiles.Status status = product.serves() && report.getProblemsCount() == 0
                ? current.status(changes.keySet())
                : new CurrentFiles.Status(new TreeMap<>(), Set.of());
        // The same process has not read a file that differs, however old. But an old file may be new only to the
        // recipe.
        boolean onlyAdded = changes.values().stream().allMatch(Snapshot.ADDED::equals);
        Set<String> read = readAtStart(
                changes.keySet(),
                started.filter(at -> onlyAdded || at.isAfter(trial.orElse(good).taken())));
        Set<String> active = new TreeSet<>(status.active());
        if (status.pending().isEmpty()) {
            active.addAll(tried ? changes.keySet() : read);
        }
        active.retainAll(changes.keySet());
        if (failed
                || (trial.isPresent() && active.size() < changes.size())
                || report.getProblemsCount() > 0
                || !product.serves()
                || (!active.isEmpty() && !product.passes().get())) {
            active.clear();
        }
        changes.keySet().removeAll(active);
        boolean outdated = current.saved().good().isEmpty()
                || trial.isPresent()
                || !active.isEmpty()
                || !good.isOf(product.release());
        if (outdated
                && product.serves()
                && current.listing().error().isEmpty()
                && (trial.isEmpty() || (idle && changes.isEmpty()))) {
            store.replace(current.saved(), updated(good, current, changes.keySet(), product.release(), now));
        }
        edits.keySet().removeAll(active);
        store.of(product.release())
                .filter(copy -> copy.restores(edits.keySet()))
                .ifPresent(copy ->
                        report.getLastGoodBuilder().setSeconds(copy.taken().getEpochSecond()));
        report.clearChanges()
                .putAllChanges(changes)
                .addAllPending(bounded(status.pending().keySet()))
                .setLoaded(trial.isPresent() || started.isEmpty() || !read.isEmpty());
        boolean reloads =
                context.recipe().configuration().flatMap(Configuration::reload).isPresent();
        Stream.concat(
                        status.pending().values().stream(),
                        changes.keySet().stream()
                                .map(path ->
                                        current.listing().needsRestart(path) ? Activation.RESTART : Activation.RELOAD))
                .map(needed -> needed == Activation.RELOAD && !reloads ? Activation.RESTART : needed)
                .max(Comparator.naturalOrder())
                .ifPresent(needed -> report.setActivation(needed.label()));
    }

    private static Snapshot first(CurrentFiles current, Product product, Optional<Instant> started, Instant now)
            throws IOException {
        Set<String> newer = new TreeSet<>();
        for (Map.Entry<String, FileCopy> file : current.files().entrySet()) {
            if (started.isPresent()
                    && file.getValue().exists()
                    && FileCopy.time(Path.of(file.getKey()), "lastModifiedTime").isAfter(started.get())) {
                newer.add(file.getKey());
            }
        }
        return new Snapshot(product.release(), "", now, newer, current.files());
    }

    /** The files that have not changed since the start. Unlike the time of modification, no copying tool can set the time of change. */
    private static Set<String> readAtStart(Set<String> paths, Optional<Instant> started) throws IOException {
        Set<String> read = new TreeSet<>();
        for (String path : paths) {
            if (started.isPresent()
                    && FileCopy.time(Path.of(path), "unix:ctime").isBefore(started.get())) {
                read.add(path);
            }
        }
        return read;
    }

    /** The current files, except those that are still {@code pending}. */
    private static Snapshot updated(
            Snapshot good, CurrentFiles current, Set<String> pending, String release, Instant now) {
        SortedMap<String, FileCopy> files = new TreeMap<>(current.files());
        files.keySet().removeAll(pending);
        if (!pending.isEmpty()) {
            good.files().forEach((path, old) -> {
                if (pending.contains(path) || Files.exists(Path.of(path))) {
                    files.putIfAbsent(path, old);
                }
            });
        }
        return new Snapshot(
                release,
                "",
                pending.isEmpty() ? now : good.taken(),
                good.unproven().stream().filter(pending::contains).collect(Collectors.toSet()),
                files);
    }

    private CurrentFiles current(StepContext context) throws IOException, InterruptedException {
        return new CurrentFiles(context, store, Deadline.in(LIMIT, context.clock()));
    }

    private static List<String> bounded(Collection<String> texts) {
        return texts.stream()
                .distinct()
                .limit(MAX_TEXTS)
                .map(text -> ProductObserver.cut(text, MAX_TEXT))
                .toList();
    }

    private static String text(Exception e) {
        return ProductObserver.cut(
                e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()), MAX_TEXT);
    }
}
