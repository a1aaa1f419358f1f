package dev.rota.coordinator.runtime.advice;

import com.google.common.collect.Lists;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.advice.check.RemedyCheck;
import dev.rota.coordinator.runtime.advice.check.SuspectEdits;
import dev.rota.coordinator.runtime.advice.model.Downtime;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.RemedyRanking;
import dev.rota.coordinator.runtime.advice.model.Rollbacks;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.coordinator.runtime.advice.model.Undo;
import dev.rota.coordinator.runtime.advice.source.ControlRemedies;
import dev.rota.coordinator.runtime.advice.source.FinishSearch;
import dev.rota.coordinator.runtime.advice.source.ManualRemedies;
import dev.rota.coordinator.runtime.advice.source.RejoinRemedies;
import dev.rota.coordinator.runtime.advice.source.ReloadRemedies;
import dev.rota.coordinator.runtime.advice.source.RepairRemedies;
import dev.rota.coordinator.runtime.advice.source.RollbackSearch;
import dev.rota.coordinator.runtime.advice.source.UndoRemedies;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.wire.operator.v1.RemedyStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Turns a survey into a cluster's problems and its checked remedies. It changes nothing, and must not run on the event loop.
 *
 * <ol>
 *   <li>The classes in {@code source} draft the remedies that may suit the {@link Situation}.
 *   <li>{@link RemedyCheck} tries each draft with the code that would handle its request, and records its cost.
 *   <li>{@link RemedyFilter} drops the remedies that add nothing.
 *   <li>{@link RemedyRanking} orders the rest.
 *   <li>{@link Shortlist} picks those that are shown by default.
 * </ol>
 *
 * <p>To finish or roll back an upgrade, the next request depends on the planner's last refusal. {@link FinishSearch} and {@link
 * RollbackSearch} therefore call the check themselves.
 */
public record Adviser(SituationReader situations, RemedyCheck check) {
    public CompletableFuture<Advice> advise(Inventory.Cluster cluster, ClusterObserver.Report survey) throws Refusal {
        Situation s = situations.read(cluster, survey);
        List<Remedy> accepted = check.accepted(s, drafts(s));
        return new ReloadRemedies(s, check.plans())
                .find()
                .thenCombine(
                        new UndoRemedies(s, check.plans()).find(accepted),
                        (reloads, undo) -> advise(s, accepted, reloads, undo));
    }

    private Advice advise(Situation s, List<Remedy> accepted, List<Remedy> reloads, Optional<Undo> undo) {
        List<Remedy> checked = new ArrayList<>(accepted);
        checked.addAll(reloads);
        // A change that passed its gates can still be the cause of smoke tests that fail now.
        undo.flatMap(Undo::way)
                .filter(way -> s.working().isEmpty() && !s.failingSmokeTests().isEmpty())
                .filter(way -> reloads.stream().noneMatch(other -> other.type() == way.type()))
                .ifPresent(way -> checked.add(way));
        checked.sort(RemedyRanking.preference(s));
        List<Remedy> useful = RemedyFilter.withoutRedundant(s, checked);
        // 'rota rollback' needs these also if nothing is wrong.
        Rollbacks rollbacks = RollbackSearch.find(s, check.plans(), useful);

        List<String> problems = ProblemSummary.of(s);
        List<Remedy> offered = problems.isEmpty() ? List.of() : offered(s, useful, rollbacks.ways());
        List<Remedy> ranked = offered.stream()
                .sorted(RemedyRanking.of(s))
                .map(remedy -> annotated(s, remedy))
                .toList();
        List<Remedy> ways = rollbacks.ways().stream()
                .map(remedy -> annotated(s, withLaterPatch(s, remedy)))
                .toList();
        return new Advice(
                s.name(),
                s.active().map(RolloutState::id),
                s.assessment(),
                problems,
                ProblemSummary.warnings(s),
                Impact.of(s),
                ranked,
                Shortlist.of(s, ranked),
                new Rollbacks(rollbacks.upgrade(), rollbacks.complete(), ways, rollbacks.obstacles()),
                undo);
    }

    /** An operator who rolls back after a patch may expect the old packages. */
    private static Remedy withLaterPatch(Situation s, Remedy rollback) {
        return Lists.reverse(s.rollouts()).stream()
                .takeWhile(r -> r.plan().operation().keepsReleaseAndData())
                .filter(r -> r.plan().patch().isPresent() && !r.untouched())
                .findFirst()
                .map(patch -> "the patch " + patch.id() + " came later, and its packages are not downgraded")
                .map(warning -> rollback.withWarnings(Stream.concat(rollback.warnings().stream(), Stream.of(warning))
                        .toList()))
                .orElse(rollback);
    }

    /** No new plan is drafted while a rollout is changing the nodes, or if its abort would. */
    private List<Remedy> drafts(Situation s) {
        if (!s.standsStill() || s.abortReturnsService()) {
            return ControlRemedies.drafts(s);
        }
        RepairRemedies repairs = new RepairRemedies(s, check.plans().planner().defaults(s.name()));
        return Stream.of(
                        repairs.replan().stream().toList(),
                        ControlRemedies.drafts(s),
                        repairs.drafts(),
                        new RejoinRemedies(s).drafts())
                .flatMap(List::stream)
                .toList();
    }

    /** Adds the remedies that depend on the checked ones. */
    private List<Remedy> offered(Situation s, List<Remedy> checked, List<Remedy> rollbacks) {
        List<Remedy> offered = new ArrayList<>();
        for (Remedy remedy : RemedyFilter.withoutRivalPlans(checked)) {
            Remedy judged =
                    RemedyFilter.rollsBackInsteadOfEdit(s, remedy, checked) ? remedy.withUnrelated(true) : remedy;
            offered.add(leavesReleasesMixed(s, remedy, rollbacks) ? judged.withPartial(true) : judged);
        }
        boolean needsNewPlan = s.standsStill()
                && !s.abortReturnsService()
                && RemedyFilter.continuation(checked).isEmpty();
        offered.addAll(RemedyFilter.offeredRollbacks(s, rollbacks, offered));
        if (needsNewPlan) {
            new FinishSearch(s, check.plans()).find().ifPresent(offered::add);
        }
        new ManualRemedies(s)
                .find().stream()
                        .filter(manual -> !RemedyFilter.repeatsCompletion(manual, checked))
                        .forEach(manual -> offered.add(RemedyFilter.behindRejoin(s, manual, checked)));

        ControlRemedies.abort(s, offered).ifPresent(offered::add);
        return offered;
    }

    /** A repair in the middle of an upgrade leaves it unfinished, and so does a rollback of only its last part. */
    private static boolean leavesReleasesMixed(Situation s, Remedy remedy, List<Remedy> rollbacks) {
        boolean interruptsUpgrade = remedy.plan().isPresent() && s.active().isPresent() && s.mixedReleases();
        return interruptsUpgrade
                || rollbacks.stream().anyMatch(way -> way.name().equals(remedy.name()) && way.partial());
    }

    /** Adds what the operator should know, but what must not change the rank. */
    private static Remedy annotated(Situation s, Remedy ranked) {
        Remedy remedy = SuspectEdits.mention(s, ranked);
        if (remedy.doubt().isEmpty() && remedy.failedRepeatedly()) {
            remedy = remedy.withDoubt("this has failed " + remedy.failures() + " times");
        }
        boolean onlyStoresPlan = remedy.steps().stream().anyMatch(RemedyStep::hasPrepare);
        if (onlyStoresPlan) {
            remedy = remedy.withPartial(true);
        }
        boolean mayLeaveNodesDown = remedy.partial() && !s.allInService();
        return mayLeaveNodesDown && remedy.downtime() == Downtime.NONE ? remedy.withDowntime(Downtime.UNKNOWN) : remedy;
    }
}
