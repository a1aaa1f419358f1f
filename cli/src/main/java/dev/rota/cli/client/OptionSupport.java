package dev.rota.cli.client;

import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.internal.CommandDefinition;
import dev.rota.wire.operator.v1.CoordinatorList;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Script;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Detects a coordinator that would ignore an option, as older versions do with unknown fields. */
final class OptionSupport {
    private static final int FEATURE_LEVEL = 7;
    private static final int DATA_RECORD_LEVEL = 8;
    static final int OBSERVED_DATA_LEVEL = 9;
    static final int RECONFIGURATION_LEVEL = 9;
    static final int BACKUPS_LEVEL = 10;
    static final int COORDINATOR_TOKENS_LEVEL = 10;
    private static final int COMMANDS_LEVEL = 10;

    private OptionSupport() {}

    /** Returns the plan if it honours the request. */
    static Plan require(CreatePlanRequest request, Plan plan, Supplier<CoordinatorList> coordinators) {
        boolean honoured = plan.hasScope()
                && Set.copyOf(plan.getScope().getNodesList()).equals(Set.copyOf(request.getNodesList()))
                && Set.copyOf(plan.getScope().getExcludeList()).equals(Set.copyOf(request.getExcludeList()));
        if (needed(request) && !honoured) {
            throw unsupported();
        }
        if (namesCommands(request) && plan.getTurnCommandsCount() == 0 && !supportsCommands(coordinators.get())) {
            throw unsupported("--before-turn, --while-stopped and --after-turn", COMMANDS_LEVEL);
        }
        return plan;
    }

    /** A script's plans are made and applied without this client, so the coordinators are asked first. */
    static void require(Script script, Supplier<CoordinatorList> coordinators) {
        if (script.getStepsList().stream().anyMatch(step -> needed(step.getOperation()))
                && coordinators.get().getFeatureLevel() < FEATURE_LEVEL) {
            throw unsupported();
        }
        boolean usesCommands = script.getRepeat()
                || script.getFinallyStepsCount() > 0
                || script.getStepsList().stream().anyMatch(step -> step.hasRun() || namesCommands(step.getOperation()));
        if (usesCommands) {
            requireLevel("run, finally, repeat and the commands of turns", COMMANDS_LEVEL, coordinators.get());
        }
    }

    private static boolean namesCommands(CreatePlanRequest request) {
        return Stream.of(request.getBeforeTurn(), request.getWhileStopped(), request.getAfterTurn())
                .anyMatch(name -> !name.isEmpty() && !name.equals(CommandDefinition.NONE));
    }

    private static boolean supportsCommands(CoordinatorList list) {
        return list.getFeatureLevel() >= COMMANDS_LEVEL;
    }

    /** Refuses an option of the data record unless the leader knows it. The leader itself checks the committed level. */
    static void requireDataRecord(String option, CoordinatorList list) {
        requireLevel(option, DATA_RECORD_LEVEL, list);
    }

    static void requireLevel(String option, int level, CoordinatorList list) {
        if (list.getFeatureLevel() < level
                && list.getCoordinatorsList().stream()
                        .noneMatch(c ->
                                c.getName().equals(list.getLeaderName()) && c.getSupportedFeatureLevel() >= level)) {
            throw unsupported(option, level);
        }
    }

    private static boolean needed(CreatePlanRequest request) {
        return request.getNodesCount() > 0 || request.getExcludeCount() > 0 || request.getDeferFinalize();
    }

    private static CommandFailure unsupported() {
        return unsupported("--nodes, --exclude and --defer-finalize", FEATURE_LEVEL);
    }

    private static CommandFailure unsupported(String options, int level) {
        return CommandFailure.of(
                ExitCode.REFUSED,
                "the coordinators are too old for " + options + "; nothing was started",
                "upgrade all coordinators; 'rota coordinators list' must show feature level " + level);
    }
}
