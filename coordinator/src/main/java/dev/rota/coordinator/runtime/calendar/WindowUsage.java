package dev.rota.coordinator.runtime.calendar;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.StandingScript;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the plans, rollouts and script runs that would lose their window if it were removed or changed. */
final class WindowUsage {
    private static final int SHORT_ID = 12;

    private final CoordinatorState state;
    private final String name;
    private final SortedMap<String, Window> after;

    /** {@code name} is the changed window. {@code after} holds all windows after the change. */
    WindowUsage(CoordinatorState state, String name, SortedMap<String, Window> after) {
        this.state = state;
        this.name = name;
        this.after = after;
    }

    /** The usage for the removal of a single window. */
    static WindowUsage removed(CoordinatorState state, String name) {
        SortedMap<String, Window> after = new TreeMap<>(state.calendar().windows());
        after.remove(name);
        return new WindowUsage(state, name, after);
    }

    /** The usage for a single new window, which replaces any of the same name. */
    static WindowUsage added(CoordinatorState state, Window window) {
        SortedMap<String, Window> after = new TreeMap<>(state.calendar().windows());
        after.put(window.name(), window);
        return new WindowUsage(state, window.name(), after);
    }

    /** Refuses the change if an active rollout or script run needs the window. */
    void notInUse() throws Refusal {
        Optional<RolloutState> rollout = state.inOrder().stream()
                .filter(r -> !r.status().ended() && loses(r.plan()))
                .findFirst();
        if (rollout.isPresent()) {
            String id = rollout.get().id();
            throw refusal("rollout " + id + " of cluster "
                    + rollout.get().plan().cluster() + " uses window " + name + "; abort it first (rota rollouts abort "
                    + id + "), or replace the window with one that also" + " applies to it (rota windows add " + name
                    + " --replace)");
        }
        Optional<Run> run = state.runs().unfinished().stream()
                .filter(r -> loses(r.script()))
                .findFirst();
        if (run.isPresent()) {
            throw refusal("script run " + run.get().id() + " has steps left in window " + name
                    + "; abort it first, or replace the window (rota windows add " + name + " --replace)");
        }
        for (StandingScript standing : state.runs().standing().values()) {
            if (loses(standing.script())) {
                throw refusal("standing script " + standing.name() + " runs in window " + name
                        + "; remove it first (rota run remove " + standing.name()
                        + "), or replace the window (rota windows add " + name + " --replace)");
            }
        }
    }

    /** Refuses the change if a plan that can still be applied needs the window. */
    void notPlanned() throws Refusal {
        List<String> plans = state.plans().values().stream()
                .filter(p -> loses(p) && ahead(p))
                .map(p -> p.id().substring(0, SHORT_ID) + " (" + p.operation().label() + " of " + p.cluster() + ", by "
                        + p.createdBy() + ")")
                .toList();
        if (!plans.isEmpty()) {
            throw refusal((plans.size() == 1 ? "plan " : "plans ") + String.join(", ", plans)
                    + " can still be applied and would be left without a window; use --force to remove window " + name
                    + " anyway");
        }
    }

    private boolean loses(Script script) {
        return script.window().equals(name) && has(script, state.calendar().windows()) && !has(script, after);
    }

    private static boolean has(Script script, SortedMap<String, Window> windows) {
        Window window = windows.get(script.window());
        return window != null && !window.scope().excludes(script.clusters());
    }

    private boolean loses(Plan plan) {
        return has(plan, state.calendar().windows()) && !has(plan, after);
    }

    private static boolean has(Plan plan, SortedMap<String, Window> windows) {
        return plan.options()
                .binding()
                .filter(b -> windows.values().stream()
                        .filter(w -> b.window().isEmpty() || b.window().equals(w.name()))
                        .anyMatch(w -> w.scope().covers(plan)))
                .isPresent();
    }

    /** Whether no rollout has started in the plan's cluster since the plan was created. */
    private boolean ahead(Plan plan) {
        return state.rolloutsOf(plan.cluster())
                .noneMatch(r -> r.plan().id().equals(plan.id()) || r.startedAt().isAfter(plan.createdAt()));
    }

    private static Refusal refusal(String sentence) {
        return new Refusal(Kind.REFUSED, RefusalCode.WINDOW_IN_USE, sentence);
    }
}
