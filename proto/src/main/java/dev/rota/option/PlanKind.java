package dev.rota.option;

import dev.rota.wire.operator.v1.ConfigurationChoice;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.CreatePlanRequestOrBuilder;
import dev.rota.wire.operator.v1.ModuleChoice;
import dev.rota.wire.operator.v1.PatchChoice;
import dev.rota.wire.operator.v1.SelfUpgradeChoice;
import java.util.List;
import java.util.stream.Stream;

/** The operations that a plan request can ask for. Each has its own set of options. */
public enum PlanKind {
    UPGRADE,
    ROLLBACK,
    RESTORE,
    REJOIN,
    RESTART,
    RECONFIGURE,
    PATCH,
    RELOAD,
    BACKUP,
    SELF_UPGRADE;

    public static PlanKind of(CreatePlanRequestOrBuilder request) {
        return Stream.of(values())
                .filter(kind -> kind.isAskedBy(request))
                .findFirst()
                .orElse(UPGRADE);
    }

    private boolean isAskedBy(CreatePlanRequestOrBuilder request) {
        return switch (this) {
            case UPGRADE -> false;
            case ROLLBACK -> !request.getRollbackOf().isEmpty();
            case RESTORE -> !request.getRestoreNode().isEmpty();
            case REJOIN -> request.getRejoinCount() > 0;
            case RESTART -> request.getRestart();
            case RECONFIGURE -> request.hasReconfigure();
            case PATCH -> request.hasPatch();
            case RELOAD -> request.hasReload();
            case BACKUP -> request.getBackup();
            case SELF_UPGRADE -> request.hasSelfUpgrade();
        };
    }

    /** A new request. An upgrade, a rollback, a restore and a rejoin are recognized only once their target is set. */
    public CreatePlanRequest.Builder request() {
        CreatePlanRequest.Builder request = CreatePlanRequest.newBuilder();
        return switch (this) {
            case UPGRADE, ROLLBACK, RESTORE, REJOIN -> request;
            case RESTART -> request.setRestart(true);
            case RECONFIGURE -> request.setReconfigure(ConfigurationChoice.getDefaultInstance());
            case PATCH -> request.setPatch(PatchChoice.getDefaultInstance());
            case RELOAD -> request.setReload(ModuleChoice.getDefaultInstance());
            case BACKUP -> request.setBackup(true);
            case SELF_UPGRADE -> request.setSelfUpgrade(SelfUpgradeChoice.getDefaultInstance());
        };
    }

    /** The options that its command takes. */
    public List<PlanOption> options() {
        return Stream.of(PlanOption.values())
                .filter(option -> option.appliesTo(this))
                .toList();
    }
}
