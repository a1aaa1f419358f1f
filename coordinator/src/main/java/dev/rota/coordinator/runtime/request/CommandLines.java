package dev.rota.coordinator.runtime.request;

import dev.rota.internal.ShellWords;
import dev.rota.option.PlanKind;
import dev.rota.option.PlanOption;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ModuleChoice;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Writes requests and remedies as command lines. */
public final class CommandLines {
    private final List<String> words = new ArrayList<>(List.of("rota"));

    private CommandLines(String... command) {
        words.addAll(List.of(command));
    }

    /** The command that makes the plan. */
    public static String plan(CreatePlanRequest q) {
        PlanKind kind = PlanKind.of(q);
        CommandLines line = operation(kind, q);
        CreatePlanRequest.Builder typed = q.toBuilder();
        if (kind == PlanKind.RELOAD) {
            ModuleChoice c = q.getReload();
            // The path of uploaded files is not known.
            typed.getReloadBuilder().setRelease(c.getArtifact().isEmpty() ? c.getRelease() + c.getRollout() : "SOURCE");
        }
        for (PlanOption option : kind.options()) {
            option.arguments(typed).forEach(argument -> line.words.add(ShellWords.quote(argument)));
        }
        return line.toString();
    }

    /** The command that makes an upgrade's plan and offers to apply it. With {@code --image} it would also add a release. */
    static String upgrade(CreatePlanRequest q) {
        return q.getImage().isEmpty() ? plan(q).replaceFirst("^rota plan", "rota upgrade") : plan(q);
    }

    private static CommandLines operation(PlanKind kind, CreatePlanRequest q) {
        return switch (kind) {
            case UPGRADE, ROLLBACK -> new CommandLines("plan", q.getCluster());
            case RESTORE -> new CommandLines("nodes", "restore", q.getRestoreNode());
            case REJOIN -> new CommandLines("nodes", "rejoin", String.join(" ", q.getRejoinList()));
            case SELF_UPGRADE -> new CommandLines("self-upgrade");
            case RESTART, RECONFIGURE, PATCH, RELOAD, BACKUP ->
                new CommandLines(kind.name().toLowerCase(Locale.ROOT), q.getCluster());
        };
    }

    /** One command for all steps of a remedy. {@code bestRollback} means that {@code rota rollback} would take it, given the {@code upgrade} if that must be named. */
    public static String remedy(String cluster, Remedy remedy, boolean bestRollback, Optional<String> upgrade) {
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
                ? new CommandLines("rollback", cluster).flag("--of " + upgrade.orElse(""), upgrade.isPresent())
                : new CommandLines("recover", cluster, "--choose", remedy.getName());
        return line.flag("--accept-loss", !remedy.getLoses().isEmpty())
                .flag("--reason " + Steps.REASON, remedy.getNeedsReason())
                .toString();
    }

    private CommandLines flag(String name, boolean given) {
        if (given) {
            words.add(name);
        }
        return this;
    }

    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
