package dev.rota.agent.action.configuration;

import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.file.RememberedValue;
import dev.rota.contract.protocol.Activation;
import dev.rota.contract.recipe.Configuration;
import dev.rota.contract.text.Text;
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
                    .setError(Text.shorten(current.listing().error(), MAX_TEXT));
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
        EditedFiles files = EditedFiles.of(current, product.release(), now);
        // These stay in the report if a later query fails.
        report.putAllChanges(files.changes())
                .addAllExpiries(bounded(current.certificates().stream()
                        .flatMap(group -> group.expiries(now).stream())
                        .toList()));
        if (!files.edits().isEmpty()) {
            report.addAllProblems(bounded(current.problems(files.edits().keySet())));
        }

        boolean servesValidFiles = product.serves() && report.getProblemsCount() == 0;
        CurrentFiles.Status status = servesValidFiles
                ? current.status(files.changes().keySet())
                : new CurrentFiles.Status(new TreeMap<>(), Set.of());
        Set<String> proven = servesValidFiles ? provenGood(files, status, product) : Set.of();
        SortedMap<String, String> pending = new TreeMap<>(files.changes());
        pending.keySet().removeAll(proven);
        if (product.serves()) {
            updateLastGood(current, files, pending.keySet(), product.release(), idle, now);
        }

        Set<String> toUndo = new TreeSet<>(files.edits().keySet());
        toUndo.removeAll(proven);
        store.of(product.release())
                .filter(copy -> copy.restores(toUndo))
                .ifPresent(copy ->
                        report.getLastGoodBuilder().setSeconds(copy.taken().getEpochSecond()));
        report.clearChanges()
                .putAllChanges(pending)
                .addAllPending(bounded(status.pending().keySet()))
                .setUndoableRollout(store.undoable(product.release()))
                .setLoaded(files.mayBeLoaded());
        activation(context, current, status, pending.keySet())
                .ifPresent(needed -> report.setActivation(needed.label()));
    }

    /** The changed files with which the product runs and passes its smoke tests. */
    private Set<String> provenGood(EditedFiles files, CurrentFiles.Status status, Product product)
            throws IOException, InterruptedException {
        // Files with which the node failed its gates do not become good because the product has read them. Those that
        // the rollout's rollback has put in place do, such as an operator's repair.
        if (files.unchangedSinceTrial() && !restoredByTrial(files)) {
            return Set.of();
        }
        Set<String> active = files.active(status);
        // A rollout's trial is settled only as a whole.
        boolean partOfTrial =
                files.trial().isPresent() && active.size() < files.changes().size();
        return active.isEmpty() || partOfTrial || !product.passes().get() ? Set.of() : active;
    }

    private boolean restoredByTrial(EditedFiles files) throws IOException {
        return files.good().unproven().isEmpty()
                && RememberedValue.read(store.restoredBy())
                        .startsWith(files.trial().orElseThrow().rollout() + " ");
    }

    /** The only place where an inspection writes. {@code pending} are the changed files that are not proven good. */
    private void updateLastGood(
            CurrentFiles current, EditedFiles files, Set<String> pending, String release, boolean idle, Instant now)
            throws IOException {
        boolean someAreProven = pending.size() < files.changes().size();
        boolean outdated = current.saved().good().isEmpty()
                || files.trial().isPresent()
                || someAreProven
                || !files.good().isOf(release);
        // A rollout in progress may still need the old copy to roll back.
        boolean trialIsOpen = files.trial().isPresent() && !(idle && pending.isEmpty());
        boolean allFilesListed = current.listing().error().isEmpty();
        if (outdated && allFilesListed && !trialIsOpen) {
            store.replace(current.saved(), updated(files.good(), current, pending, release, now));
        }
    }

    /** The strongest activation that a pending change needs. */
    private static Optional<Activation> activation(
            StepContext context, CurrentFiles current, CurrentFiles.Status status, Set<String> pending) {
        boolean canReload =
                context.recipe().configuration().flatMap(Configuration::reload).isPresent();
        Stream<Activation> ofFiles = pending.stream()
                .map(path -> current.listing().needsRestart(path) ? Activation.RESTART : Activation.RELOAD);
        return Stream.concat(status.pending().values().stream(), ofFiles)
                .map(needed -> needed == Activation.RELOAD && !canReload ? Activation.RESTART : needed)
                .max(Comparator.naturalOrder());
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
                .map(text -> Text.shorten(text, MAX_TEXT))
                .toList();
    }

    private static String text(Exception e) {
        return Text.shorten(e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()), MAX_TEXT);
    }
}
