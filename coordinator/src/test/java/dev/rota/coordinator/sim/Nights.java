package dev.rota.coordinator.sim;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.domain.plan.WindowBinding.AtClose;
import dev.rota.coordinator.fixture.Plans;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.layout.PlanSegment;
import dev.rota.coordinator.plan.maintenance.RestartPlanner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/** Small clusters with plans that are carried out in windows. */
final class Nights {
    /** What a step may well take: the slowest needs four seconds, and some time goes by before its order and its answer are known. */
    private static final Duration STEP = Duration.ofSeconds(6);
    /** The same with the health gate. */
    private static final Duration VERIFY = Duration.ofSeconds(14);

    private static final List<Nights> ALL = List.of(
            base("soft", Situation.of("shop", "23.01", "23.04", "n1", "n2")),
            base("soft-3", Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3")),
            base("soft-stay", Situation.of("desk", "1.0", "1.1", "n1", "n2")),
            base(
                    "soft-beside",
                    Situation.of("desk", "1.0", "1.1", "n1", "n2", "n3").bounds(2, 1)),
            base("soft-undo", Situation.of("desk", "1.0", "1.1", "n1", "n2").recipeText(Situation::undone)),
            base("stop-all", Situation.of("desk", "1.0", "1.1", "n1", "n2").mode(Mode.FULL_STOP)),
            base("shrink", Situation.of("shop", "23.01", "24.12", "n1", "n2")),
            base(
                    "two-hops",
                    Situation.of("desk", "1.0", "2.0", "n1", "n2")
                            .recipeText(
                                    t -> t.replace("{rule: direct}", "{rule: direct, stepping_stones: [{via: '1.1'}]}"))
                            .catalogue("1.1")),
            restart());

    private final Scenario scenario;
    private final Collection<Release> releases;

    private Nights(Scenario scenario, Collection<Release> releases) {
        this.scenario = scenario;
        this.releases = releases;
    }

    private static Nights base(String name, Situation s) {
        return base(name, s, s.plan());
    }

    private static Nights restart() {
        Situation s = Situation.of("shop", "23.04", "23.04", "n1", "n2");
        return base("restart", s, ((PlanResult.Planned) RestartPlanner.plan(s.inputs(), s.request())).plan());
    }

    /** The catalogue is that of the situation, and has no notes. */
    private static Nights base(String name, Situation s, Plan plan) {
        Collection<Release> releases = s.inputs().releases();
        SortedMap<String, String> basis =
                PlanBasis.of(s.inputs().cluster(), releases, PlanBasis.notes(List.of()), plan.from(), plan.to());
        basis.keySet().retainAll(plan.basis().keySet());
        return new Nights(Scenario.of(name, Plans.on(plan, plan.recipeDigest(), basis), s), releases);
    }

    /** One of them. */
    static Nights random(Random random) {
        return ALL.get(random.nextInt(ALL.size()));
    }

    /** Two nodes that leave and join. */
    static Nights soft() {
        return ALL.get(0);
    }

    /** Two nodes whose checks and announcements are undone. */
    static Nights undoing() {
        return named("soft-undo");
    }

    /** Three nodes, two of them at a time. */
    static Nights beside() {
        return named("soft-beside");
    }

    private static Nights named(String name) {
        return ALL.stream()
                .filter(n -> n.scenario.name().startsWith(name))
                .findFirst()
                .orElseThrow();
    }

    /** Bound to windows, with an answer to their close. */
    Nights at(AtClose atClose) {
        return bound(atClose, STEP, VERIFY);
    }

    /** Bound to windows, with steps that are said to take no longer than that. */
    Nights taking(Duration most) {
        return bound(AtClose.FINISH, most, most);
    }

    private Nights bound(AtClose atClose, Duration step, Duration verify) {
        SortedMap<Phase, Duration> atMost = new TreeMap<>();
        for (Phase phase : Phase.values()) {
            atMost.put(phase, phase == Phase.VERIFY ? verify : step);
        }
        RolloutOptions policy = scenario.plan().options().with(new WindowBinding("", atClose, atMost));
        return new Nights(scenario.with(Plans.withOptions(scenario.plan(), policy)), releases);
    }

    /** With an answer to steps that fail. */
    Nights with(FailurePolicy.Then then) {
        return new Nights(scenario.with(0, then), releases);
    }

    /** What the longest of its turns wants an opening to be. */
    Duration least() {
        return PlanSegment.of(scenario.plan()).stream()
                .filter(PlanSegment::touches)
                .map(PlanSegment::room)
                .max(Duration::compareTo)
                .orElseThrow();
    }

    /** The windows are in the calendar, and the plan is made. */
    Scenario in(Night night) {
        List<Entry> history = new ArrayList<>();
        history.add(new Entry.InventoryDeclared(scenario.inventory()));
        releases.forEach(r -> history.add(new Entry.ReleaseAdded("", r)));
        night.windows().forEach(w -> history.add(new Entry.WindowAdded("", w)));
        history.add(new Entry.PlanMade("", scenario.plan()));
        return new Scenario(
                scenario.name(), scenario.plan(), scenario.inventory(), scenario.recipes(), LogEntry.history(history));
    }
}
