package dev.rota.coordinator.service.request;

import static dev.rota.coordinator.service.request.Requests.usage;
import static dev.rota.coordinator.service.request.Requests.version;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.plan.Patch;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.plan.self.SelfUpgradeRequest;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.request.RequestOptions;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ModuleChoice;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Validates plan requests and converts them to domain values. */
public final class PlanRequests {
    private static final int MAX_ASSUMPTIONS = 50;
    private static final int MAX_REASON = 500;
    private static final int MAX_NAME = 255;
    private static final int DEFAULT_PARALLEL = 10;

    private PlanRequests() {}

    public static PlanRequest read(CreatePlanRequest q) throws Refusal {
        return read(q, PlanDefaults.NONE);
    }

    public static PlanRequest read(CreatePlanRequest q, PlanDefaults inherited) throws Refusal {
        OperationRequest operation = operation(q);
        OptionRequests.validate(q);
        return new PlanRequest(q.getCluster(), operation, RequestOptions.read(q, inherited), q.getDryRun());
    }

    /** The request of a self-upgrade, which takes none of the options of a product's rollout. */
    public static SelfUpgradeRequest selfUpgrade(CreatePlanRequest q) throws Refusal {
        CreatePlanRequest others = q.toBuilder()
                .clearRequestId()
                .clearSelfUpgrade()
                .clearTo()
                .clearNodes()
                .clearExclude()
                .clearDryRun()
                .build();
        if (!others.equals(CreatePlanRequest.getDefaultInstance())) {
            throw usage("a self-upgrade takes only a version and a selection of nodes");
        }
        OptionRequests.validate(q);
        int parallel = q.getSelfUpgrade().getParallel();
        return new SelfUpgradeRequest(
                version(q.getTo()),
                RequestOptions.read(q, PlanDefaults.NONE).selection(),
                q.getSelfUpgrade().getPlatformsList(),
                parallel == 0 ? DEFAULT_PARALLEL : parallel,
                q.getDryRun());
    }

    /** The operations whose fields are set; a valid request has one. */
    static List<OperationKind> kinds(CreatePlanRequest q) {
        List<OperationKind> set = Arrays.stream(OperationKind.values())
                .filter(k -> requests(q, k))
                .toList();
        return set.isEmpty() ? List.of(OperationKind.UPGRADE) : set;
    }

    private static boolean selectsNodes(CreatePlanRequest q) {
        return q.getNodesCount() > 0 || q.getExcludeCount() > 0;
    }

    private static boolean requests(CreatePlanRequest q, OperationKind kind) {
        return switch (kind) {
            case UPGRADE -> !q.getTo().isEmpty();
            case ROLLBACK -> !q.getRollbackOf().isEmpty();
            case RESTORE -> !q.getRestoreNode().isEmpty() || q.getRejoinCount() > 0;
            case RESTART -> q.getRestart();
            case BACKUP -> q.getBackup();
            case RELOAD -> q.hasReload();
            case RECONFIGURE -> q.hasReconfigure();
            case PATCH -> q.hasPatch();
            case SELF_UPGRADE -> q.hasSelfUpgrade();
            case REPAIR, FINALIZE -> false;
        };
    }

    private static OperationRequest operation(CreatePlanRequest q) throws Refusal {
        List<OperationKind> kinds = kinds(q);
        if (kinds.size() > 1) {
            throw usage(
                    "a plan must be exactly one of: upgrade, rollback, restore, restart, backup, reconfigure, patch or reload");
        }
        if (selectsNodes(q)
                && Stream.of(OperationKind.ROLLBACK, OperationKind.RESTORE, OperationKind.BACKUP)
                        .anyMatch(kinds::contains)) {
            throw usage(
                    "--nodes and --exclude cannot be used for a " + kinds.get(0).label());
        }
        if (q.getDeferFinalize() && !kinds.contains(OperationKind.UPGRADE)) {
            throw usage("--defer-finalize can only be used for an upgrade");
        }
        if (q.getFromBackups() && !kinds.contains(OperationKind.ROLLBACK)) {
            throw usage("--from-backups needs --rollback-of");
        }
        SortedMap<String, String> assume = assumptions(q.getAssumeMap());
        String override = reason(q.getOverrideNotes(), "overriding the notes");
        String again = reason(q.getAgain(), "retrying a version that was rolled back");
        DataLossPolicy loss = new DataLossPolicy(q.getAcceptLoss(), q.getNoBackup(), q.getPauseWhenPrepared());
        return switch (kinds.get(0)) {
            case UPGRADE ->
                new OperationRequest.Upgrade(version(q.getTo()), q.getAllowDowngrade(), assume, override, again);
            case ROLLBACK -> new OperationRequest.Rollback(q.getRollbackOf(), loss, q.getFromBackups());
            case RESTORE ->
                q.getRejoinCount() > 0
                        ? rejoin(q, loss)
                        : new OperationRequest.Restore(q.getRestoreNode(), q.getRestoreBackup(), loss);
            case RESTART -> new OperationRequest.Restart();
            case BACKUP -> new OperationRequest.Backup();
            case RECONFIGURE ->
                new OperationRequest.Reconfigure(
                        q.getReconfigure().getRestart(), q.getReconfigure().getLastGood());
            case RELOAD -> reload(q.getReload());
            case PATCH ->
                new OperationRequest.Patch(
                        Patch.Reboot.of(q.getPatch().getReboot()).orElse(Patch.Reboot.WHEN_NEEDED),
                        q.getPatch().getSecurityOnly());
            case SELF_UPGRADE -> throw usage("a self-upgrade cannot be a step of a script");
            case REPAIR, FINALIZE -> throw new IllegalStateException("no field requests a repair or a finalization");
        };
    }

    private static OperationRequest.Rejoin rejoin(CreatePlanRequest q, DataLossPolicy loss) throws Refusal {
        if (!q.getRestoreNode().isEmpty() || !q.getRestoreBackup().isEmpty() || q.getNoBackup()) {
            throw usage("nodes that rejoin restore no backup, and their own backup cannot be left out");
        }
        return new OperationRequest.Rejoin(List.copyOf(new TreeSet<>(q.getRejoinList())), loss);
    }

    private static SortedMap<String, String> assumptions(Map<String, String> given) throws Refusal {
        if (given.size() > MAX_ASSUMPTIONS) {
            throw usage("expected at most " + MAX_ASSUMPTIONS + " assumptions, found " + given.size());
        }
        for (Map.Entry<String, String> e : given.entrySet()) {
            if (!e.getKey().matches("[a-z][a-z0-9._-]{0,31}") || !e.getValue().matches("\\S{1,63}")) {
                throw usage("'" + e.getKey() + "=" + e.getValue()
                        + "' is not a valid assumption: expected a name of lower-case"
                        + " letters, digits and ._- and a one-word value, such as storage=sql");
            }
        }
        return new TreeMap<>(given);
    }

    private static String reason(String why, String subject) throws Refusal {
        if (why.length() > MAX_REASON || (why.isBlank() && !why.isEmpty())) {
            throw usage("a reason of 1 to " + MAX_REASON + " characters is required for " + subject);
        }
        return why.strip();
    }

    private static OperationRequest.Reload reload(ModuleChoice c) throws Refusal {
        for (String name : c.getNamesList()) {
            if (name.isBlank() || name.length() > MAX_NAME || name.chars().anyMatch(Character::isWhitespace)) {
                throw usage("'" + name + "' is not a valid module name: expected 1 to " + MAX_NAME
                        + " characters without spaces");
            }
        }
        if (Stream.of(c.getArtifact(), c.getRelease(), c.getRollout())
                        .filter(from -> !from.isEmpty())
                        .count()
                > 1) {
            throw usage("give only one source of modules: uploaded files, a release or an earlier reload");
        }
        Optional<Version> release =
                c.getRelease().isEmpty() ? Optional.empty() : Optional.of(Requests.version(c.getRelease()));
        return new OperationRequest.Reload(c.getNamesList(), c.getArtifact(), release, c.getRollout(), c.getAttended());
    }
}
