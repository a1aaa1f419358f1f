package dev.rota.coordinator.service.view;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.recipe.ModuleSpec;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.yaml.Units;
import dev.rota.coordinator.domain.DurationText;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.inventory.NodeGroup;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.explain.Stall;
import dev.rota.coordinator.history.MeasuredDurations.Took;
import dev.rota.coordinator.plan.layout.DurationBounds;
import dev.rota.coordinator.plan.layout.PhaseAllowance;
import dev.rota.coordinator.rollout.engine.Engine;
import dev.rota.coordinator.rollout.engine.GateStrategy;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.runtime.RuntimeTimeouts;
import dev.rota.coordinator.runtime.calendar.Forecasts;
import dev.rota.wire.operator.v1.Limit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Lists a plan's timeouts and limits, each with its value, source and consequence. */
public final class LimitViews {
    private static final String RECIPE = "recipe";
    private static final String OPTION = "option";
    private static final String BUILT_IN = "built in";
    private static final String CONFIGURATION = "configuration";
    private static final String HISTORY = "history";
    private static final String HELD = "the rollout is held: ";

    private final Plan plan;
    private final Optional<Recipe> recipe;
    private final List<Limit> limits = new ArrayList<>();

    private LimitViews(Plan plan, Optional<Recipe> recipe) {
        this.plan = plan;
        this.recipe = recipe.filter(r -> r.digest().equals(plan.recipeDigest()));
    }

    /**
     * Lists the limits of a plan.
     *
     * @param recipe the available recipe; ignored if the plan was made with another one
     * @param took the measured durations of earlier phases
     * @param heartbeat the agents' heartbeat interval
     */
    public static List<Limit> of(Plan plan, Optional<Recipe> recipe, SortedMap<Phase, Took> took, Duration heartbeat) {
        LimitViews v = new LimitViews(plan, recipe);
        v.nodes();
        v.gate();
        v.limits.addAll(MonitoringViews.limits(plan, v.recipe));
        v.phases();
        v.failure();
        v.alarms();
        plan.options().binding().ifPresent(w -> v.window(w, took));
        v.coordinator(heartbeat);
        return List.copyOf(v.limits);
    }

    private void nodes() {
        if (!plan.operation().operatesProduct() || plan.hops().stream().noneMatch(h -> h.mode() == Mode.SOFT)) {
            return;
        }
        for (NodeGroup group : plan.groups()) {
            add(
                    "nodes out of service" + group.id().where(),
                    number(
                            group.maxUnavailable(),
                            plan.options().maxUnavailable().percentText()),
                    asked(
                            group.maxUnavailable(),
                            plan.options().maxUnavailable().percentText()),
                    "no other node is taken out");
        }
        add(
                "nodes serving, at least",
                number(plan.minServing(), plan.options().minServing().percentText()),
                asked(plan.minServing(), plan.options().minServing().percentText()),
                "no other node is taken out");
    }

    private static String number(int bound, String percent) {
        return percent.isEmpty() ? bound + "" : bound + " (" + percent + ")";
    }

    private static String asked(int bound, String percent) {
        return bound == 1 && percent.isEmpty() ? BUILT_IN : OPTION;
    }

    private void gate() {
        GateSettings g = plan.gate();
        GateSettings r = modules()
                .map(spec -> spec.gate(plan.operation().recovers()))
                .or(() -> recipe.map(plan.operation()::gate))
                .orElse(g);
        GateSettings d = plan.reconfiguration().isPresent() && plan.operation().keepsNodesInService()
                ? GateSettings.RELOADED
                : plan.reload().isPresent() ? ModuleSpec.GATE : GateSettings.DEFAULT;
        time("health gate, wait first", g.initial(), source(g.initial(), r.initial(), d.initial()), "the checks start");
        time("health gate, stable", g.stable(), source(g.stable(), r.stable(), d.stable()), "the gate passes");
        time("health gate, retry", g.retry(), source(g.retry(), r.retry(), d.retry()), HELD + "the gate has failed");
        time("health gate, every", g.every(), source(g.every(), r.every(), d.every()), "the gate checks again");
        Duration patience = GateStrategy.of(GatePurpose.LEAVE).longestFailure(plan);
        time("take-out, leave and join gates", patience, BUILT_IN, HELD + "the gate has failed");
        time(
                "a node's response to a check",
                RuntimeTimeouts.observation(),
                BUILT_IN,
                "its agent counts as silent for this check");
    }

    private static String source(Duration value, Duration ofRecipe, Duration otherwise) {
        return !value.equals(ofRecipe) ? OPTION : value.equals(otherwise) ? BUILT_IN : RECIPE;
    }

    private void phases() {
        Set<Phase> planned = EnumSet.noneOf(Phase.class);
        plan.batches().stream()
                .flatMap(Plan.Batch::steps)
                .filter(Plan.PlannedStep::acts)
                .filter(s -> planned.add(s.phase()))
                .forEach(this::phase);
        time("grace period for the agent's result", Engine.ANSWER_GRACE, BUILT_IN, HELD + HoldCode.AGENT_SILENT);
    }

    private void phase(Plan.PlannedStep step) {
        boolean own = !step.within().equals(PhaseSpec.DEFAULT_WITHIN);
        time("phase " + step.phase().label(), step.within(), own ? RECIPE : BUILT_IN, HELD + HoldCode.STEP_TIMED_OUT);
        recipe.flatMap(r -> plan.phase(r, step.phase(), false))
                .ifPresent(spec -> spec.actions().stream()
                        .filter(a -> !a.within().equals(spec.within()))
                        .forEach(a -> time(
                                "  " + step.phase().label() + ": " + a.title(),
                                a.within(),
                                RECIPE,
                                "the step fails or times out")));
    }

    /** The recipe's module settings, if the plan is a reload. */
    private Optional<ModuleSpec> modules() {
        return plan.reload().isPresent() ? recipe.flatMap(Recipe::modules) : Optional.empty();
    }

    private void failure() {
        FailurePolicy f = plan.options().failure();
        FailurePolicy unsaid = plan.usualFailurePolicy();
        String from = f.equals(unsaid) ? BUILT_IN : OPTION;
        add(
                "retries of a step",
                f.retries() + "",
                from,
                "the failure policy applies: " + f.then().label());
        if (f.retries() > 0) {
            time("pause before the first retry", f.backoff(), from, "the step is retried");
            time("longest pause between retries", FailurePolicy.MAX_PAUSE, BUILT_IN, "the step is retried");
        }
        add("failures before stopping", "1", BUILT_IN, "nothing new starts");
    }

    /** Adds the durations that must fit before the window closes, and their sources. */
    private void window(WindowBinding w, SortedMap<Phase, Took> took) {
        add("a turn when the window closes", w.atClose().label(), OPTION, effect(w.atClose(), plan.mode()));
        add(
                "longest turn with rollback",
                length(Forecasts.needs(plan, 0)),
                "",
                "a turn starts only if this fits before the window closes");
        Optional<SortedMap<Phase, Duration>> unmeasured =
                recipe.map(r -> PhaseAllowance.of(plan, r, DurationBounds.NONE));
        w.atMost()
                .forEach((phase, most) -> add(
                        "  of that, " + phase.label(),
                        length(most),
                        unmeasured
                                .map(m -> most.equals(m.get(phase)) ? RECIPE : HISTORY)
                                .orElse(""),
                        "nothing: this is an estimate" + before(Optional.ofNullable(took.get(phase)))));
    }

    private static String before(Optional<Took> took) {
        return took.map(t -> "; the last "
                        + (t.runs().size() == 1 ? "time" : t.runs().size() + " times")
                        + (t.own() ? " in this cluster" : " in other clusters") + " it took " + length(t.median())
                        + ", at most " + length(t.runs().get(t.runs().size() - 1)))
                .orElse("");
    }

    /** Formats a duration, rounded up to whole seconds, or to tenths below 10 seconds. */
    private static String length(Duration d) {
        long ms = d.toMillis();
        return ms < 10_000
                ? Units.format(Duration.ofMillis((ms + 99) / 100 * 100))
                : DurationText.text(Duration.ofSeconds((ms + 999) / 1000));
    }

    private static String effect(WindowBinding.AtClose atClose, Mode mode) {
        if (mode == Mode.FULL_STOP && atClose != WindowBinding.AtClose.FINISH) {
            return "a full stop cannot be interrupted: it continues until the cluster serves";
        }
        return switch (atClose) {
            case FINISH -> "the turn continues until the node serves; no new turn starts";
            case ROLLBACK -> "the turn is rolled back if possible, and the rollout ends";
            case HOLD -> HELD + CalendarAdmission.WINDOW_CLOSED;
        };
    }

    private void alarms() {
        time("no progress after a deadline", Stall.BOUND, BUILT_IN, "an alarm: STALLED in status, why and watch");
        Duration mixed = plan.options().mixedLimit();
        time(
                "mixed versions",
                mixed,
                mixed.equals(RolloutOptions.DEFAULT_MIXED_LIMIT) ? BUILT_IN : OPTION,
                "an alarm: MIXED_TOO_LONG in status, why and rollouts show");
        add("operator's answer to a hold or pause", "none", "", "the rollout waits and changes no node");
    }

    private void coordinator(Duration heartbeat) {
        time("agent's heartbeat", heartbeat, CONFIGURATION, "the agent sends a heartbeat");
        time(
                "silence of a connected agent",
                RuntimeTimeouts.agentSilence(heartbeat),
                CONFIGURATION,
                "the connection is closed and the agent reconnects");
        time(
                "commit to the journal",
                RuntimeTimeouts.commit(),
                BUILT_IN,
                "the outcome is unknown; it is checked or retried");
        time("majority confirmation of a read", RuntimeTimeouts.read(), BUILT_IN, "the read is refused");
        time("deadline checks, every", RuntimeTimeouts.tick(), BUILT_IN, "deadlines are checked");
    }

    private void time(String name, Duration value, String source, String then) {
        add(name, Units.format(value), source, then);
    }

    private void add(String name, String value, String source, String then) {
        limits.add(Limit.newBuilder()
                .setName(name)
                .setValue(value)
                .setSource(source)
                .setThen(then)
                .build());
    }
}
