package dev.rota.coordinator.web.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.Timestamp;
import dev.rota.coordinator.web.view.TimeScale.Span;
import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.ProbeReport;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.StepRecord;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TimelineTest {
    private static Timestamp at(long second) {
        return Timestamp.newBuilder().setSeconds(second).build();
    }

    private static StepRecord step(String phase, String outcome, long from, long to) {
        return StepRecord.newBuilder()
                .setPhase(phase)
                .setOutcome(outcome)
                .setStartedAt(at(from))
                .setFinishedAt(at(to))
                .build();
    }

    private static Timeline timeline(Rollout.Builder rollout, long now) {
        return new Timeline(rollout.build(), rollout.getNodesList(), Instant.ofEpochSecond(now));
    }

    @Test
    void aHoldOfHoursLeavesRoomForStepsOfSeconds() {
        Rollout.Builder rollout = Rollout.newBuilder();
        rollout.addNodesBuilder()
                .addSteps(step("start", "failed", 0, 10))
                .addSteps(step("start", "done", 7_210, 7_220));

        Timeline timeline = timeline(rollout, 7_220);

        assertThat(timeline.bars(rollout.getNodes(0)))
                .extracting(Bar::style, Bar::x, Bar::width)
                .containsExactly(tuple("failed", "0.0%", "44.64%"), tuple("in", "55.36%", "44.64%"));
        assertThat(timeline.pauses()).extracting(Bar::label).containsExactly("2h00m");
        assertThat(timeline.ticks()).containsExactly("00:00:00", "00:00:05", "01:00:10", "02:00:14", "02:00:20");
    }

    @Test
    void theServiceIsDrawnAsAvailableOnlyWhereThatIsKnown() {
        Rollout.Builder rollout = Rollout.newBuilder();
        ProbeReport.Builder probe = rollout.getProbeBuilder().setWatchedUntil(at(8));
        assertThat(timeline(rollout, 10).availability()).isEmpty();

        probe.getTotalBuilder().setProbes(8).setFailed(2);
        assertThat(timeline(rollout, 10).availability()).extracting(Bar::style).containsExactly("unwatched");

        probe.addPeriodsBuilder().setKind("unavailable").setFrom(at(2)).setTo(at(4));
        assertThat(timeline(rollout, 10).availability())
                .extracting(Bar::style, Bar::x, Bar::width)
                .containsExactly(tuple("up", "0.0%", "80.0%"), tuple("unavailable", "20.0%", "20.0%"));
    }

    @Test
    void everyScaleRisesFromZeroToOneAndCanBeInverted() {
        for (long seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            int end = random.nextInt(4) == 0 ? random.nextInt(3) : random.nextInt(10_000_000);
            List<Span> work = random.ints(random.nextInt(6), 0, end + 1)
                    .mapToObj(from -> new Span(from, from + (long) random.nextInt(50_000)))
                    .toList();
            TimeScale scale = new TimeScale(new Span(0, end), work);

            double before = 0;
            for (int time : random.ints(20, 0, end + 1).sorted().toArray()) {
                double share = scale.share(time);
                assertThat(share).as("seed %d", seed).isBetween(before, 1.0);
                assertThat(scale.time(share)).as("seed %d", seed).isCloseTo(time, within(1L));
                before = share;
            }
        }
    }

    @Test
    void aLargeRolloutOpensAtTheHeldNodeInTheOrderOfTurns() {
        Rollout.Builder rollout = Rollout.newBuilder();
        Plan.Builder plan = Plan.newBuilder();
        for (int i = 0; i < 100; i++) {
            rollout.addNodesBuilder().setNode("n" + i).setState(i == 30 ? "held" : "waiting");
            plan.addBatchesBuilder().addLanesBuilder().setNode("n" + (99 - i)).addPhases("install");
        }
        TurnOrder order = new TurnOrder(rollout.build(), plan.build());

        assertThat(order.nodes().get(0).getNode()).isEqualTo("n99");
        assertThat(order.page(0, "").items())
                .extracting(NodeProgress::getNode)
                .hasSize(25)
                .contains("n30");
        assertThat(order.page(0, "n0").page()).isEqualTo(4);
    }
}
