package dev.rota.coordinator.runtime.request;

import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ModuleChoice;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyStep;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Writes requests and remedies as command lines. */
public final class CommandLines {
    private final List<String> words = new ArrayList<>(List.of("rota"));

    private CommandLines(String... command) {
        words.addAll(List.of(command));
    }

    /** The command that makes the plan. */
    public static String plan(CreatePlanRequest q) {
        CommandLines line = operation(q)
                .option("--to", q.getTo())
                .option("--rollback-of", q.getRollbackOf())
                .flag("--from-backups", q.getFromBackups())
                .flag("--accept-loss", q.getAcceptLoss())
                .flag("--no-backup", q.getNoBackup())
                .option("--mode", q.getMode())
                .option("--nodes", String.join(",", q.getNodesList()))
                .option("--exclude", String.join(",", q.getExcludeList()))
                .number("--max-unavailable", q.getMaxUnavailable(), "")
                .number("--max-unavailable", q.getMaxUnavailablePercent(), "%")
                .number("--min-serving", q.getMinServing(), "")
                .number("--min-serving", q.getMinServingPercent(), "%")
                .number("--canary", q.getCanaryCount(), "")
                .option("--canary", String.join(",", q.getCanariesList()))
                .flag("--no-canary", q.getNoCanary())
                .option("--pause-after", q.getPauseAfterCanary() ? "canary" : "")
                .time("--gate-wait", q.hasGateWaitMs(), q.getGateWaitMs())
                .time("--stable", q.hasGateStableMs(), q.getGateStableMs())
                .time("--gate-retry", q.hasGateRetryMs(), q.getGateRetryMs())
                .time("--gate-every", q.hasGateEveryMs(), q.getGateEveryMs())
                .time("--between-stable", q.hasBetweenStableMs(), q.getBetweenStableMs())
                .time("--downtime-budget", q.hasDowntimeBudgetMs(), q.getDowntimeBudgetMs())
                .option(
                        "--failed-probes",
                        q.hasFailedProbesBudget() ? Integer.toUnsignedString(q.getFailedProbesBudget()) : "")
                .time("--blocked-limit", q.hasBlockedLimitMs(), q.getBlockedLimitMs())
                .time("--mixed-limit", q.getMixedLimitMs() != 0, q.getMixedLimitMs())
                .option("--on-failure", q.getFailure().getThen())
                .number("--retries", q.getFailure().getRetries(), "")
                .option("--retries", q.getNoRetries() ? "0" : "")
                .time(
                        "--retry-backoff",
                        q.getFailure().getBackoffMs() != 0,
                        q.getFailure().getBackoffMs())
                .option("--before-turn", q.getBeforeTurn())
                .option("--while-stopped", q.hasReload() ? "" : q.getWhileStopped())
                .option("--after-turn", q.getAfterTurn())
                .option("--in-window", q.getInWindow())
                .option("--at-close", q.getAtClose())
                .option("--image", q.getImage())
                .flag(q.getDeferFinalize() ? "--defer-finalize" : "--no-defer-finalize", q.hasDeferFinalize())
                .flag(q.getWatchDrained() ? "--watch-drained" : "--no-watch-drained", q.hasWatchDrained())
                .flag("--allow-downgrade", q.getAllowDowngrade())
                .option("--again", q.getAgain())
                .option("--override-notes", q.getOverrideNotes());
        new TreeMap<>(q.getAssumeMap()).forEach((name, value) -> line.option("--assume", name + "=" + value));
        return line.toString();
    }

    /** The command that makes an upgrade's plan and offers to apply it. With {@code --image} it would also add a release. */
    static String upgrade(CreatePlanRequest q) {
        return q.getImage().isEmpty() ? plan(q).replaceFirst("^rota plan", "rota upgrade") : plan(q);
    }

    private static CommandLines operation(CreatePlanRequest q) {
        if (q.hasSelfUpgrade()) {
            return new CommandLines("self-upgrade")
                    .number("--parallel", q.getSelfUpgrade().getParallel(), "");
        } else if (!q.getRestoreNode().isEmpty()) {
            return new CommandLines("nodes", "restore", q.getRestoreNode()).option("--backup", q.getRestoreBackup());
        } else if (q.getRejoinCount() > 0) {
            return new CommandLines("nodes", "rejoin", String.join(" ", q.getRejoinList()));
        } else if (q.hasReconfigure()) {
            return new CommandLines("reconfigure", q.getCluster())
                    .flag("--restart", q.getReconfigure().getRestart())
                    .flag("--last-good", q.getReconfigure().getLastGood());
        } else if (q.hasPatch()) {
            return new CommandLines("patch", q.getCluster())
                    .flag("--security-only", q.getPatch().getSecurityOnly())
                    .option("--reboot", q.getPatch().getReboot());
        } else if (q.hasReload()) {
            ModuleChoice c = q.getReload();
            // The path of uploaded files is not known.
            return new CommandLines("reload", q.getCluster())
                    .option("--modules", String.join(",", c.getNamesList()))
                    .option("--from", c.getArtifact().isEmpty() ? c.getRelease() + c.getRollout() : "SOURCE");
        }
        return new CommandLines(q.getBackup() ? "backup" : q.getRestart() ? "restart" : "plan", q.getCluster());
    }

    /** One command for all steps of a remedy. {@code bestRollback} means that {@code rota rollback} would take it. */
    public static String remedy(String cluster, Remedy remedy, boolean bestRollback) {
        if (remedy.getStepsCount() == 0) {
            return "";
        }
        RemedyStep step = remedy.getSteps(0);
        if (remedy.getStepsCount() == 1
                && !step.hasPlan()
                && !step.hasPrepare()
                && !(bestRollback && remedy.getPartial())) {
            return step.getCommand();
        }
        CommandLines line = bestRollback
                ? new CommandLines("rollback", cluster)
                : new CommandLines("recover", cluster, "--choose", remedy.getName());
        return line.flag("--accept-loss", !remedy.getLoses().isEmpty())
                .option("--reason", remedy.getNeedsReason() ? Steps.REASON : "")
                .toString();
    }

    private CommandLines flag(String name, boolean given) {
        if (given) {
            words.add(name);
        }
        return this;
    }

    /** The value as one word for a shell. */
    public static String word(String value) {
        return value.matches("[\\w.,:=/%+@-]*") ? value : "'" + value.replace("'", "'\\''") + "'";
    }

    private CommandLines option(String name, String value) {
        return flag(name + " " + word(value), !value.isEmpty());
    }

    private CommandLines number(String name, int value, String unit) {
        return option(name, value == 0 ? "" : value + unit);
    }

    private CommandLines time(String name, boolean given, int ms) {
        return flag(name + " " + (ms % 1000 == 0 ? ms / 1000 + "s" : ms + "ms"), given);
    }

    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
