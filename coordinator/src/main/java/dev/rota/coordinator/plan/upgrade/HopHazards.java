package dev.rota.coordinator.plan.upgrade;

import dev.rota.contract.version.Change;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.layout.BatchLayout;
import dev.rota.coordinator.plan.mode.ModeDecision;
import dev.rota.coordinator.plan.path.Hop;
import dev.rota.coordinator.plan.rehearsal.RehearsalRules;
import java.util.List;
import java.util.Optional;

/**
 * What rehearsals and earlier rollouts have shown about a hop.
 *
 * @param failure how it has failed in production
 * @param conversion the evidence that it converts the data
 * @param forbidsSoft why old and new nodes must not run together
 */
record HopHazards(Optional<String> failure, Optional<String> conversion, Optional<Reason> forbidsSoft) {
    static HopHazards of(PlanInputs in, Hop hop, Release target, Rehearsals rehearsals, List<HopFailure> failures) {
        String cluster = in.cluster().name();
        Optional<String> mixed = seen(in, hop, failures, HopFailure.Kind.MIXED);
        Optional<String> unreadable = seen(in, hop, failures, HopFailure.Kind.DATA);
        Optional<String> conversion = RehearsalRules.conversion(
                        rehearsals, cluster, hop.from(), hop.to(), target.artifact())
                .or(() -> unreadable);
        // In soft mode, later nodes may back up converted data. Nodes that join need only the first backup.
        boolean needsLaterBackups = in.recipe().clustering().dataShared() || !BatchLayout.joins(in.recipe());
        Optional<String> otherHazard = mixed.or(() -> conversion.filter(why -> needsLaterBackups));
        Optional<Reason> forbidsSoft = RehearsalRules.hazard(
                        rehearsals, cluster, hop.from(), hop.to(), target.artifact())
                .or(() -> otherHazard.map(why -> new Reason(Reason.Code.SCHEMA_HAZARD, why, true)));
        return new HopHazards(unreadable.or(() -> mixed), conversion, forbidsSoft);
    }

    boolean converts() {
        return forbidsSoft.isPresent() || conversion.isPresent();
    }

    /** The evidence that the reasons for the hop's mode do not mention. */
    List<String> warnings(ModeDecision decision) {
        Optional<String> unmentioned = forbidsSoft.isEmpty()
                ? conversion
                : failure.filter(why -> !decision.reasons().contains(forbidsSoft.get()));
        return unmentioned.stream().toList();
    }

    /** Describes the evidence from production against the hop, or against the upgrade that it reverses. */
    private static Optional<String> seen(PlanInputs in, Hop hop, List<HopFailure> failures, HopFailure.Kind kind) {
        boolean down = hop.change() == Change.DOWNGRADE;
        return in.release(down ? hop.from() : hop.to())
                .map(newer -> new HopFailure.Key(
                        in.recipe().name(),
                        down ? hop.to() : hop.from(),
                        newer.version(),
                        newer.artifact().sha256()))
                .flatMap(key -> failures.stream()
                        .filter(f -> f.hop().equals(key) && f.kind() == kind)
                        .findFirst())
                .map(HopFailure::withRemedy);
    }
}
