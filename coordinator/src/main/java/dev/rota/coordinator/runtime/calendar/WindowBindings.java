package dev.rota.coordinator.runtime.calendar;

import com.google.common.collect.Maps;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.yaml.Units;
import dev.rota.coordinator.calendar.Openings;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.history.MeasuredDurations;
import dev.rota.coordinator.plan.layout.PhaseAllowance;
import dev.rota.coordinator.plan.layout.PlanSegment;
import dev.rota.coordinator.plan.rehearsal.RehearsedDurations;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Validates a plan's maintenance window before the plan is saved or applied. */
public final class WindowBindings {

    private final StateReader state;
    private final ClusterRecipes revisions;

    public WindowBindings(StateReader state, ClusterRecipes revisions) {
        this.state = state;
        this.revisions = revisions;
    }

    /** Checks that the named window exists. Its scope is checked once there is a plan. The refusal names only the windows of these clusters. */
    public static void known(Calendar calendar, Optional<WindowBinding> binding, Collection<String> clusters)
            throws Refusal {
        if (binding.isEmpty()) {
            return;
        }
        String name = binding.get().window();
        if (name.isEmpty() && calendar.windows().isEmpty()) {
            throw new Refusal(
                    Kind.NOT_FOUND, RefusalCode.NO_WINDOW, "no window exists; create one with 'rota windows add'");
        }
        if (!name.isEmpty() && !calendar.windows().containsKey(name)) {
            throw CalendarChanges.noWindow(
                    name,
                    calendar.withWindows(new TreeMap<>(Maps.filterValues(
                            calendar.windows(), w -> !w.scope().excludes(clusters)))));
        }
    }

    /** Checks that the plan's window exists, covers the plan and can open. */
    public static void usable(Calendar calendar, Plan plan) throws Refusal {
        Optional<WindowBinding> binding = plan.options().binding();
        known(calendar, binding, List.of(plan.cluster()));
        if (binding.isEmpty()) {
            return;
        }
        Window named = calendar.windows().get(binding.get().window());
        if (named == null) {
            if (calendar.windows().values().stream().noneMatch(w -> w.scope().covers(plan))) {
                throw new Refusal(
                        Kind.REFUSED,
                        RefusalCode.NO_WINDOW,
                        "no window applies to " + what(plan) + "; 'rota windows' shows the scope of each");
            }
            return;
        }
        if (!named.scope().covers(plan)) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.WINDOW_SCOPE,
                    "window " + named.name() + " does not apply to " + what(plan) + ": it is limited to "
                            + others(named.scope(), plan));
        }
        Optional<String> problem = Openings.problem(named);
        if (problem.isPresent()) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.WINDOW_BROKEN,
                    "window " + named.name() + " never opens: " + problem.get());
        }
    }

    private static String what(Plan plan) {
        return "this plan (" + plan.operation().label() + " of " + plan.cluster() + ", "
                + plan.mode().label() + ")";
    }

    private static String others(Scope scope, Plan plan) {
        if (!scope.clusters().isEmpty() && !scope.clusters().contains(plan.cluster())) {
            return "other clusters";
        }
        return !scope.operations().isEmpty()
                        && !scope.operations().contains(plan.operation().label())
                ? list("operation", scope.operations())
                : list(
                        "mode",
                        scope.modes().stream().map(m -> m.label()).sorted().toList());
    }

    private static String list(String noun, Collection<String> names) {
        return "the " + noun + (names.size() == 1 ? " " : "s ") + String.join(", ", names);
    }

    /** Adds the time allowance of each phase to a window-bound plan. */
    public Plan bound(Plan plan, Inventory.Cluster cluster) throws Refusal {
        Optional<WindowBinding> asked = plan.options().binding();
        if (asked.isEmpty()) {
            return plan;
        }
        usable(state.get().calendar(), plan);
        var longest = MeasuredDurations.longest(state.get(), cluster, MeasuredDurations.What.of(plan));
        var atMost = RehearsedDurations.allowances(
                state.get().registry().rehearsals(),
                plan,
                PhaseAllowance.of(plan, revisions.product(cluster), longest),
                longest.phases());
        return plan.with(plan.options()
                .with(new WindowBinding(asked.get().window(), asked.get().atClose(), atMost)));
    }

    /** Refuses a plan that would have to wait, and reports when it would start. Work allowed before a window opens is not a start. */
    public static void atOnce(Plan plan, CalendarAdmission admission, Instant now) throws Refusal {
        Duration ahead = Duration.ZERO;
        for (PlanSegment s : PlanSegment.of(plan)) {
            if (s.touches()) {
                Optional<String> why = waits(admission, s.room(), now, now.plus(ahead));
                if (why.isPresent()) {
                    throw new Refusal(
                            Kind.REFUSED,
                            RefusalCode.OUTSIDE_WINDOW,
                            "the rollout would have to wait: " + why.get()
                                    + admission
                                            .next()
                                            .map(t -> "; the next opening starts at " + t)
                                            .orElse(""));
                }
                return;
            }
            ahead = ahead.plus(s.forward());
        }
    }

    private static Optional<String> waits(CalendarAdmission admission, Duration needs, Instant now, Instant begins) {
        if (!admission.open(now)) {
            return Optional.of(admission.sentence().isEmpty() ? "no window is open" : admission.sentence());
        }
        return admission
                .until()
                .filter(end -> begins.plus(needs).isAfter(end))
                .map(end -> "the first turn and its rollback need " + Units.format(needs)
                        + ", and nothing may start after " + end);
    }
}
