package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.history.MissedHazards;
import dev.rota.coordinator.ledger.ClusterQueue;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.LoadedModules;
import dev.rota.coordinator.notes.text.Block;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.rollout.state.FirstChange;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.calendar.AdmissionScheduler;
import dev.rota.coordinator.runtime.loop.AdmissionGuard;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PlanRequirement.Kind;
import dev.rota.coordinator.runtime.planning.PlanRequirement.State;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Enforces a plan's requirements until its rollout has changed a node. {@link #check} alone decides whether that change may begin;
 * {@link #admission} only reports early. After that, {@link NodeRechecks} keeps checking the nodes. {@link #of} is thread-safe, and the rest belongs to the event loop.
 */
public final class AdmissionCheck implements AdmissionGuard, AdmissionScheduler.Restriction {
    /** How often the requirements of a rollout that waits for a closed calendar are evaluated if the journal does not change. */
    private static final Duration EVERY = Duration.ofSeconds(10);

    private final Map<String, Report> reports = new HashMap<>();
    private final StateReader state;
    private final ClusterConfig config;
    private final PlanRequirements requirements;
    private final PlanSurveys surveys;
    private final NodeRechecks rechecks;
    private final Function<Plan, CalendarAdmission> calendar;

    public AdmissionCheck(
            StateReader state,
            ClusterConfig config,
            PlanRequirements requirements,
            PlanSurveys surveys,
            NodeRechecks rechecks,
            Function<Plan, CalendarAdmission> calendar) {
        this.state = state;
        this.config = config;
        this.requirements = requirements;
        this.surveys = surveys;
        this.rechecks = rechecks;
        this.calendar = calendar;
    }

    private record Report(CoordinatorState of, Instant at, Optional<CalendarAdmission> unmet) {}

    /** The requirements of a plan as operators see them; none once its rollout has changed a node or ended. */
    public List<PlanRequirement> of(Plan plan) {
        Optional<RolloutState> rollout = state.get().rollouts().values().stream()
                .filter(r -> r.plan().id().equals(plan.id()))
                .findFirst();
        return rollout.isPresent() && !FirstChange.ahead(rollout.get())
                ? List.of()
                : requirements.of(plan, rollout, rollout.flatMap(surveys::latest), calendar.apply(plan));
    }

    /** The requirements that would keep a plan from starting, given this survey. Thread-safe. */
    public List<PlanRequirement> obstacles(Plan plan, ClusterObserver.Report seen) {
        return requirements
                .of(plan, Optional.empty(), Optional.of(new PlanSurvey(seen, new TreeMap<>())), calendar.apply(plan))
                .stream()
                .filter(r -> r.state() != State.MET
                        && (r.kind() == Kind.CALENDAR || !plan.operation().onlyCompensates()))
                .toList();
    }

    /** Refuses to apply a plan whose requirements do not hold. */
    void require(Plan plan, Optional<PlanSurvey> survey) throws Refusal {
        if (plan.operation().onlyCompensates()) {
            return;
        }
        for (PlanRequirement r : requirements.of(plan, Optional.empty(), survey, CalendarAdmission.FREE)) {
            if (r.refusesApply()) {
                throw Refusal.of(new PlanResult.Refused(refusalCode(r), r.sentence()));
            }
        }
        survey.ifPresent(s -> surveys.applied(plan, s));
    }

    /** See {@link NodeRechecks#baseline}. */
    List<BaselineProblem> baseline(Plan plan, PlanSurvey survey) {
        return rechecks.baseline(plan, survey.report().nodes());
    }

    /** The code with which {@code rota apply} is refused. Released clients know a silent agent as a cause of a stale plan. */
    public static String refusalCode(PlanRequirement r) {
        return r.state() == State.NOT_CHECKED ? RefusalCode.STALE_PLAN.name() : r.code();
    }

    @Override
    public Optional<Block> check(RolloutState before, RolloutState after) {
        rechecks.transition(before, after, () -> surveys.current(before).filter(any -> FirstChange.ahead(before)));
        Optional<CalendarAdmission> hazard = outdatedHalfway(state.get(), before);
        if (hazard.isPresent() && FirstChange.begins(before, after)) {
            return Optional.of(new Block(hazard.get(), false));
        }
        boolean decisive = FirstChange.begins(before, after)
                || (before.status() instanceof RolloutStatus.WaitingForCalendar
                        && after.status() instanceof RolloutStatus.Running);
        if (!(decisive || FirstChange.approaches(before, after))
                || !after.rollbacks().isEmpty()
                || !FirstChange.ahead(before)) {
            return Optional.empty();
        }
        Optional<PlanSurvey> survey = surveys.current(before);
        boolean calendarJustRead = !before.admission().equals(after.admission());
        CalendarAdmission now = calendarJustRead ? CalendarAdmission.FREE : calendar.apply(after.plan());
        // The state after the transition knows of a skipped node and an adopted recipe.
        List<PlanRequirement> list = requirements.of(after.plan(), Optional.of(after), survey, now);
        Optional<CalendarAdmission> unmet = unmet(list, r -> decisive || r.kind() != Kind.NODES)
                .or(() -> Optional.of(now).filter(c -> !c.code().isEmpty()));
        if (unmet.isPresent() || !decisive) {
            return unmet.map(admission -> new Block(admission, false));
        }
        Optional<String> unchecked = list.stream()
                .filter(r -> r.state() == State.NOT_CHECKED)
                .map(PlanRequirement::sentence)
                .findFirst();
        if (unchecked.isEmpty() && survey.isPresent()) {
            return Optional.empty();
        }
        boolean asked = surveys.request(before);
        return Optional.of(new Block(
                CalendarAdmission.closed(
                        CalendarAdmission.NOT_CHECKED,
                        unchecked.orElse("the nodes are being surveyed before the first change"),
                        Optional.empty()),
                asked && survey.isEmpty()));
    }

    @Override
    public CalendarAdmission admission(CoordinatorState tip, RolloutState r, CalendarAdmission calendar, Instant now) {
        Optional<String> busy = r.status().waitsSince().flatMap(any -> ClusterQueue.busy(tip, r));
        if (busy.isPresent() && calendar.code().isEmpty()) {
            return CalendarAdmission.closed(CalendarAdmission.BUSY, busy.get(), Optional.empty());
        }
        Optional<String> leftOver = ClusterQueue.leftOver(tip, r);
        if (leftOver.isPresent()) {
            return CalendarAdmission.closed(CalendarAdmission.STALE_PLAN, leftOver.get(), Optional.empty());
        }
        reports.keySet()
                .removeIf(id -> tip.rollout(id).filter(FirstChange::ahead).isEmpty());
        if (!FirstChange.ahead(r)) {
            surveys.forget(r);
            return outdatedHalfway(tip, r).orElse(calendar);
        }
        if (r.status() instanceof RolloutStatus.Running && surveys.current(r).isEmpty()) {
            // Asking during the preparation spares the rollout a wait at its end.
            surveys.request(r);
        }
        boolean waits = r.status() instanceof RolloutStatus.WaitingForCalendar
                || r.admission().code().equals(CalendarAdmission.STALE_PLAN)
                || r.admission().code().equals(CalendarAdmission.BUSY);
        if (!waits || calendar.code().equals(CalendarAdmission.ALL_HELD)) {
            return calendar;
        }
        Report last = reports.get(r.id());
        if (last == null
                || calendar.open(now)
                || !last.of().equals(state.get())
                || Duration.between(last.at(), now).abs().compareTo(EVERY) >= 0) {
            var list = requirements.of(r.plan(), Optional.of(r), Optional.empty(), calendar);
            last = new Report(state.get(), now, unmet(list, any -> true));
            reports.put(r.id(), last);
        }
        return last.unmet().orElse(calendar);
    }

    private Optional<CalendarAdmission> outdatedHalfway(CoordinatorState s, RolloutState r) {
        return hazardOfLaterHop(r).or(() -> fixLoadedMeanwhile(s, r));
    }

    /**
     * Safety rule 7, for a hazard that has become known during an earlier hop. A hop that has changed a node continues, because waiting
     * would only keep the old nodes beside the new one for longer.
     */
    private Optional<CalendarAdmission> hazardOfLaterHop(RolloutState r) {
        boolean betweenHops = r.batch() > 0
                && r.hop().firstBatch() > 0
                && r.nodes().keySet().stream().noneMatch(r::changed);
        if (!betweenHops) {
            return Optional.empty();
        }
        return new MissedHazards(config.recipes().find(r.plan().product()), state.get())
                .of(r.plan(), r.hop())
                .map(why -> CalendarAdmission.closed(
                        CalendarAdmission.STALE_PLAN,
                        "the hop to " + r.hop().to() + " was planned soft, but " + why
                                + "; end this rollout and plan again: 'rota rollouts abort " + r.id() + "'",
                        Optional.empty()));
    }

    /** A rollout that has let a reload pass between its turns must not drop that fix, which its plan does not name. */
    private Optional<CalendarAdmission> fixLoadedMeanwhile(CoordinatorState s, RolloutState r) {
        boolean betweenTurns =
                r.rollbacks().isEmpty() && r.facts().outOfService().isEmpty() && !r.untouched();
        if (!betweenTurns || r.plan().operation().keepsReleaseAndData()) {
            return Optional.empty();
        }
        return s.rollouts().values().stream()
                .filter(other -> other.plan().reload().isPresent() && r.overtakenBy(other.id()))
                .filter(reload -> LoadedModules.of(s, r.plan().cluster()).nodes(reload.id()).stream()
                        .anyMatch(node -> installsLater(r, node)))
                .findFirst()
                .filter(any -> config.recipes()
                        .find(r.plan().product())
                        .flatMap(recipe -> recipe.installation().hotFixes())
                        .isPresent())
                .map(reload -> CalendarAdmission.closed(
                        CalendarAdmission.STALE_PLAN,
                        "it would drop the hot fix of " + reload.id()
                                + ", which was loaded after planning; end this rollout and plan again: 'rota rollouts abort "
                                + r.id() + "'",
                        Optional.empty()));
    }

    private static boolean installsLater(RolloutState r, String node) {
        return r.plan().batches().stream()
                .skip(r.batch())
                .flatMap(batch -> batch.lane(node).stream())
                .anyMatch(lane -> lane.has(Phase.INSTALL));
    }

    /** Released engines and clients know one code for a wait that is not the calendar's. The list has the specific one. */
    private Optional<CalendarAdmission> unmet(List<PlanRequirement> list, Predicate<PlanRequirement> counts) {
        return list.stream()
                .filter(r -> r.state() == State.UNMET && r.kind() != Kind.CALENDAR && counts.test(r))
                .findFirst()
                .map(r -> CalendarAdmission.closed(
                        endsByItself(r) ? CalendarAdmission.BUSY : CalendarAdmission.STALE_PLAN,
                        r.sentence(),
                        Optional.empty()));
    }

    /** A rollout of another cluster on the same hosts needs no operator, so a client should keep following. */
    private boolean endsByItself(PlanRequirement unmet) {
        return unmet.kind() == Kind.HOSTS && RefusalCode.CLUSTER_BUSY.matches(unmet.code());
    }
}
