package dev.rota.coordinator.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.history.MeasuredDurations.Took;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.plan.layout.DurationBounds;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What earlier rollouts say about the next one. */
class MeasuredDurationsTest {
    private static final Situation SHOP = Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3");
    private static final Inventory.Cluster CHAT = SHOP.inventory().clusters().get(0);

    /** Every step takes a second, but the start of the second node takes forty. */
    private static CoordinatorState upgraded() {
        return Drive.of(SHOP)
                .untilWorking("n2", Phase.START)
                .wait(Duration.ofSeconds(39))
                .until(r -> r.status().ended())
                .state();
    }

    @Test
    void theMedianIsForWhatIsLikely() {
        assertThat(MeasuredDurations.phases(upgraded(), CHAT, MeasuredDurations.What.PRODUCT))
                .containsEntry(Phase.START, Duration.ofSeconds(1));
    }

    @Test
    void theSlowestWithAMarginIsForWhatMustFit() {
        DurationBounds longest = MeasuredDurations.longest(upgraded(), CHAT, MeasuredDurations.What.PRODUCT);

        assertThat(longest.phases())
                .containsEntry(Phase.START, Duration.ofSeconds(70))
                .containsEntry(Phase.STOP, Duration.ofMillis(1800));
        assertThat(longest.settling()).isPresent();
    }

    @Test
    void everyNodeCountsInALargeCluster() {
        String[] nodes =
                IntStream.rangeClosed(1, 12).mapToObj(i -> "n" + (10 + i)).toArray(String[]::new);
        Situation large = Situation.of("shop", "23.01", "23.04", nodes);

        CoordinatorState state = Drive.of(large)
                .untilWorking("n12", Phase.START)
                .wait(Duration.ofSeconds(99))
                .until(r -> r.status().ended())
                .state();

        Took starts = Objects.requireNonNull(
                MeasuredDurations.times(state, large.inventory().clusters().get(0), MeasuredDurations.What.PRODUCT)
                        .get(Phase.START));
        assertThat(starts.runs()).hasSize(12).last().isEqualTo(Duration.ofSeconds(100));
        assertThat(starts.median()).isEqualTo(Duration.ofSeconds(1));
        assertThat(starts.most()).isEqualTo(Duration.ofSeconds(125));
    }

    @Test
    void aClusterThatWasNeverUpgradedGoesByTheOthersOfTheProduct() {
        Inventory.Cluster other = new Inventory.Cluster("other", "shop", List.of(new Inventory.Node("x1", "")));

        assertThat(MeasuredDurations.longest(upgraded(), other, MeasuredDurations.What.PRODUCT)
                        .phases())
                .containsKey(Phase.START);
        assertThat(MeasuredDurations.longest(upgraded(), CHAT, MeasuredDurations.What.MODULES))
                .isEqualTo(DurationBounds.NONE);
        assertThat(MeasuredDurations.longest(CoordinatorState.empty(), CHAT, MeasuredDurations.What.PRODUCT))
                .isEqualTo(DurationBounds.NONE);
    }
}
