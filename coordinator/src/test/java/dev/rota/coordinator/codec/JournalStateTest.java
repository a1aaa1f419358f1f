package dev.rota.coordinator.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.domain.monitoring.MetricGate;
import dev.rota.coordinator.domain.monitoring.MetricPolicy;
import dev.rota.coordinator.domain.monitoring.MetricResult;
import dev.rota.coordinator.domain.monitoring.MonitoringPolicy;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.RandomRun;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.fixture.Watched;
import dev.rota.coordinator.ledger.ClusterFacts;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.wire.journal.v1.EntryRecord;
import dev.rota.wire.journal.v1.OutcomeRecord;
import dev.rota.wire.journal.v1.StateChangeRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What is written at each feature level, and what becomes of records that do not fit. */
class JournalStateTest {
    private static final Entry C1 = new Entry.CoordinatorDeclared("q1", "c1", "c1.example:7443");
    private static final Entry C2 = new Entry.CoordinatorDeclared("q2", "c2", "c2.example:7443");

    private final JournalState initial = JournalState.empty();
    private final JournalState raised =
            initial.apply(JournalState.activation(FeatureLevel.SUPPORTED)).next();

    private static byte[] record(JournalState state, Entry entry) {
        return state.decide(entry, CoordinatorStateMachine::apply).bytes().toByteArray();
    }

    @Test
    void metricGatesSurviveRecordsAndSnapshots() {
        Situation shop = Situation.of("shop", "23.01", "23.04", "n1", "n2");
        MetricGate bounded = new MetricGate(
                "all",
                "x",
                false,
                Duration.ofSeconds(1),
                Optional.of(0.0),
                Optional.of(1.0),
                Optional.of(new MetricGate.Baseline(Optional.of(0.0), Optional.empty(), 0)));
        MetricPolicy policy =
                new MetricPolicy("http://p", new TreeMap<>(Map.of("n1", "a:1")), List.of(bounded, Watched.LATENCY));
        Plan plan = Watched.with(shop.plan(), MonitoringPolicy.none().withMetrics(Optional.of(policy)));
        Drive held = Drive.of(shop, plan).untilObserving("n2").measure("n2", query -> MetricResult.of(Map.of("", 2.0)));

        JournalState replayed = RecordedHistory.replay(RecordedHistory.of(held.entries()));
        assertThat(replayed.state()).isEqualTo(held.state());
        assertThat(JournalState.restore(replayed.snapshot()).state()).isEqualTo(held.state());
    }

    @Test
    void nothingIsDecidedBelowTheLevelOfThePreviousRelease() {
        JournalState older = initial.apply(JournalState.activation(FeatureLevel.PREVIOUS - 1))
                .next();

        assertThatThrownBy(() -> record(initial, C1)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> record(older, C1)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void anOlderCoordinatorSeesTheFormatNumber() throws IOException {
        assertThat(EntryRecord.parseFrom(JournalState.activation(FeatureLevel.SUPPORTED))
                        .getFormat())
                .isEqualTo(11);
        assertThat(EntryRecord.parseFrom(record(raised, C1)).getFormat()).isEqualTo(11);
        assertThat(SnapshotCodec.parse(raised.snapshot()).getFormat()).isEqualTo(11);
    }

    @Test
    void recordsThatLostARaceAreSkippedWithAReason() {
        JournalState current = raised.apply(record(raised, C1)).next();

        for (byte[] late : List.of(
                EntryCodec.record(C2).toBuilder().setFormat(1).build().toByteArray(),
                record(raised, C2),
                JournalState.activation(FeatureLevel.SUPPORTED))) {
            assertThat(current.apply(late).next()).isSameAs(current);
            assertThat(current.apply(late).skipped()).isPresent();
        }
    }

    @Test
    void aRecordAboveTheLevelIsAnError() {
        assertThatThrownBy(() -> initial.apply(record(raised, C1)))
                .hasMessage("it has format " + FeatureLevel.SUPPORTED + " at feature level 6");
        assertThatThrownBy(() -> raised.apply(
                        OutcomeRecord.newBuilder().setFormat(12).build().toByteArray()))
                .hasMessage("journal entry of format 12, this version reads up to 11");
    }

    @Test
    void aChangeLeadsBetweenAnyTwoStatesOfARun() {
        for (Situation situation : SnapshotCodecTest.situations()) {
            List<CoordinatorState> states = new ArrayList<>();
            RandomRun.run(situation, 1, states::add);
            states.removeIf(s -> s.rollouts().isEmpty());
            Random random = new Random(1);
            for (CoordinatorState from : states) {
                leads(from, states.get(random.nextInt(states.size())));
            }
        }
        leads(States.full().with(CoordinatorState.empty().runs()), CoordinatorState.empty());
        leads(CoordinatorState.empty(), States.full().withRollouts(new TreeMap<>(), List.of()));
    }

    private static void leads(CoordinatorState from, CoordinatorState to) {
        assertThat(StateChangeCodec.apply(from, StateChangeCodec.diff(from, to)))
                .isEqualTo(to);
    }

    @Test
    void mostChangesKeepTheirSizeAndNoneGrowsFasterThanTheCluster() {
        List<Integer> small = changeSizes(3);
        List<Integer> large = changeSizes(30);

        assertThat(large.get(large.size() * 9 / 10)).isLessThan(2 * small.get(small.size() * 9 / 10));
        assertThat(large.get(large.size() - 1)).isLessThan(10 * small.get(small.size() - 1));
    }

    @Test
    void recordsHoldNoObservations() {
        Drive d = Drive.of(Situation.of("shop", "23.01", "23.04", "n1", "n2"))
                .until(r -> r.status().ended());

        assertThat(RecordedHistory.of(d.entries()).stream()
                        .flatMap(r -> JournalState.cause(r).stream())
                        .flatMap(e -> e instanceof Entry.RolloutChanged c && c.event() instanceof Event.GateObserved g
                                ? Stream.of(g.view())
                                : Stream.empty()))
                .isNotEmpty()
                .allMatch(Map::isEmpty);
    }

    @Test
    void aSnapshotHoldsTheMemberListOfAClusterOnce() throws IOException {
        List<String> members =
                IntStream.range(0, 1_000).mapToObj(i -> "member-" + i).toList();
        SortedMap<String, RecordedNode> recorded = new TreeMap<>();
        members.forEach(
                m -> recorded.put(m, new RecordedNode(Version.parse("1.0"), "", "", members, Situation.T0, "", "")));
        CoordinatorState state = CoordinatorState.empty().withClusterFacts(new ClusterFacts(new TreeMap<>(), recorded));

        byte[] snapshot = RecordedHistory.snapshot(state);

        assertThat(RecordedHistory.content(snapshot).length).isLessThan(100_000);
        assertThat(SnapshotCodec.decode(snapshot)).isEqualTo(state);
    }

    private static List<Integer> changeSizes(int nodes) {
        String[] names = IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toArray(String[]::new);
        Drive d = Drive.of(Situation.of("shop", "23.01", "23.04", names))
                .until(r -> r.status().ended());
        return RecordedHistory.of(d.entries()).stream()
                .map(r -> JournalState.parse(r).getChange())
                .filter(c -> c.getRolloutsCount() > 0)
                .map(StateChangeRecord::getSerializedSize)
                .sorted()
                .toList();
    }
}
