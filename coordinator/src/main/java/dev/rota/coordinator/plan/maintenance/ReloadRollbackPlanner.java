package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.inventory.ObservedModule;
import dev.rota.coordinator.domain.inventory.ObservedModules;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.domain.plan.RollbackNote;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.rollback.RollbackPlanner;
import dev.rota.coordinator.plan.rollback.RolloutSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Plans the rollback of a finished reload: affected nodes restore and load their saved module files. Returns a plan or
 * an actionable refusal.
 */
public final class ReloadRollbackPlanner {
    private final PlanInputs in;
    private final Past past;
    private final Reload done;
    private final List<String> strange = new ArrayList<>();

    private ReloadRollbackPlanner(PlanInputs in, Past past, Reload done) {
        this.in = in;
        this.past = past;
        this.done = done;
    }

    /**
     * The reload to roll back.
     *
     * @param changed the nodes it has changed, or may have
     * @param seen the agents' current reports, by node; a node without an answer is missing
     */
    public record Past(RolloutSummary rollout, SortedSet<String> changed, SortedMap<String, ObservedModules> seen) {
        public Past {
            changed = new TreeSet<>(changed);
            seen = new TreeMap<>(seen);
        }
    }

    public static PlanResult plan(PlanInputs in, PlanRequest request, Past past) {
        if (in.recipe().modules().isEmpty()) {
            return ReloadPlanner.noModules(in.cluster());
        }
        ReloadPlanBuilder loading =
                new ReloadPlanBuilder(in, request, in.recipe().modules().get(), past.seen(), true);
        Reload done = past.rollout().plan().reload().orElseThrow();
        ReloadRollbackPlanner planner = new ReloadRollbackPlanner(in, past, done);
        Optional<Refused> refused = refusedByHistory(past.rollout()).or(loading::refused);
        return refused.isPresent() ? refused.get() : planner.plan(loading);
    }

    /** Why Rota cannot roll back a reload; empty if it can. */
    public static Optional<String> obstacle(Plan plan) {
        if (plan.rollbackOf().isPresent()) {
            return Optional.of("it is itself the rollback of a reload");
        }
        List<RollbackNote> notes = plan.hops().get(0).undo();
        if (notes.isEmpty() || !notes.get(0).possible()) {
            return Optional.of(
                    notes.isEmpty()
                            ? "its plan names no way back"
                            : notes.get(0).sentence());
        }
        // Plans of earlier releases do not say this themselves.
        return usedInstalledFiles(plan)
                ? Optional.of("the previous files were not kept, because they were replaced before the rollout started")
                : Optional.empty();
    }

    /** Whether the reload took files that were on the nodes already, although its recipe could have fetched them. */
    public static boolean usedInstalledFiles(Plan plan) {
        boolean fetches = plan.batches().stream().flatMap(Plan.Batch::steps).anyMatch(s -> s.phase() == Phase.STAGE);
        return fetches && plan.reload().flatMap(Reload::artifact).isEmpty();
    }

    /** The refusals that do not depend on what the nodes run now. */
    public static Optional<Refused> refusedByHistory(RolloutSummary rollout) {
        return RollbackPlanner.notEnded(rollout)
                .or(() -> obstacle(rollout.plan()).map(why -> noWay(rollout, why)))
                .or(() -> RollbackPlanner.tooOld(rollout));
    }

    private static Refused noWay(RolloutSummary rollout, String why) {
        return new Refused(
                RefusalCode.NO_WAY_BACK,
                "rollout " + rollout.id() + " cannot be rolled back: " + why + ". 'rota reload "
                        + rollout.plan().cluster()
                        + " --from DIRECTORY' loads the files of a local directory on every node");
    }

    private PlanResult plan(ReloadPlanBuilder loading) {
        SortedMap<String, List<Reload.Change>> changes = new TreeMap<>();
        done.changes().forEach((node, list) -> {
            List<Reload.Change> back = list.stream()
                    .filter(c -> past.changed().contains(node) && past.seen().containsKey(node))
                    .flatMap(c -> back(node, c).stream())
                    .toList();
            if (!back.isEmpty()) {
                changes.put(node, back);
            }
        });
        String id = past.rollout().id();
        if (!strange.isEmpty()) {
            return new Refused(
                    RefusalCode.VERSIONS_CHANGED,
                    String.join("; ", strange) + ", which is neither the version that rollout " + id
                            + " loaded nor the previous one; 'rota reload "
                            + in.cluster().name() + " --from DIRECTORY' loads the same files on every node");
        }
        if (changes.isEmpty()) {
            return new Refused(
                    RefusalCode.NOTHING_TO_TAKE_BACK,
                    "no node has a module that rollout " + id + " loaded; there is nothing to roll back");
        }
        Reload reload = new Reload(changes, Optional.empty(), Optional.of(id));
        return loading.plan(new ReloadPlanBuilder.Subject(
                reload,
                List.of(new Reason(
                        Reason.Code.TAKES_BACK,
                        String.join(", ", changes.keySet()) + (changes.size() == 1 ? " reloads" : " reload")
                                + " the files kept from before rollout " + id + "; no node leaves service",
                        true)),
                List.of(),
                List.of(new RollbackNote(
                        true, "the release, the data and all other modules are unchanged", Optional.empty())),
                Optional.of(new RollbackSource(id, id + ".1", new TreeMap<>()))));
    }

    /** The change that rolls a module back; empty if the node neither runs nor has the reloaded version. */
    private Optional<Reload.Change> back(String node, Reload.Change c) {
        Optional<ObservedModule> now =
                Optional.ofNullable(past.seen().get(node)).flatMap(n -> n.module(c.name()));
        String runs = now.map(ObservedModule::loaded).orElse("");
        String file = now.map(ObservedModule::installed).orElse("");
        if (runs.equals(c.after()) || file.equals(c.after())) {
            return Optional.of(new Reload.Change(c.name(), runs, c.before()));
        }
        if (!runs.equals(c.before())) {
            strange.add(node + " runs " + c.name() + " " + runs);
        }
        return Optional.empty();
    }
}
