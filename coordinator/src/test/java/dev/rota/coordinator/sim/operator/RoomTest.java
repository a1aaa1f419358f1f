package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.RollbackCommandTest.after;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.summary.DataStatement;
import dev.rota.wire.agent.v1.Room;
import dev.rota.wire.operator.v1.Lane;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a plan makes of the sizes that the agents measure. */
class RoomTest {
    private static final String TRAITS = "full-stop stopped-backup restore";
    private static final String UPGRADE = "rota upgrade shop --to 2.0";

    private static void measure(Scripted s, String node, Room.Builder room) {
        s.world().shop().server(node).orElseThrow().room = Optional.of(room.build());
    }

    @Test
    void thePlanHasTheSizesAndTheTimeThatTheyTake() {
        after(TRAITS, "settle", s -> {
            measure(s, "n1", Room.newBuilder().setBytes(1L << 30).setCloned(true));
            measure(
                    s,
                    "n2",
                    Room.newBuilder().setBytes(10L << 30).setNeeds("11 GB").setBackupMs(4000));
            measure(s, "n3", Room.newBuilder().setUnknown("it took too long"));
            s.run(UPGRADE, "settle");

            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
            assertThat(String.join("; ", DataStatement.of(s.plan())))
                    .contains(
                            "n2, which has the most, backs up 10 GB of files, and needs 11 GB",
                            "cloned on n1, which protects them against this rollout, but not against the loss of their disk",
                            "the size on n3 is unknown (it took too long)");
            assertThat(s.plan().getBatchesList().stream().flatMap(batch -> batch.getLanesList().stream()))
                    .filteredOn(lane -> lane.getPhasesList().contains("backup"))
                    .extracting(Lane::getEstimateMs)
                    .containsExactlyInAnyOrder(1000L, 5000L, 1000L);
        });
    }

    @Test
    void withoutSizesThePlanHasNone() {
        after(TRAITS, "up; settle", s -> assertThat(s.plan().getRoomList()).isEmpty());
    }

    @Test
    void missingRoomRefusesOnlyThePlansThatBackUpAndRecoverNothing() {
        after(TRAITS, "up; settle", s -> {
            measure(s, "n2", Room.newBuilder().setShortage("free 3 GB"));
            assertThat(s.output("rota backup shop")).contains("on n2: free 3 GB", "[NO_ROOM]");

            s.run("rota restart shop --apply", "settle", "rota rollback shop --accept-loss", "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded", "shop-2 succeeded", "shop-3 succeeded");
        });
    }
}
