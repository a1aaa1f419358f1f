package dev.rota.coordinator.codec.domain;

import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reconfiguration;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.wire.journal.v1.NodeConfigurationRecord;
import dev.rota.wire.journal.v1.OperationRecord;
import dev.rota.wire.journal.v1.PatchChoiceRecord;
import dev.rota.wire.journal.v1.PlanRecord;
import dev.rota.wire.journal.v1.PlanRequestRecord;
import dev.rota.wire.journal.v1.ReconfigurationRecord;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The operation of a plan, and the request of a script step, to and from the journal. */
final class OperationCodec {
    /** Readers of formats 4 to 6 parse a version in every step, and script digests cover it. It is read only for an upgrade. */
    private static final String UNUSED_VERSION_FIELD = "0";

    private OperationCodec() {}

    /** Adds the plan's operation. The data of a rollback or restore is stored with the first hop. */
    static PlanRecord.Builder write(Plan plan, PlanRecord.Builder to) {
        to.setOperation(plan.operation().label());
        return switch (plan.operation().kind()) {
            case UPGRADE, ROLLBACK, RESTORE, RESTART, BACKUP, REPAIR, FINALIZE, SELF_UPGRADE -> to;
            case RECONFIGURE ->
                to.setReconfiguration(encode(plan.reconfiguration().orElseThrow()));
            case RELOAD -> to.setReload(ReloadCodec.encode(plan.reload().orElseThrow()));
            case PATCH -> to.setPatch(ReloadCodec.encode(plan.patch().orElseThrow()));
        };
    }

    static Operation read(PlanRecord r, PlannedHop first) {
        return switch (r.getOperation().isEmpty() ? impliedKind(r, first) : kind(r.getOperation())) {
            case UPGRADE -> new Operation.Upgrade();
            case ROLLBACK ->
                new Operation.Rollback(first.rollbackOf()
                        .orElseThrow(() -> new IllegalArgumentException("a rollback names no rollout"))
                        .rollout());
            case RESTORE -> restore(first);
            case RESTART -> new Operation.Restart();
            case BACKUP -> new Operation.Backup(first.mode() == Mode.FULL_STOP);
            case RECONFIGURE -> decode(r.getReconfiguration());
            case RELOAD -> ReloadCodec.decode(r.getReload(), first.rollbackOf().map(RollbackSource::rollout));
            case PATCH -> ReloadCodec.decode(r.getPatch());
            case REPAIR -> new Operation.Repair();
            case FINALIZE -> new Operation.Finalize();
            case SELF_UPGRADE -> new Operation.SelfUpgrade();
        };
    }

    /** Formats 1 to 6 do not name the operation. */
    private static OperationKind impliedKind(PlanRecord r, PlannedHop first) {
        if (r.hasPatch()) {
            return OperationKind.PATCH;
        }
        if (r.hasReload()) {
            return OperationKind.RELOAD;
        }
        if (r.hasTakesBack()) {
            return first.from().equals(first.to()) ? OperationKind.RESTORE : OperationKind.ROLLBACK;
        }
        List<Reason.Code> reasons = first.reasons().stream().map(Reason::code).toList();
        if (reasons.contains(Reason.Code.RESTART)) {
            return OperationKind.RESTART;
        }
        return reasons.contains(Reason.Code.LEFT_OVER) ? OperationKind.REPAIR : OperationKind.UPGRADE;
    }

    static OperationRecord encode(PlanRequest request) {
        OperationRecord.Builder b = OperationRecord.newBuilder()
                .setKind(request.operation().kind().label())
                .setRequest(OptionsCodec.encode(request.options())
                        .setCluster(request.cluster())
                        .setTo(UNUSED_VERSION_FIELD));
        return request.operation().accept(new ArgumentWriter(b)).build();
    }

    private static ReconfigurationRecord.Builder encode(Reconfiguration r) {
        ReconfigurationRecord.Builder b = ReconfigurationRecord.newBuilder()
                .setRestart(r.restart())
                .setLastGood(r.lastGood())
                .setRollbackOf(r.rollbackOf().orElse(""));
        r.nodes()
                .forEach((node, c) -> b.addNodesBuilder()
                        .setNode(node)
                        .setActivation(c.activation().label())
                        .setDigest(c.digest())
                        .addAllPaths(c.files().keySet())
                        .addAllChanges(c.files().values())
                        .addAllPending(c.pending()));
        return b;
    }

    private static Reconfiguration decode(ReconfigurationRecord r) {
        SortedMap<String, Reconfiguration.Change> nodes = new TreeMap<>();
        for (NodeConfigurationRecord n : r.getNodesList()) {
            SortedMap<String, String> files = new TreeMap<>();
            for (int i = 0; i < n.getPathsCount(); i++) {
                files.put(n.getPaths(i), n.getChanges(i));
            }
            Activation activation = Activation.of(n.getActivation())
                    .orElseThrow(() -> PlanCodec.unknown("activation", n.getActivation()));
            nodes.put(
                    n.getNode(),
                    new Reconfiguration.Change(activation, n.getDigest(), files, List.copyOf(n.getPendingList())));
        }
        return new Reconfiguration(
                nodes,
                r.getRestart(),
                r.getLastGood(),
                Optional.of(r.getRollbackOf()).filter(id -> !id.isEmpty()));
    }

    static PlanRequest decode(OperationRecord r) {
        PlanRequestRecord q = r.getRequest();
        OperationKind kind = kind(r.getKind());
        OperationRequest operation = switch (kind) {
            case UPGRADE ->
                new OperationRequest.Upgrade(
                        Version.parse(q.getTo()),
                        q.getAllowDowngrade(),
                        new TreeMap<>(q.getAssumeMap()),
                        "",
                        q.getAgain());
            case RESTART -> new OperationRequest.Restart();
            case BACKUP -> new OperationRequest.Backup();
            case RECONFIGURE ->
                new OperationRequest.Reconfigure(
                        r.getReconfiguration().getRestart(),
                        r.getReconfiguration().getLastGood());
            case RELOAD ->
                new OperationRequest.Reload(
                        r.getModulesList(),
                        "",
                        r.getRelease().isEmpty() ? Optional.empty() : Optional.of(Version.parse(r.getRelease())),
                        "");
            case PATCH ->
                new OperationRequest.Patch(
                        ReloadCodec.reboot(r.getPatch().getReboot()),
                        r.getPatch().getSecurityOnly());
            case ROLLBACK, RESTORE, REPAIR, FINALIZE, SELF_UPGRADE -> throw notScriptable(kind);
        };
        return new PlanRequest(q.getCluster(), operation, OptionsCodec.decode(q), false);
    }

    private static OperationKind kind(String label) {
        return OperationKind.of(label).orElseThrow(() -> PlanCodec.unknown("operation", label));
    }

    private static IllegalArgumentException notScriptable(OperationKind kind) {
        return PlanCodec.unknown("script operation", kind.label());
    }

    private record ArgumentWriter(OperationRecord.Builder to)
            implements OperationRequest.Visitor<OperationRecord.Builder, RuntimeException> {
        @Override
        public OperationRecord.Builder upgrade(OperationRequest.Upgrade r) {
            return to.setRequest(to.getRequest().toBuilder()
                    .setTo(r.to().text())
                    .setAllowDowngrade(r.allowDowngrade())
                    .putAllAssume(r.assume())
                    .setAgain(r.again()));
        }

        @Override
        public OperationRecord.Builder rollback(OperationRequest.Rollback r) {
            throw notScriptable(r.kind());
        }

        @Override
        public OperationRecord.Builder restore(OperationRequest.Restore r) {
            throw notScriptable(r.kind());
        }

        @Override
        public OperationRecord.Builder rejoin(OperationRequest.Rejoin r) {
            throw notScriptable(r.kind());
        }

        @Override
        public OperationRecord.Builder restart(OperationRequest.Restart r) {
            return to;
        }

        @Override
        public OperationRecord.Builder backup(OperationRequest.Backup r) {
            return to;
        }

        @Override
        public OperationRecord.Builder reconfigure(OperationRequest.Reconfigure r) {
            return to.setReconfiguration(
                    ReconfigurationRecord.newBuilder().setRestart(r.restart()).setLastGood(r.lastGood()));
        }

        @Override
        public OperationRecord.Builder reload(OperationRequest.Reload r) {
            return to.addAllModules(r.names())
                    .setRelease(r.release().map(Version::text).orElse(""));
        }

        @Override
        public OperationRecord.Builder patch(OperationRequest.Patch r) {
            return to.setPatch(
                    PatchChoiceRecord.newBuilder().setReboot(r.reboot().label()).setSecurityOnly(r.securityOnly()));
        }
    }

    private static Operation.Restore restore(PlannedHop hop) {
        RollbackSource source = hop.rollbackOf()
                .filter(named -> named.restores() || !named.detached().isEmpty())
                .orElseThrow(() -> new IllegalArgumentException("a restore names no backup"));
        return source.restores()
                ? new Operation.Restore(source.restored().firstKey(), source.hopId())
                : new Operation.Restore(source.detached().get(0), "");
    }
}
