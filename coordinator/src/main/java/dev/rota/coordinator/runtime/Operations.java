package dev.rota.coordinator.runtime;

import dev.rota.contract.Version;
import dev.rota.coordinator.codec.PlanCodec;
import dev.rota.coordinator.codec.ReloadCodec;
import dev.rota.coordinator.codec.StepCodec;
import dev.rota.coordinator.domain.Admission;
import dev.rota.coordinator.domain.Inventory;
import dev.rota.coordinator.domain.Known;
import dev.rota.coordinator.domain.NodeObservation;
import dev.rota.coordinator.domain.Plan;
import dev.rota.coordinator.domain.Release;
import dev.rota.coordinator.domain.Reload;
import dev.rota.coordinator.notes.text.Note;
import dev.rota.coordinator.plan.Basis;
import dev.rota.coordinator.plan.Outlook;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.port.ArtifactStore.StoredArtifact;
import dev.rota.coordinator.port.CheckAnswer;
import dev.rota.coordinator.port.ClusterChecks;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.rollout.CoordinatorState;
import dev.rota.coordinator.rollout.Entry;
import dev.rota.coordinator.rollout.Event;
import dev.rota.coordinator.rollout.FailedVersions;
import dev.rota.coordinator.rollout.Measured;
import dev.rota.coordinator.rollout.RolloutState;
import dev.rota.coordinator.runtime.Refusal.Kind;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** What operators may ask for. Requests with an id that was granted before are answered as before. May be used by any thread. */
public final class Operations {
    private final Coordinator coordinator;
    private final LoopTasks tasks;
    private final Hindrances hindrances;
    private final Bindings bindings;
    private final Forecasts forecasts;
    private final Function<String, List<Note>> notes;
    private final Executor planning;

    /**
     * Creates them on a coordinator.
     *
     * @param notes the release notes of a product
     * @param planning makes the plans: reading many notes takes longer than the loop may be kept waiting
     */
    public Operations(Coordinator coordinator, Function<String, List<Note>> notes, Executor planning) {
        this.coordinator = coordinator;
        this.tasks = new LoopTasks(coordinator);
        this.hindrances = new Hindrances(coordinator);
        this.bindings = new Bindings(coordinator);
        this.forecasts = new Forecasts(coordinator);
        this.notes = notes;
        this.planning = planning;
    }

    /** Makes a plan from fresh observations; a dry run is neither kept nor hindered by a rollout under way. */
    public CompletableFuture<Plan> plan(String requestId, PlanRequest request, String by) {
        return plan(requestId, request, by, sha256 -> Optional.empty());
    }

    /** Makes a plan of some kind. */
    CompletableFuture<Plan> plan(String requestId, PlanRequest request, String by, Function<String, Optional<StoredArtifact>> artifacts) {
        return onLoop(answer -> {
            Optional<Plan> before = Optional.ofNullable(state().requests().get(requestId))
                    .map(id -> state().plans().get(id));
            if (before.isPresent()) {
                answer.complete(before.get());
                return;
            }
            Inventory.Cluster cluster = cluster(request.cluster());
            Bindings.known(state().calendar(), request.options().binding());
            if (!request.dryRun()) {
                hindrances.notBusy(cluster.name());
            }
            var unused = new Planning(coordinator.inquiries(), coordinator.revisions().system(cluster.nodeNames()), artifacts).prepare(state(), cluster, coordinator.recipe(cluster), request.operation())
                    .whenComplete((kind, failure) -> {
                        if (failure != null) {
                            answer.completeExceptionally(failure);
                        } else {
                            coordinator.post(() -> plan(requestId, request, by, cluster, kind, answer));
                        }
                    });
        });
    }

    private void plan(String requestId, PlanRequest request, String by, Inventory.Cluster cluster, Planning.Prepared kind, CompletableFuture<Plan> answer) {
        attempt(answer, prepared -> {
            look(cluster, answer, (view, probeSays) -> {
                var recipe = coordinator.recipe(cluster);
                hindrances.recipesMatch(cluster, recipe.digest());
                Collection<Release> releases = state().releasesOf(cluster.recipe());
                String notesDigest = Basis.notes(state().notes(cluster.recipe()));
                var measured = Measured.phases(state(), cluster, kind.measured());
                var failed = FailedVersions.of(state(), cluster.name(), cluster.recipe());
                Instant now = coordinator.clock().now();
                ClusterChecks checks = coordinator.outside(cluster.name());
                Outlook outlook = new Outlook(checks.probePlan(), checks.blockerPlans(), probeSays);
                var planner = kind.planner(state());
                planning.execute(() -> {
                    try {
                        PlanResult result = planner.plan(
                                new PlanInputs(
                                        cluster,
                                        recipe,
                                        releases,
                                        kind.readsNotes() ? notes.apply(cluster.recipe()) : List.of(),
                                        notesDigest,
                                        view,
                                        measured,
                                        failed,
                                        now,
                                        by,
                                        outlook),
                                request);
                        coordinator.post(
                                () -> attempt(answer, last -> planned(requestId, request, result, view, last)));
                    } catch (RuntimeException e) {
                        answer.completeExceptionally(e);
                    }
                });
            });
        });
    }

    /** What a cluster looks like now. */
    private interface Seen {
        void by(SortedMap<String, NodeObservation> view, Optional<String> probeSays) throws Refusal, JournalException;
    }

    /** Looks at a cluster, from inside and from outside. */
    private void look(Inventory.Cluster cluster, CompletableFuture<?> answer, Seen seen) {
        coordinator.probe(cluster.name(), found -> {
            Optional<String> probeSays = found.filter(a -> !a.ok()).map(CheckAnswer::said);
            coordinator.looks().survey(cluster.nodeNames(), view -> attempt(answer, done -> seen.by(view, probeSays)));
        });
    }

    private void planned(
            String requestId,
            PlanRequest request,
            PlanResult result,
            Map<String, NodeObservation> view,
            CompletableFuture<Plan> answer)
            throws Refusal, JournalException {
        if (result instanceof PlanResult.Refused no) {
            throw Refusal.of(no);
        }
        Inventory.Cluster cluster = cluster(request.cluster());
        Plan plan = PlanCodec.address(bindings.bound(((PlanResult.Planned) result).plan(), cluster));
        hindrances.noDrift(cluster, view);
        if (!request.dryRun()) {
            forecasts.fits(plan);
            hindrances.notBusy(plan.cluster());
            hindrances.nothingLeftOver(plan);
            commit(new Entry.PlanMade(requestId, plan));
            coordinator.announce(plan);
        }
        answer.complete(plan);
    }

    /** Carries a plan out, if nothing it was made from has changed; it waits for the calendar where it must. */
    public CompletableFuture<RolloutState> apply(String requestId, String planRef, String by) {
        return apply(requestId, planRef, by, true);
    }

    /** The same; refused where it would wait for the calendar, unless it {@code mayWait}. */
    public CompletableFuture<RolloutState> apply(String requestId, String planRef, String by, boolean mayWait) {
        return onLoop(answer -> {
            Optional<RolloutState> before = repeated(requestId);
            if (before.isPresent()) {
                answer.complete(before.get());
                return;
            }
            Plan plan = plan(planRef);
            hindrances.notApplied(plan);
            Inventory.Cluster cluster = cluster(plan.cluster());
            look(
                    cluster,
                    answer,
                    (view, probeSays) -> modules(plan, answer, modules -> {
                        hindrances.none(plan, view, modules);
                        Instant now = coordinator.clock().now();
                        Admission admission = bindings.admission(plan);
                        if (!mayWait) {
                            Bindings.atOnce(plan, admission, now);
                        }
                        String id = nextId(plan.cluster());
                        List<Known> known = Known.of(cluster.nodeNames(), view, probeSays);
                        commit(new Entry.RolloutStarted(requestId, id, plan.id(), by, now, known, admission));
                        answer.complete(rollout(id));
                    }));
        });
    }

    /** What the agents say now about the modules a plan has loaded again. */
    private interface Compared {
        void by(SortedMap<String, String> basis) throws Refusal, JournalException;
    }

    private void modules(Plan plan, CompletableFuture<?> answer, Compared compared) throws Refusal, JournalException {
        if (plan.reload().isEmpty()) {
            compared.by(new TreeMap<>());
            return;
        }
        Reload reload = plan.reload().get();
        var unused = coordinator
                .inquiries()
                .modules(
                        reload.changes().keySet(),
                        reload.names(),
                        reload.artifact().map(StepCodec::artifact))
                .thenAccept(lists -> coordinator.post(() ->
                        attempt(answer, done -> compared.by(Basis.modules(reload, ReloadCodec.fromWire(lists))))));
    }

    /** Pauses, resumes, aborts or retries. */
    public CompletableFuture<RolloutState> control(
            String requestId, String rolloutRef, Event.Control control, String by) {
        return change(requestId, rolloutRef, now -> new Event.Controlled(control, by, now));
    }

    /** Confirms manual steps; none: all the rollout waits for. */
    public CompletableFuture<RolloutState> confirm(String requestId, String rolloutRef, List<String> steps, String by) {
        return change(requestId, rolloutRef, now -> new Event.Confirmed(steps, by, now));
    }

    private CompletableFuture<RolloutState> change(
            String requestId, String rolloutRef, Function<Instant, Event> event) {
        return onLoop(answer -> {
            Optional<RolloutState> before = repeated(requestId);
            if (before.isPresent()) {
                answer.complete(before.get());
                return;
            }
            coordinator.flush(rollout(rolloutRef).id());
            coordinator.awaitQuiet();
            RolloutState s = rollout(rolloutRef);
            Event next = event.apply(coordinator.clock().now());
            commit(new Entry.RolloutChanged(requestId, s.id(), s.revision(), next));
            answer.complete(rollout(s.id()));
        });
    }

    /** The rollout of that id, that beginning of an id, or of that cluster (the active or else the newest). */
    public RolloutState rollout(String ref) throws Refusal {
        return RolloutLookup.find(state(), ref);
    }

    /** The plan of that id or unambiguous beginning of at least 6 characters. */
    public Plan plan(String ref) throws Refusal {
        SortedMap<String, Plan> plans = new TreeMap<>(state().plans());
        plans.keySet().removeIf(id -> !id.startsWith(ref));
        if (ref.length() < 6 || plans.size() != 1) {
            String why = ref.length() < 6
                    ? "'" + ref + "' is too short for a plan; give at least 6 characters"
                    : plans.isEmpty()
                            ? "there is no plan '" + ref + "'"
                            : "'" + ref + "' is the beginning of several plans";
            throw new Refusal(Kind.NOT_FOUND, "NO_PLAN", why);
        }
        return Objects.requireNonNull(plans.get(plans.firstKey()));
    }

    /** The cluster of that name. */
    public Inventory.Cluster cluster(String name) throws Refusal {
        return coordinator
                .inventory()
                .cluster(name)
                .orElseThrow(() -> new Refusal(
                        Kind.NOT_FOUND,
                        "NO_CLUSTER",
                        "there is no cluster '" + name + "'; known are: "
                                + String.join(
                                        ", ",
                                        coordinator.inventory().clusters().stream()
                                                .map(Inventory.Cluster::name)
                                                .toList())));
    }

    /** The release of a product. */
    public Release release(String product, Version version) throws Refusal {
        return Catalogue.release(state(), product, version);
    }

    private Optional<RolloutState> repeated(String requestId) {
        return Optional.ofNullable(state().requests().get(requestId))
                .map(id -> state().rollouts().get(id));
    }

    String nextId(String cluster) {
        int n = state().rollouts().size() + 1;
        while (state().rollouts().containsKey(cluster + "-" + n)) {
            n++;
        }
        return cluster + "-" + n;
    }

    private CoordinatorState state() {
        return coordinator.state();
    }

    private void commit(Entry entry) throws Refusal, JournalException {
        tasks.commit(entry);
    }

    private <T> CompletableFuture<T> onLoop(LoopTasks.Task<T> task) {
        return tasks.onLoop(task);
    }

    private <T> void attempt(CompletableFuture<T> answer, LoopTasks.Task<T> task) {
        tasks.attempt(answer, task);
    }
}
