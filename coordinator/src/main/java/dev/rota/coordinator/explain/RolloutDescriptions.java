package dev.rota.coordinator.explain;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.text.Text;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reconfiguration;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.history.RolloutNotices;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.turn.CanaryWatch;
import dev.rota.coordinator.rollout.turn.ClientAccess;
import dev.rota.coordinator.rollout.turn.TestsAfterUndo;
import dev.rota.coordinator.rollout.turn.TurnGates;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Self-contained sentences about plans and rollouts, for notifications and explanations. */
public final class RolloutDescriptions {
    private RolloutDescriptions() {}

    /** What a plan does, in the words of its operation. Lists, pages and notifications all use this. */
    public static String title(Plan p) {
        return switch (p.operation().kind()) {
            case UPGRADE, ROLLBACK, SELF_UPGRADE -> p.operation().label() + " " + p.from() + " -> " + p.to();
            case FINALIZE -> "finalization of " + p.to();
            case REPAIR, RESTART -> p.operation().label();
            case PATCH -> "operating system update";
            case BACKUP -> p.options().verify() ? "drill of the backup" : "backup";
            case RELOAD -> reload(p.reload().orElseThrow());
            case RECONFIGURE ->
                p.rollbackOf()
                        .map(id -> "undo of the reconfiguration " + id)
                        .orElse(p.returnsToLastGood() ? "return to the last good configuration" : "reconfiguration");
            case RESTORE ->
                p.rejoins()
                        ? "rejoining of " + NameLists.text(p.hops().get(0).detached())
                        : "restore of backup " + restoredBackup(p);
        };
    }

    /** The backup that a plan restores, as its hop and node; empty if it is not a restore. */
    public static String restoredBackup(Plan p) {
        return p.operation() instanceof Operation.Restore r && !p.rejoins() ? r.backup() + " of " + r.node() : "";
    }

    private static String reload(Reload reload) {
        String modules = NameLists.text(reload.names());
        String source = reload.artifact()
                .map(file -> file.fileName().equals(Reload.UPLOAD)
                        ? "upload " + Text.prefix(file.sha256(), 12)
                        : file.fileName())
                .orElse("the files on the nodes");
        return reload.rollbackOf()
                .map(id -> "undo of the reload " + id + " (" + modules + ")")
                .orElse("reload of " + modules + " from " + source);
    }

    /** The same with its cluster, as the subject of a sentence. */
    public static String does(Plan p) {
        return switch (p.operation().kind()) {
            case UPGRADE, ROLLBACK -> "the " + p.operation().label() + " of " + p.cluster() + " to " + p.to();
            case SELF_UPGRADE -> "the upgrade of Rota to " + p.to();
            case FINALIZE -> "the " + title(p) + " on " + p.cluster();
            case RELOAD, RESTORE -> "the " + title(p) + " in " + p.cluster();
            case REPAIR, RESTART, PATCH, BACKUP, RECONFIGURE -> "the " + title(p) + " of " + p.cluster();
        };
    }

    /** Names an upgrade, a reload or a reconfiguration for an operator who is about to undo it. */
    public static String change(RolloutState r) {
        Plan plan = r.plan();
        String what = plan.reload()
                .map(reload -> "the reload of " + NameLists.text(reload.names()))
                .or(() -> plan.reconfiguration().map(RolloutDescriptions::files))
                .orElse("the upgrade to " + plan.to());
        return r.id() + ", " + what + ", started by " + r.startedBy() + " at "
                + Instant.ofEpochSecond(r.startedAt().getEpochSecond());
    }

    private static String files(Reconfiguration change) {
        List<String> paths = change.nodes().values().stream()
                .flatMap(node -> node.files().keySet().stream())
                .distinct()
                .toList();
        return "the reconfiguration" + (paths.isEmpty() ? "" : " of " + NameLists.text(paths));
    }

    public static String started(RolloutState r) {
        boolean whole = r.plan().mode() == Mode.FULL_STOP;
        return r.startedBy() + " started " + does(r.plan()) + (whole ? ", as a full stop" : ", node by node");
    }

    /** A sentence suffix with the start of the next opening. */
    public static String next(Optional<Instant> next) {
        return next.map(t -> "; the next opening starts at " + t).orElse("");
    }

    /** Describes a node's completed turn. The previous state {@code was} supplies the hop's progress. */
    public static String done(RolloutState was, RolloutState r, String node) {
        if (r.rollbacks().containsKey(node) && isBackup(r)) {
            return node + " is serving again, without a backup";
        } else if (r.rollbacks().containsKey(node)) {
            return node + " was rolled back and is serving with " + HoldAnswers.before(was, node);
        }
        Duration watch = CanaryWatch.ofSmokeGate(was, node);
        if (!watch.isZero() && was.plan().monitoringPolicy().runsSmokeTests()) {
            return node + " has loaded the modules, and is now watched for " + Text.duration(watch);
        }
        PlannedHop hop = was.hop();
        long turns = was.plan().batchesOf(hop).stream()
                .flatMap(b -> b.lanes().stream())
                .filter(l -> l.has(Phase.VERIFY))
                .map(Plan.Lane::node)
                .distinct()
                .count();
        int over = was.facts().verified().size() + (was.facts().verified().contains(node) ? 0 : 1);
        String with = was.plan().operation().keepsReleaseAndData() ? "" : " with " + hop.to();
        return node + " finished its turn and is serving" + with + "; " + over + " of " + turns + " are done";
    }

    public static String finished(RolloutState r) {
        return outcome(r)
                + RolloutNotices.droppedFixes(r).map(notice -> "; " + notice).orElse("");
    }

    private static String outcome(RolloutState r) {
        String what = does(r.plan());
        if (r.status() instanceof RolloutStatus.Aborted a) {
            return what + " was aborted by " + a.by() + "; " + out(r);
        } else if (r.status() instanceof RolloutStatus.RolledBack && isBackup(r)) {
            return failedBackup(r) + "; " + out(r);
        } else if (r.status() instanceof RolloutStatus.RolledBack b) {
            String back = r.rollbacks().keySet().stream()
                    .map(n -> n + " to " + HoldAnswers.before(r, n))
                    .collect(Collectors.joining(", "));
            return what + " was rolled back (by " + b.by() + "): " + back + losses(r) + "; " + out(r) + untested(r);
        }
        return what + " succeeded" + (skips(r).isEmpty() ? "" : ", but without " + NameLists.text(skips(r)));
    }

    /** The engine ends a failed backup or drill like a rollback, although there is nothing to roll back. */
    public static boolean isBackup(RolloutState r) {
        return r.plan().operation() instanceof Operation.Backup;
    }

    static String failedBackup(RolloutState r) {
        return does(r.plan()) + " failed on " + NameLists.text(r.rollbacks().keySet());
    }

    /** A sentence suffix for a rollout that has rolled its turns back. No smoke gate follows that, so that none can stop it halfway. */
    static String untested(RolloutState r) {
        if (isBackup(r) || !r.plan().monitoringPolicy().runsSmokeTests()) {
            return "";
        }
        if (TestsAfterUndo.passed(r)) {
            return "; no smoke test newly fails on "
                    + NameLists.text(r.rollbacks().keySet()) + " after the rollback";
        }
        return TestsAfterUndo.failure(r)
                        .map(failure -> "; after the rollback, " + failure + "; ")
                        .orElse("; no smoke test ran after the rollback: ")
                + "run 'rota doctor " + r.plan().cluster() + "'";
    }

    /** A sentence suffix with the writes that the restores of a rollout's own rollback have taken out of service. */
    private static String losses(RolloutState r) {
        return r.history().stream()
                .filter(step -> step.back() && step.phase() == Phase.RESTORE)
                .map(StepRecord::node)
                .distinct()
                .filter(node -> !ClientAccess.keptAway(r, node))
                .flatMap(node -> r.backupOf(node).stream())
                .map(backup -> "; " + backup.node() + " lost what was written to it since " + r.timeOfBackup(backup))
                .collect(Collectors.joining());
    }

    /** What operators have skipped. A restore that was not allowed to keep the data is reported with the replaced data. */
    public static List<String> skips(RolloutState r) {
        return Stream.concat(
                        r.skipped().stream()
                                .filter(s -> s.turn() || (s.phase() != Phase.BACKUP && s.phase() != Phase.RESTORE))
                                .map(s -> (s.turn()
                                                ? "the turn"
                                                : "the " + s.phase().label() + " step") + " of " + s.node()),
                        r.history().stream()
                                .filter(step -> step.facts().containsKey(TurnGates.SKIPPED))
                                .map(step -> "the "
                                        + step.gate()
                                                .map(GatePurpose::label)
                                                .orElse(step.phase().label())
                                        + " gate of " + step.node()))
                .distinct()
                .toList();
    }

    private static String out(RolloutState r) {
        return r.facts().outOfService().isEmpty()
                ? "it left no node out of service"
                : "out of service: " + NameLists.text(r.facts().outOfService());
    }

    public static String added(Freeze f) {
        List<String> which = new ArrayList<>(f.scope().operations());
        f.scope().modes().forEach(m -> which.add(m.label()));
        String clusters = f.scope().clusters().isEmpty()
                ? "all clusters"
                : String.join(", ", f.scope().clusters());
        return f.by() + " added freeze " + f.name() + " for " + clusters
                + (which.isEmpty() ? "" : " (" + String.join(", ", which) + ")") + ", from " + f.from() + " to "
                + f.to()
                + ": " + f.reason();
    }
}
