package dev.rota.coordinator.domain.data;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.MigrationChain;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.data.Contradiction.Kind;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.Survey;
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
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Corrects a cluster's data record from what is observed, and from what an operator declares (safety rule 33). */
public final class DataReconciler {
    private final DataFit fit;
    private final List<String> members;
    private final ClusterData before;
    private final Map<String, NodeObservation> view;
    private final SortedMap<String, Version> installed;
    private final SortedMap<String, DataState> nodes;
    private final SortedMap<String, String> histories;
    private final SortedMap<String, Version> sightings;
    private Optional<DataState> shared;
    private Optional<ClusterData.Finalize> finalization;

    /** {@code view} must be taken while no rollout changes the cluster. */
    public DataReconciler(Recipe recipe, List<String> members, ClusterData before, Map<String, NodeObservation> view) {
        this.fit = new DataFit(recipe);
        this.members = members;
        this.before = before;
        this.view = view;
        this.installed = new TreeMap<>(before.installed());
        this.nodes = new TreeMap<>(before.nodes());
        this.histories = new TreeMap<>(before.histories());
        this.sightings = new TreeMap<>(before.sightings());
        this.shared = before.shared();
        this.finalization = before.finalization();
    }

    /** The corrected record, as of that time. */
    public ClusterData result(Instant now) {
        return new ClusterData(
                now.isAfter(before.at()) ? now : before.at(),
                installed,
                nodes,
                shared,
                before.backups(),
                before.needed(),
                before.target(),
                finalization,
                histories,
                sightings);
    }

    public boolean changed() {
        return !result(before.at()).equals(before);
    }

    /** Compares the nodes' releases with the record, or with {@code firstSeen} where no rollout has recorded one. */
    public void compareReleases(Map<String, Version> firstSeen) {
        SortedMap<String, Version> expected = new TreeMap<>(firstSeen);
        expected.putAll(installed);
        List<String> differing = members.stream()
                .filter(node -> expected.containsKey(node)
                        && seen(node).filter(v -> !v.equals(expected.get(node))).isPresent())
                .toList();
        List<Version> releases = members.stream()
                .flatMap(node -> Optional.ofNullable(expected.get(node)).or(() -> seen(node)).stream())
                .distinct()
                .sorted()
                .toList();
        boolean foundMixed = shared.isEmpty() && fit.migratesOnce() && releases.size() > 1;
        if (foundMixed || !differing.isEmpty()) {
            installed.putAll(expected);
            complete();
        }
        if (foundMixed) {
            updateShared(s -> s.contradicted(new Contradiction(
                    Kind.RELEASE, "a node has " + releases.get(releases.size() - 1) + ", which Rota did not install")));
        }
        sightings.forEach(this::applySighting);
        Set<String> changed = new TreeSet<>(differing);
        changed.addAll(sightings.keySet());
        sightings.clear();
        changed.forEach(node -> seen(node).ifPresent(release -> releaseChanged(node, release)));
        if (!fit.migrates()) {
            members.forEach(node -> running(node).ifPresent(release -> converted(node, release)));
        }
    }

    /** Remembers a release that a waiting rollout has not installed, because it may be gone when the rollout ends. */
    public void sighted(String node) {
        seen(node).ifPresent(release -> sightings.putIfAbsent(node, release));
    }

    /** A failed installation leaves no release on record to compare with, and an operator who completes it may migrate too. */
    private void applySighting(String node, Version release) {
        if (installed.containsKey(node) || !fit.migrates()) {
            releaseChanged(node, release);
            return;
        }
        installed.put(node, release);
        Contradiction seen =
                new Contradiction(Kind.RELEASE, node + " has started " + release + " without Rota", List.of(release));
        compare(node, s -> s.version().compareTo(release) < 0 ? s.contradicted(seen) : s);
    }

    private void releaseChanged(String node, Version release) {
        Version left = installed.put(node, release);
        if (left == null || left.equals(release)) {
            return;
        }
        Contradiction seen = new Contradiction(
                Kind.RELEASE,
                node + " has changed from " + left + " to " + release + " without Rota",
                List.of(left, release));
        compare(node, s -> leavesOpen(s, left, release) ? s.contradicted(seen) : s);
    }

    private void compare(String node, UnaryOperator<DataState> compared) {
        if (!fit.migratesOnce()) {
            update(node, compared);
        }
        updateShared(compared);
    }

    /** Whether the record or the view has any trace of a release. */
    public boolean knows(Version release) {
        return Stream.of(
                        members.stream().flatMap(node -> Stream.concat(release(node).stream(), answer(node).stream())),
                        states(members).map(DataState::version),
                        states(members).flatMap(s -> s.unfinished().stream()).map(DataState.Unfinished::target),
                        states(members).flatMap(s -> s.contradiction().stream()).flatMap(c -> c.releases().stream()),
                        before.backups().stream().map(RecordedBackup::release))
                .anyMatch(versions -> versions.anyMatch(release::equals));
    }

    /** Whether a manual change of the release may have come with a change of the store that matters. */
    private boolean leavesOpen(DataState s, Version left, Version release) {
        if (s.unfinished().isPresent()) {
            return true;
        }
        if (fit.migrates()) {
            return !s.version().equals(release);
        }
        // The newer release may have started unseen.
        boolean unreadable =
                !fit.recipe().downgradeAllowed(release, left) && !(fit.sharesData() && fit.mixes(release, left));
        return release.compareTo(left) < 0
                && (unreadable
                        || s.floor()
                                .filter(floor -> floor.compareTo(release) > 0)
                                .isPresent());
    }

    /** A product without a migration converts its data when it starts. */
    private void converted(String node, Version release) {
        UnaryOperator<DataState> started =
                s -> s.unfinished().isEmpty() && s.version().compareTo(release) < 0 ? withFormat(s, release) : s;
        update(node, started);
        updateShared(started);
    }

    /**
     * Records a difference between an agent's history and the journal, unless it has counted before.
     *
     * @param id identifies the difference
     * @param affected the nodes whose own data it concerns
     */
    public void contradict(String agent, String id, Contradiction seen, Collection<String> affected) {
        boolean matters = seen.kind() == Kind.JOURNAL || fit.migrates() || fit.finalizes();
        if (matters && !id.equals(histories.get(agent)) && release(agent).isPresent()) {
            histories.put(agent, id);
            complete();
            affected.forEach(node -> update(node, s -> s.contradicted(seen)));
            updateShared(s -> s.contradicted(seen));
        }
    }

    /** Applies the versions that the stores report themselves. */
    public void applyAnswers() {
        if (!fit.sharesData()) {
            members.forEach(node -> answer(node)
                    .ifPresent(answer -> decide(List.of(node), Optional.ofNullable(nodes.get(node)), answer)));
            return;
        }
        List<Version> answers = members.stream()
                .flatMap(node -> answer(node).stream())
                .distinct()
                .sorted()
                .toList();
        if (answers.size() == 1) {
            decide(members, shared, answers.get(0));
        } else if (answers.size() > 1 && fit.migrates()) {
            contradict(
                    members.get(0),
                    answers.toString(),
                    new Contradiction(Kind.RELEASE, "its nodes report the formats " + answers),
                    List.of());
        }
    }

    /** What a store says, if that refutes this format. Without a migration, its answer may lag behind. */
    public Optional<Version> contraryAnswer(List<String> users, Version format) {
        List<Version> answers =
                users.stream().flatMap(node -> answer(node).stream()).toList();
        return answers.stream().anyMatch(a -> format.beginsWith(a) || (!fit.migrates() && a.compareTo(format) < 0))
                ? Optional.empty()
                : answers.stream().findFirst();
    }

    private void decide(List<String> users, Optional<DataState> recorded, Version answer) {
        List<Version> releases = users.stream()
                .flatMap(node -> release(node).stream())
                .distinct()
                .sorted()
                .toList();
        if (releases.isEmpty()) {
            return;
        }
        DataState s = recorded.orElseGet(() -> DataState.of(releases.get(releases.size() - 1)));
        Optional<Contradiction> open = s.contradiction();
        // An answer that names only a series cannot tell its releases apart.
        List<Version> matching = Stream.concat(Stream.of(s.version()), releases.stream())
                .filter(v -> v.beginsWith(answer))
                .distinct()
                .sorted()
                .toList();
        Version format = matching.isEmpty() ? answer : matching.get(0);
        boolean agrees = s.version().beginsWith(answer);
        boolean lags = !fit.migrates()
                && format.compareTo(open.isPresent() ? releases.get(releases.size() - 1) : s.version()) < 0;
        if (lags
                || s.awaits(DataState.Change.RESTORE)
                || (agrees && (open.isEmpty() || s.unfinished().isPresent() || matching.size() > 1))) {
            return;
        }
        // The version tells neither of a finalize phase, nor of a migration that broke off in a lost rollout.
        Optional<Contradiction> remaining = open.filter(c -> c.kind() == Kind.JOURNAL
                ? fit.finalizes() || !releases.equals(List.of(format))
                : c.concernsFinalize()
                        && finalization.filter(f -> f.version().equals(format)).isPresent());
        if (!agrees || remaining.isEmpty()) {
            declare(users, format, false);
            remaining.ifPresent(c -> updateStores(users, state -> state.contradicted(c)));
        }
    }

    /** Records the format of these nodes' data. A shared store needs all its nodes. */
    public void declare(List<String> users, Version format, boolean finalized) {
        complete();
        boolean finalizeInDoubt =
                states(users).flatMap(s -> s.contradiction().stream()).anyMatch(Contradiction::concernsFinalize);
        UnaryOperator<DataState> declared =
                s -> (finalized ? s.at(format).withFloor(format) : withFormat(s, format)).confirmed();
        for (String node : users) {
            // Beside a shared store, a node has only migrated as far as its own release.
            Optional<Version> behind =
                    release(node).filter(release -> fit.sharesData() && release.compareTo(format) < 0);
            nodes.putIfAbsent(node, DataState.of(format));
            update(node, s -> behind.map(release -> s.at(release).confirmed()).orElseGet(() -> declared.apply(s)));
            if (!fit.migrates()
                    && !fit.sharesData()
                    && release(node)
                            .filter(r ->
                                    r.compareTo(format) < 0 && !fit.recipe().downgradeAllowed(r, format))
                            .isPresent()) {
                // No start of the newer release is on record, which would have set this.
                update(node, s -> s.withFloor(format));
            }
        }
        updateShared(declared);
        finalization = finalization.flatMap(f -> {
            int order = format.compareTo(f.version());
            if (order < 0 && members.stream().noneMatch(node -> release(node).equals(Optional.of(f.version())))) {
                return Optional.empty();
            }
            boolean stated = order < 0 || (order == 0 && (finalized || finalizeInDoubt));
            return Optional.of(
                    stated ? new ClusterData.Finalize(f.rollout(), f.version(), finalized && order == 0) : f);
        });
    }

    /** Records that the data of these nodes is as it was recorded. */
    public void confirm(List<String> users) {
        updateStores(users, DataState::confirmed);
    }

    /** Accepts the running releases. They prove the data's format only if the product has no migration. */
    public void accept(List<String> accepted) {
        for (List<String> users : fit.sharesData()
                ? List.of(members)
                : accepted.stream().map(List::of).toList()) {
            Optional<Version> release =
                    users.stream().flatMap(node -> running(node).stream()).max(Comparator.naturalOrder());
            boolean finalizeInDoubt = fit.finalizes()
                    && states(users).flatMap(s -> s.contradiction().stream()).anyMatch(Contradiction::concernsFinalize);
            if (!fit.migrates()
                    && !finalizeInDoubt
                    && release.isPresent()
                    && accepted.containsAll(users)
                    && states(users)
                            .anyMatch(s -> DataFit.problem(s, release.get(), false, false)
                                    .isPresent())) {
                declare(users, release.get(), false);
            }
        }
    }

    /** Sets the format, and bars older releases unless the recipe lets them use it. */
    private DataState withFormat(DataState s, Version format) {
        Recipe recipe = fit.recipe();
        Version oldest = members.stream()
                .flatMap(node -> release(node).stream())
                .min(Comparator.naturalOrder())
                .orElse(format);
        Version old = s.version().compareTo(format) < 0 ? s.version() : oldest;
        boolean soft = before.target()
                .filter(t -> t.version().equals(format))
                .map(ClusterData.Target::soft)
                .orElseGet(() -> fit.mixes(old, format));
        boolean usable = old.compareTo(format) >= 0
                || recipe.downgradeAllowed(old, format)
                || (old.sameSeries(format, recipe.versioning().seriesParts())
                        && recipe.versioning()
                                .path()
                                .migrations()
                                .flatMap(MigrationChain::withinSeries)
                                .isPresent())
                || (soft
                        && (fit.sharesData()
                                || (recipe.phases().containsKey(Phase.JOIN)
                                        && !fit.migrates()
                                        && s.contradiction().isEmpty())
                                || (recipe.downgrade().whileMixed() && oldest.compareTo(format) < 0)));
        return usable ? s.at(format) : s.at(format).withFloor(format);
    }

    /** Gives the stores that no rollout has recorded the format of their nodes' releases, so that there is a state to correct. */
    private void complete() {
        for (String node : members) {
            seen(node).ifPresent(release -> installed.putIfAbsent(node, release));
            Optional.ofNullable(installed.get(node))
                    .ifPresent(release -> nodes.putIfAbsent(node, DataState.of(release)));
        }
        shared = shared.or(
                () -> installed.values().stream().min(Comparator.naturalOrder()).map(DataState::of));
    }

    private Stream<DataState> states(List<String> users) {
        return Stream.concat(
                shared.stream().filter(s -> fit.sharesData()),
                users.stream().flatMap(node -> Stream.ofNullable(nodes.get(node))));
    }

    private void updateStores(List<String> users, UnaryOperator<DataState> change) {
        users.forEach(node -> update(node, change));
        updateShared(change);
    }

    private void update(String node, UnaryOperator<DataState> change) {
        nodes.computeIfPresent(node, (name, s) -> change.apply(s));
    }

    private void updateShared(UnaryOperator<DataState> change) {
        if (fit.sharesData()) {
            shared = shared.map(change);
        }
    }

    private Optional<Version> running(String node) {
        return Optional.ofNullable(view.get(node)).flatMap(NodeObservation::version);
    }

    private Optional<Survey> survey(String node) {
        return Optional.ofNullable(view.get(node)).flatMap(NodeObservation::survey);
    }

    private Optional<Version> seen(String node) {
        return running(node).or(() -> survey(node).flatMap(Survey::installed));
    }

    private Optional<Version> release(String node) {
        return seen(node).or(() -> Optional.ofNullable(installed.get(node)));
    }

    private Optional<Version> answer(String node) {
        return survey(node).flatMap(Survey::dataVersion);
    }
}
