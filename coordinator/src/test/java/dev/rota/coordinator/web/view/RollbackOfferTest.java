package dev.rota.coordinator.web.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.wire.operator.v1.Plan;
import org.junit.jupiter.api.Test;

class RollbackOfferTest {
    private static Plan plan(String operation) {
        return Plan.newBuilder().setOperation(operation).build();
    }

    @Test
    void backupsAreOfferedOnlyIfTheyCanBeRestored() {
        assertThat(RollbackOffer.modes(plan("upgrade"), true)).containsExactly("", "full-stop", "from-backups");
        assertThat(RollbackOffer.modes(plan("upgrade"), false)).containsExactly("", "full-stop");
    }

    @Test
    void aReloadHasOneMode() {
        assertThat(RollbackOffer.modes(plan("reload"), true)).containsExactly("");
    }
}
