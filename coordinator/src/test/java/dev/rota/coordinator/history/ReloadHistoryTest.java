package dev.rota.coordinator.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.catalogue.Release.ArtifactRef;
import dev.rota.coordinator.domain.inventory.ObservedModule;
import dev.rota.coordinator.domain.inventory.ObservedModule.Change;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.FailurePolicy.Then;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.explain.ReloadAnswers;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Plans;
import dev.rota.coordinator.fixture.Reloads;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.LoadedModules;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.catalogue.ReferencedArtifacts;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What is known of modules after reloads that did not get to their end. */
class ReloadHistoryTest {
    private static final String[] NODES = {"n1", "n2", "n3"};
    private static final ArtifactRef ARCHIVE = new ArtifactRef("c".repeat(64), 3, "modules.tar.gz");

    /** All run aaaa, and bbbb is offered; but to those that run it already. */
    private static Plan offered(String... done) {
        Reloads r = Reloads.of(NODES).from(ARCHIVE);
        for (String n : NODES) {
            r.module(n, new ObservedModule("carts", "aaaa", "aaaa", "bbbb", Change.CODE, "", false, ""));
        }
        for (String n : done) {
            r.module(n, new ObservedModule("carts", "bbbb", "bbbb", "bbbb", Change.NONE, "", false, ""));
        }
        return r.plan();
    }

    private static Drive begun() {
        return Drive.of(Reloads.of(NODES).situation(), offered());
    }

    /** The first node has it, the second one would have been next. */
    private static Drive abortedHalfway() {
        Drive d = begun().untilWorking("n1", Phase.VERIFY).control(Control.ABORT);
        return d.until(r -> r.status().ended());
    }

    private static ReloadHistory left(Drive d) {
        return ReloadHistory.of(d.state(), "chat");
    }

    @Test
    void afterAnAbortItIsKnownWhichNodesRunWhat() {
        Drive d = abortedHalfway();
        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.Aborted.class);

        assertThat(left(d).apart())
                .singleElement()
                .satisfies(a -> assertThat(a.sentence())
                        .isEqualTo("since reload r1 the nodes run different versions of carts"
                                + " (n2, n3 aaaa; n1 bbbb)"));
        assertThat(left(d).unproven()).isEmpty();
        assertThat(left(d).open()).containsExactly("r1");
    }

    @Test
    void theSameGoesForAReloadWhoseFailedNodeRolledBack() {
        Drive d = Drive.of(
                Reloads.of(NODES).situation(),
                Plans.withOptions(
                        offered(),
                        RolloutOptions.DEFAULT.with(
                                new FailurePolicy(0, FailurePolicy.DEFAULT_BACKOFF, Then.ROLLBACK_NODE))));
        d.untilWorking("n2", Phase.RELOAD)
                .answer("n2", Outcome.FAILED)
                .until(r -> r.status().ended());

        assertThat(left(d).apart())
                .singleElement()
                .satisfies(a -> assertThat(a.sentence()).contains("n2, n3 aaaa; n1 bbbb"));
    }

    @Test
    void aReloadThatSucceedsOrContinuesLeavesNothingApart() {
        Drive d = begun().untilWorking("n2", Phase.RELOAD);
        assertThat(left(d).apart()).isEmpty();
        d.until(r -> r.status().ended());
        assertThat(left(d).apart()).isEmpty();
        assertThat(left(d).open()).isEmpty();
    }

    @Test
    void completedItIsForgotten() {
        Drive d = abortedHalfway().next("r2", offered("n1"));
        d.until(r -> r.status().ended());

        assertThat(left(d).apart()).isEmpty();
    }

    @Test
    void aFixInForceKeepsItsRolloutAndItsFilesUntilTheNextRelease() {
        Drive d = begun().until(r -> r.status().ended());
        Plan upgrade = Situation.of("shop", "23.04", "23.10", NODES)
                .recipeText(t -> t + Reloads.MODULES)
                .plan();
        for (int i = 0; i < CoordinatorState.MAX_ROLLOUTS; i++) {
            d.next("later-" + i, upgrade.withId("plan-" + i))
                    .control(Control.ABORT)
                    .until(r -> r.status().ended());
        }
        assertThat(d.state().rollouts()).containsKey("r1").doesNotContainKey("later-0");
        assertThat(ReferencedArtifacts.by(d.state())).containsKey(ARCHIVE.sha256());

        d.next("upgrade", upgrade).until(r -> r.status().ended());
        assertThat(LoadedModules.of(d.state(), "chat").needed()).isEmpty();
    }

    @Test
    void repeatingAReloadRevertsNoLaterFix() {
        Reloads both = Reloads.of(NODES).from(ARCHIVE);
        Reloads later = Reloads.of(NODES).from(new ArtifactRef("d".repeat(64), 3, "modules.tar.gz"));
        for (String n : NODES) {
            both.module(n, new ObservedModule("carts", "aaaa", "aaaa", "bbbb", Change.CODE, "", false, ""));
            both.module(n, new ObservedModule("taxes", "eeee", "eeee", "ffff", Change.CODE, "", false, ""));
            later.module(n, new ObservedModule("carts", "bbbb", "bbbb", "cccc", Change.CODE, "", false, ""));
        }
        Drive d = Drive.of(both.situation(), both.plan()).until(r -> r.status().ended());
        d.next("r2", later.plan()).until(r -> r.status().ended());

        assertThat(ReloadAnswers.of(d.state(), "r1"))
                .get()
                .asString()
                .endsWith(": 'rota reload chat --from r1 --modules taxes'");
    }

    @Test
    void anotherReleaseHasOtherFiles() {
        Drive d = abortedHalfway();
        Plan upgrade = Situation.of("shop", "23.04", "23.10", NODES)
                .recipeText(t -> t + Reloads.MODULES)
                .plan();
        d.next("r2", upgrade).until(r -> r.status().ended());

        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.Succeeded.class);
        assertThat(left(d).apart()).isEmpty();
    }

    @Test
    void whatWasBegunAndHasNoResultIsNotProven() {
        Drive d = begun().untilWorking("n1", Phase.INSTALL);

        ReloadHistory.Unproven u = Objects.requireNonNull(left(d).unproven().get("n1"));
        assertThat(u.modules()).containsExactly("carts");
        assertThat(u.phase()).isEqualTo(Phase.INSTALL);
        assertThat(u.since()).isEqualTo(d.now());
        assertThat(left(d).unproven()).containsOnlyKeys("n1");

        d.answer("n1", Outcome.FAILED).control(Control.ABORT);
        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.Aborted.class);
        assertThat(left(d).unproven()).containsOnlyKeys("n1");
        assertThat(left(d).open()).containsExactly("r1");
    }
}
