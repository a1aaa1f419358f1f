package dev.rota.coordinator.plan.rehearsal;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.rehearsal.HopTrial;
import dev.rota.coordinator.domain.rehearsal.Rehearsal;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what the rehearsals of a cluster mean for its upgrade plans. */
public final class RehearsalRules {
    private static final int CITED_CHANGES = 3;

    private RehearsalRules() {}

    /** The reason for a full stop, if a rehearsal of the hop found that old nodes do not survive it. */
    public static Optional<Reason> hazard(
            Rehearsals rehearsals, String cluster, Version from, Version to, Release.ArtifactRef artifact) {
        return rehearsals
                .hazard(cluster, from, to, artifact.sha256())
                .map(trial -> new Reason(Reason.Code.SCHEMA_HAZARD, evidence(trial), true));
    }

    /** Why a rollback of the hop needs the backup, if a rehearsal found that. */
    public static Optional<String> conversion(
            Rehearsals rehearsals, String cluster, Version from, Version to, Release.ArtifactRef artifact) {
        return rehearsals
                .conversion(cluster, from, to, artifact.sha256())
                .map(trial -> "rehearsal " + trial.rehearsal().id() + " found that a rollback from " + to + " to "
                        + from + " needs the backup: " + trial.rollback().cause());
    }

    private static String evidence(HopTrial trial) {
        List<RehearsalReport.SchemaChange> all = trial.breakingChanges();
        if (all.isEmpty()) {
            return "rehearsal " + trial.rehearsal().id() + " found that "
                    + trial.hop().from() + " and " + trial.hop().to() + " do not work together: "
                    + trial.together().cause();
        }
        return "rehearsal " + trial.rehearsal().id() + " found that nodes on "
                + trial.hop().from() + " cannot use the schema of "
                + trial.hop().to() + ": "
                + all.stream()
                        .limit(CITED_CHANGES)
                        .map(c -> c.object() + " (" + c.store() + ") " + c.change())
                        .collect(Collectors.joining("; "))
                + (all.size() > CITED_CHANGES ? "; and more" : "");
    }

    /** Whether a plan is an upgrade, or a rollback to a newer release (such as the rollback of a rollback). */
    public static boolean upgrades(Plan plan) {
        return plan.operation() instanceof Operation.Upgrade
                || (plan.operation() instanceof Operation.Rollback && plan.to().compareTo(plan.from()) > 0);
    }

    /** The refusal of a soft rollback to a newer release. Its planner takes the mode from the rollout that it rolls back. */
    public static Refused softForbidden(Plan plan, String why) {
        return new Refused(
                RefusalCode.SOFT_FORBIDDEN,
                "plan " + plan.shortId() + " upgrades to " + plan.to() + " again in soft mode, but " + why
                        + "; make a new plan with --mode full-stop");
    }

    /** Why a rehearsal keeps a plan from starting; empty if none does. */
    public static Optional<Refused> obstacle(Rehearsals rehearsals, Plan plan) {
        if (!applies(rehearsals, plan)) {
            return Optional.empty();
        }
        return rehearsals
                .running(plan.cluster())
                .map(RehearsalRules::inProgress)
                .or(() -> failure(rehearsals, plan).map(RehearsalRules::failed))
                .or(() -> staleness(rehearsals, plan)
                        .map(why -> plan.rollbackOf().isPresent()
                                ? softForbidden(plan, why)
                                : new Refused(
                                        RefusalCode.STALE_PLAN,
                                        "plan " + plan.shortId() + " is stale: " + why + "; make a new plan")));
    }

    /** The refusal of anything that must wait for a running rehearsal. */
    public static Refused inProgress(Rehearsal r) {
        return new Refused(
                RefusalCode.REHEARSAL_RUNNING,
                "rehearsal " + r.id() + " of cluster " + r.cluster() + " is running on " + r.node()
                        + "; follow it with 'rota rehearse show " + r.id() + " --wait', or end it with 'rota rehearse"
                        + " cancel " + r.id() + "'");
    }

    private static Refused failed(Rehearsal r) {
        return new Refused(
                RefusalCode.REHEARSAL_FAILED,
                "rehearsal " + r.id() + " failed on " + r.node() + "; see 'rota rehearse show " + r.id()
                        + "', fix the cause and rehearse" + " again, or have an admin run 'rota rehearse override "
                        + r.id() + " --reason TEXT'");
    }

    /** The failed rehearsal that blocks a plan. */
    public static Optional<Rehearsal> failure(Rehearsals rehearsals, Plan plan) {
        return plan.hops().stream()
                .filter(hop -> applies(rehearsals, plan))
                .flatMap(hop -> rehearsals.failures(plan, hop).stream())
                .map(HopTrial::rehearsal)
                .findFirst();
    }

    /** The hazards of the hops whose mode an earlier rule has decided, so that the plan would not name them. */
    public static List<String> unnamedHazards(Rehearsals rehearsals, Plan plan) {
        return plan.hops().stream()
                .filter(hop -> applies(rehearsals, plan) && hop.mode() == Mode.FULL_STOP)
                .flatMap(hop -> hazard(rehearsals, plan.cluster(), hop.from(), hop.to(), hop.artifact())
                        .filter(reason -> !hop.reasons().contains(reason))
                        .stream())
                .map(reason -> reason.sentence() + " [" + reason.code() + "]")
                .toList();
    }

    /** Why later rehearsals make a plan stale. A hazard contradicts a soft hop, and a hop that promises a rollback on the new data. */
    private static Optional<String> staleness(Rehearsals rehearsals, Plan plan) {
        return plan.hops().stream()
                .filter(hop -> hop.mode() == Mode.SOFT
                        || (plan.rollbackOf().isEmpty() && hop.rollbackPath().readsNewerData()))
                .flatMap(hop -> hazard(rehearsals, plan.cluster(), hop.from(), hop.to(), hop.artifact()).stream())
                .map(Reason::sentence)
                .findFirst()
                .or(() -> plan.hops().stream()
                        .filter(hop -> plan.rollbackOf().isEmpty()
                                && !hop.rollbackPath().needsBackup())
                        .filter(hop ->
                                hop.mode() == Mode.SOFT || hop.rollbackPath().readsNewerData())
                        .flatMap(hop ->
                                conversion(rehearsals, plan.cluster(), hop.from(), hop.to(), hop.artifact()).stream())
                        .findFirst())
                .or(() -> RehearsedDurations.shortAllowance(rehearsals, plan)
                        .filter(why -> plan.rollbackOf().isEmpty()));
    }

    /** The rehearsal to show with a plan: the one that blocks it, else the newest with a verdict, else the newest. */
    public static Optional<Rehearsal> deciding(Rehearsals rehearsals, Plan plan) {
        if (!applies(rehearsals, plan)) {
            return Optional.empty();
        }
        return rehearsals
                .running(plan.cluster())
                .or(() -> failure(rehearsals, plan))
                .or(() -> newest(verdicts(rehearsals, plan)))
                .or(() -> newest(rehearsals, plan))
                .or(() -> newest(plan.hops().stream()
                        .flatMap(h ->
                                rehearsals
                                        .hazard(
                                                plan.cluster(),
                                                h.from(),
                                                h.to(),
                                                h.artifact().sha256())
                                        .stream())));
    }

    /** The newest rehearsal of any hop of a plan. */
    public static Optional<Rehearsal> newest(Rehearsals rehearsals, Plan plan) {
        return applies(rehearsals, plan)
                ? newest(plan.hops().stream().flatMap(hop -> rehearsals.trials(plan, hop).stream()))
                : Optional.empty();
    }

    private static Optional<Rehearsal> newest(Stream<HopTrial> trials) {
        return trials.map(HopTrial::rehearsal).max(Comparator.comparingLong(Rehearsal::sequence));
    }

    /** The parts of a plan that differ from what a rehearsal was given. */
    public static List<String> notCovered(Rehearsals rehearsals, Rehearsal rehearsal, Plan plan) {
        if (!rehearsal.recipeDigest().equals(plan.recipeDigest())) {
            return List.of("this revision of the recipe");
        }
        List<String> parts = new ArrayList<>();
        for (PlannedHop hop : plan.hops()) {
            Optional<HopTrial> trial = rehearsals.trials(plan, hop).stream()
                    .filter(t -> t.rehearsal().id().equals(rehearsal.id()))
                    .findFirst();
            if (trial.isEmpty()) {
                parts.add("the hop to " + hop.to());
            } else if (!sameSql(trial.get(), plan, hop)) {
                parts.add("this plan's SQL for " + hop.to());
            }
        }
        return List.copyOf(parts);
    }

    private static boolean sameSql(HopTrial trial, Plan plan, PlannedHop hop) {
        return trial.hop().sqlDigest().equals(RehearsalScope.of(plan, hop).digest());
    }

    private static Stream<HopTrial> verdicts(Rehearsals rehearsals, Plan plan) {
        return applies(rehearsals, plan)
                ? plan.hops().stream().flatMap(hop -> rehearsals.verdict(plan, hop).stream())
                : Stream.empty();
    }

    private static boolean applies(Rehearsals rehearsals, Plan plan) {
        return upgrades(plan) && !rehearsals.all().isEmpty();
    }
}
