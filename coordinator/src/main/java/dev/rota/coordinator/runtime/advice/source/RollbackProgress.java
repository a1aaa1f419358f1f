package dev.rota.coordinator.runtime.advice.source;

import com.google.common.collect.Lists;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.history.LastUpgrade;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.advice.model.Situation;
import java.util.stream.Stream;

/** How far a cluster is from the release before its last upgrade. */
record RollbackProgress(Situation s, LastUpgrade upgrade) {
    /** Whether nothing of the upgrade is left, and the nodes serve the previous release. */
    boolean complete() {
        boolean inProgress = s.active()
                .filter(r -> upgrade.involves(r) || r.plan().operation().recovers())
                .isPresent();
        boolean serves = requiredNodesServe() && s.nodes().anyMatch(s::inService) && !s.has(HoldCode.MEMBERS_DISAGREE);
        return !inProgress && undone() && serves && !furtherBack();
    }

    /** The nodes that a rollback must return to service. One that the upgrade left out may stay down. */
    Stream<String> requiredNodes() {
        return s.nodes().filter(node -> !upgrade.passedOver(node) || newer(node));
    }

    boolean requiredNodesServe() {
        return requiredNodes().allMatch(s::inService);
    }

    boolean newer(String node) {
        return s.release(node)
                .filter(release -> release.compareTo(upgrade.previous()) > 0)
                .isPresent();
    }

    /** Whether the operator has downgraded beyond the previous release, or is doing so. A rollback would then go forward. */
    boolean furtherBack() {
        boolean someAreOlder =
                requiredNodes().flatMap(node -> s.release(node).stream()).anyMatch(this::older);
        boolean downgrading = s.active()
                .filter(r -> !r.plan().operation().keepsReleaseAndData()
                        && older(r.plan().to()))
                .isPresent();
        return (someAreOlder && s.nodes().noneMatch(this::newer)) || downgrading;
    }

    private boolean older(Version release) {
        return release.compareTo(upgrade.previous()) < 0;
    }

    /** Whether every node has the previous release, and data that it can use. */
    boolean undone() {
        return s.nodes().noneMatch(this::newer) && !s.dataInDoubt() && !failsOnConvertedData();
    }

    /** Whether the previous release works on every node, on data whose format only the operator knows. A restore would lose its writes. */
    boolean returnedManually() {
        boolean worksEverywhere =
                requiredNodes().allMatch(node -> s.healthy(node) && s.passesSmokeTests(node) && !newer(node));
        return worksEverywhere
                && s.data()
                        .current(s.survey().nodes())
                        .filter(doubt -> RefusalCode.DATA_UNKNOWN.matches(doubt.code()))
                        .isPresent();
    }

    /** Whether the upgrade or its rollback has left a node out of service. */
    boolean hasLeftovers() {
        return s.leftovers().stream()
                .filter(leftover -> Compensation.TAKES_OUT.contains(leftover.phase()))
                .flatMap(leftover -> s.idle().rollout(leftover.rollout()).stream())
                .anyMatch(upgrade::involves);
    }

    /** Whether a node still fails the smoke test which showed that the new release had converted the data. */
    private boolean failsOnConvertedData() {
        boolean restoredSince = Lists.reverse(s.rollouts()).stream()
                .takeWhile(r -> !r.id().equals(upgrade.rollout().id()))
                .anyMatch(r -> r.plan().restoresBackups() && r.status() instanceof RolloutStatus.Succeeded);
        return !restoredSince
                && s.doubtAboutData().filter(failure -> failure.cluster().equals(s.name())).stream()
                        .flatMap(failure -> failure.nodes().entrySet().stream())
                        .anyMatch(failed -> fails(failed.getKey(), failed.getValue()));
    }

    private boolean fails(String node, String test) {
        return s.seen(node)
                .flatMap(NodeObservation::smoke)
                .filter(smoke -> smoke.failures().containsKey(test))
                .isPresent();
    }
}
