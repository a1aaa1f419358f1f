package dev.rota.coordinator.app;

import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.grpc.audit.AuditInterceptor;
import dev.rota.coordinator.grpc.audit.PeerRecordsClient;
import dev.rota.coordinator.grpc.audit.PeerRecordsEndpoint;
import dev.rota.coordinator.grpc.operator.OperatorServices;
import dev.rota.coordinator.logs.ReplicatedStepLogs;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.approval.ApprovalCommands;
import dev.rota.coordinator.runtime.audit.AuditRecorder;
import dev.rota.coordinator.runtime.audit.AutomaticChanges;
import dev.rota.coordinator.runtime.audit.StepLogReplicator;
import dev.rota.coordinator.runtime.loop.EventLoops;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.service.PlanService;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.audit.ApprovalService;
import dev.rota.coordinator.service.audit.AuditService;
import dev.rota.coordinator.service.audit.AuditTrail;
import io.grpc.BindableService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Wires the audit log, approvals and the copying of step logs. */
final class AuditWiring {
    private static final long FLUSH_MS = 500;
    private static final long LAST_FLUSH_SECONDS = 1;

    private final Coordinator coordinator;
    private final ReplicatedStepLogs logs;
    private final PeerRecordsClient peers = new PeerRecordsClient();
    private final AuditRecorder recorder;

    /** Call it before the coordinator starts, so that its first changes are audited. */
    AuditWiring(Coordinator coordinator, ReplicatedStepLogs logs) {
        this.coordinator = coordinator;
        this.logs = logs;
        Proposer proposer = coordinator.proposer();
        this.recorder = new AuditRecorder(proposer, coordinator.members(), peers, coordinator.clock());
        proposer.intercept(new AutomaticChanges(recorder, proposer, coordinator.members()));
        proposer.intercept(recorder);
    }

    static ReplicatedStepLogs stepLogs(Path data) throws IOException {
        return new ReplicatedStepLogs(DataLayout.logs(data), data.resolve("log-copies"));
    }

    /** Where every transport reports its calls. */
    AuditTrail trail() {
        return new AuditTrail(recorder, coordinator.stateReader());
    }

    AuditService service(RequestGate gate) {
        return new AuditService(gate, coordinator.stateReader(), recorder);
    }

    ApprovalService approvals(RequestGate gate, PlanService plans) {
        return new ApprovalService(
                gate,
                new ApprovalCommands(
                        coordinator.stateReader(), coordinator.config(), coordinator.proposer(), coordinator.clock()),
                plans);
    }

    /** Must precede every interceptor that denies calls. */
    AuditInterceptor interceptor() {
        return new AuditInterceptor(trail());
    }

    /** Starts the periodic work, and returns the services. */
    List<BindableService> start(
            PeerRecordsClient.Channels peerChannels,
            AuditService audit,
            ApprovalService approvals,
            ResourceStack resources) {
        peers.connect(peerChannels);
        ScheduledExecutorService thread = EventLoops.named("rota-audit");
        resources.add(() -> {
            thread.shutdownNow();
            recorder.flush().get(LAST_FLUSH_SECONDS, TimeUnit.SECONDS);
        });
        StateReader state = coordinator.stateReader();
        repeat(thread, FLUSH_MS, () -> {
            var unused = recorder.flush();
        });
        repeat(
                thread,
                StepLogReplicator.TICK.toMillis(),
                new StepLogReplicator(state, coordinator.members(), logs, peers)::replicate);

        return List.of(
                OperatorServices.audit(audit),
                OperatorServices.approvals(approvals),
                new PeerRecordsEndpoint(recorder, logs));
    }

    private static void repeat(ScheduledExecutorService thread, long millis, Runnable task) {
        var unused =
                thread.scheduleWithFixedDelay(EventLoops.guarded(thread, task), millis, millis, TimeUnit.MILLISECONDS);
    }
}
