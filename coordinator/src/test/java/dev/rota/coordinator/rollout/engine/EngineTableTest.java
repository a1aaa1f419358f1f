package dev.rota.coordinator.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.monitoring.ExternalCheckResults;
import dev.rota.coordinator.domain.monitoring.ProbeSpan;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Golden;
import dev.rota.coordinator.fixture.Night;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.rollout.engine.TransitionTable.Edge;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.NodeState.Ready;
import dev.rota.coordinator.rollout.state.NodeState.Stuck;
import dev.rota.coordinator.rollout.state.NodeState.Waiting;
import dev.rota.coordinator.rollout.state.NodeState.Working;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.Transition;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** All states by all events; draws the diagram of {@code deploy/doc/reference/states.md} as well. */
class EngineTableTest {
    private static Map<String, RolloutState> samples() {
        Map<String, RolloutState> all = new LinkedHashMap<>(TransitionTable.samples());
        all.putAll(CalendarTable.samples());
        all.putAll(CalendarTable.late());
        return all;
    }

    @Test
    void everyStateOfNodesAndRolloutsIsSampled() {
        Set<Class<?>> nodes =
                samples().values().stream().map(s -> s.node("n1").getClass()).collect(Collectors.toSet());
        assertThat(nodes).containsExactlyInAnyOrder(NodeState.class.getPermittedSubclasses());
        Set<Class<?>> rollouts =
                samples().values().stream().map(s -> s.status().getClass()).collect(Collectors.toSet());
        assertThat(rollouts).containsExactlyInAnyOrder(RolloutStatus.class.getPermittedSubclasses());
        samples()
                .forEach((name, s) ->
                        assertThat(name).startsWith(s.node("n1").getClass().getSimpleName()));
    }

    @Test
    void everyEventHasItsAnswerInEveryState() {
        StringBuilder table = new StringBuilder();
        TransitionTable.samples().forEach((name, s) -> append(table, name, s, TransitionTable.events(s)));
        CalendarTable.samples().forEach((name, s) -> append(table, name, s, CalendarTable.events(s)));
        Golden.check("engine/transitions.txt", table.toString());
    }

    private static void append(StringBuilder table, String name, RolloutState s, Map<String, Event> events) {
        table.append(name).append(", rollout ").append(s.status().label()).append('\n');
        events.forEach((event, e) -> table.append(String.format("  %-30s %s%n", event, answer(s, e))));
    }

    private static String answer(RolloutState s, Event e) {
        Transition t = Engine.next(s, e);
        if (t instanceof Transition.Rejected r) {
            return "rejected " + r.code();
        }
        RolloutState after = ((Transition.Accepted) t).state();
        return after.equals(s)
                ? "-"
                : describe(after.node("n1")) + ", rollout " + after.status().label()
                        + (after.batch() == s.batch() ? "" : ", batch " + after.batch());
    }

    private static String describe(NodeState n) {
        String name = n.getClass().getSimpleName();
        return n instanceof Working w
                ? name + " " + w.phase().label() + "." + w.attempt()
                : n instanceof Gating g
                        ? name + " " + g.purpose().label() + "." + g.attempt()
                        : n instanceof Stuck st ? name + " " + st.phase().label() : name;
    }

    @Test
    void noEventMakesTheEngineThrow() {
        SortedMap<String, NodeObservation> strange =
                new TreeMap<>(Drive.view(TransitionTable.soft().rollout(), Instant.EPOCH));
        samples().values().forEach(s -> {
            for (Instant at : new Instant[] {Instant.EPOCH, Instant.parse("+200000-01-01T00:00:00Z")}) {
                for (String node : new String[] {"n1", "stranger", ""}) {
                    for (Phase p : Phase.values()) {
                        StepKey key = new StepKey(s.id(), node, p, -1);
                        assertThat(Engine.next(s, new Event.StepReported(key, Drive.report(Outcome.DONE, false), at)))
                                .isNotNull();
                    }
                    for (GatePurpose p : GatePurpose.values()) {
                        assertThat(Engine.next(
                                        s,
                                        new Event.GateObserved(node, p, 1, strange, ExternalCheckResults.none(), at)))
                                .isNotNull();
                    }
                }
                assertThat(Engine.next(s, new Event.TimePassed(at))).isNotNull();
                assertThat(Engine.next(s, new Event.Admitted(Night.open(at), at)))
                        .isNotNull();
                assertThat(Engine.next(s, new Event.Admitted(Night.frozen(), at)))
                        .isNotNull();
                assertThat(Engine.next(s, new Event.Probed(List.of(ProbeSpan.of(false, at, "")), at)))
                        .isNotNull();
            }
        });
    }

    @Test
    void theDiagramShowsTheTable() {
        String text = Stream.of(
                        "# States",
                        "",
                        "`EngineTableTest` generates this page from the engine's transition table.",
                        "`Ready` is left immediately unless the rollout is held or `WaitingForCalendar`: the next gate or step starts, or the lane is done.",
                        "`WaitingForCalendar` is what operators see as `waiting`: the calendar allows no work to start.",
                        "Not drawn: a forced abort leads from every state to `Aborted`, an abort before the installation makes every node that has no step in progress `Ready` for its return, a wait that an abort ends acts like its failure followed by `operator abort`, and a late result that replaces a retry acts like `step done`.",
                        "",
                        "## A node in its lane",
                        "",
                        "```mermaid",
                        "stateDiagram-v2",
                        "    [*] --> Waiting",
                        diagram(TransitionTable.ofNodes(), CalendarTable.ofNodes()),
                        "```",
                        "",
                        "## A rollout",
                        "",
                        "```mermaid",
                        "stateDiagram-v2",
                        "    [*] --> Running",
                        diagram(TransitionTable.ofRollouts(), CalendarTable.ofRollouts()),
                        "    Succeeded --> [*]",
                        "    Aborted --> [*]",
                        "    RolledBack --> [*]",
                        "```",
                        "")
                .collect(Collectors.joining("\n"));
        Golden.check(Path.of("..", "deploy", "doc", "reference", "states.md"), text);
    }

    private static String diagram(SortedSet<Edge> plain, SortedSet<Edge> calendar) {
        SortedSet<Edge> all = new TreeSet<>(plain);
        all.addAll(calendar);
        return TransitionTable.diagram(all);
    }

    @Test
    void readyOffersItsLegalMovesOnly() {
        Ready r = new Ready(3);
        assertThat(r.laneDone()).isEqualTo(new Waiting());
        assertThat(r.gate(Phase.JOIN, GatePurpose.JOIN, 1, Situation.T0).step()).isEqualTo(3);
    }
}
