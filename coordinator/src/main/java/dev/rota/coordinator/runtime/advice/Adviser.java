package dev.rota.coordinator.runtime.advice;

import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.advice.check.RemedyCheck;
import dev.rota.coordinator.runtime.advice.check.SuspectEdits;
import dev.rota.coordinator.runtime.advice.model.Downtime;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.RemedyRanking;
import dev.rota.coordinator.runtime.advice.model.RemedyType;
import dev.rota.coordinator.runtime.advice.model.Rollbacks;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.coordinator.runtime.advice.source.ControlRemedies;
import dev.rota.coordinator.runtime.advice.source.FinishSearch;
import dev.rota.coordinator.runtime.advice.source.ManualRemedies;
import dev.rota.coordinator.runtime.advice.source.RejoinRemedies;
import dev.rota.coordinator.runtime.advice.source.ReloadRemedies;
import dev.rota.coordinator.runtime.advice.source.RepairRemedies;
import dev.rota.coordinator.runtime.advice.source.RollbackSearch;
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
        ReloadRemedies reloads = new ReloadRemedies(s, check.plans());
        return reloads.ofIncompleteReload()
                .thenCombine(reloads.undoLastChange(), (ofIncomplete, undo) -> advise(s, ofIncomplete, undo));
    }

    private Advice advise(Situation s, List<Remedy> reloads, Optional<Remedy> undo) {
        List<Remedy> checked = new ArrayList<>(check.accepted(s, drafts(s)));
        checked.addAll(reloads);
        // A change that passed its gates can still be the cause of smoke tests that fail now.
        undo.filter(any -> reloads.isEmpty() && !s.failingSmokeTests().isEmpty())
                .ifPresent(checked::add);
        List<Remedy> useful = RemedyFilter.withoutRedundant(s, checked);
        // 'rota rollback' needs these also if nothing is wrong.
        Rollbacks rollbacks = RollbackSearch.find(s, check.plans(), useful);

        List<String> problems = ProblemSummary.of(s);
        List<Remedy> offered = problems.isEmpty() ? List.of() : offered(s, useful, rollbacks.ways());
        List<Remedy> ranked = offered.stream()
                .sorted(RemedyRanking.of(s))
                .map(remedy -> annotated(s, remedy))
                .toList();
        List<Remedy> ways =
                rollbacks.ways().stream().map(remedy -> annotated(s, remedy)).toList();
        Optional<Advice.LaterChange> later = s.lastChangeWithinRelease()
                .map(r -> new Advice.LaterChange(
                        r.id(),
                        undo.or(() -> ranked.stream()
                                .filter(Adviser::undoesActiveChange)
                                .findFirst())));
        return new Advice(
                s.name(),
                s.active().map(RolloutState::id),
                problems,
                ProblemSummary.warnings(s),
                Impact.of(s),
                ranked,
                Shortlist.of(s, ranked),
                new Rollbacks(rollbacks.upgrade(), rollbacks.complete(), ways, rollbacks.obstacles()),
                later);
    }

    private static boolean undoesActiveChange(Remedy remedy) {
        return remedy.type() == RemedyType.ROLLBACK_ALL
                || remedy.type() == RemedyType.ROLLBACK
                || remedy.type() == RemedyType.LAST_GOOD;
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

    /** Adds the remedies that depend on the checked ones. The order of the list decides between remedies of equal rank. */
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
        List<Remedy> finish = needsNewPlan
                ? new FinishSearch(s, check.plans()).find().stream().toList()
                : List.of();
        List<Remedy> back = RemedyFilter.offeredRollbacks(s, rollbacks, offered);
        // Between equals, keep the direction that the operator has taken.
        boolean turnedBack = s.unsuccessful().stream()
                .anyMatch(r -> r.plan().returnsToOlder() || !r.rollbacks().isEmpty());
        offered.addAll(turnedBack ? back : finish);
        offered.addAll(turnedBack ? finish : back);
        new ManualRemedies(s).find().forEach(manual -> offered.add(RemedyFilter.behindRejoin(s, manual, checked)));

        // Among last resorts, the abort is the one that does no further harm.
        boolean onlyLastResorts = offered.stream().allMatch(remedy -> remedy.lastResort() || remedy.unrelated());
        ControlRemedies.abort(s, offered)
                .ifPresent(abort -> offered.add(onlyLastResorts && abort.lastResort() ? 0 : offered.size(), abort));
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
