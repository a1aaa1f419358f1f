package dev.rota.coordinator.grpc;

import dev.rota.coordinator.runtime.Refusal;

/**
 * Everything an operator can request, independent of the transport. Thread-safe.
 *
 * <p>Each method takes the caller that the transport authenticated, checks the role, validates the request and builds the response from
 * committed state. Unless stated otherwise, reading needs a viewer and writing an operator. A future fails with a {@link Refusal}; a method
 * that opens an {@link Upload} or a {@link Subscription} throws it. A future may fail on the event loop, so callbacks must not block.
 */
public record OperatorApi(
        StatusCalls status,
        ReleaseCalls releases,
        PlanCalls plans,
        RolloutCalls rollouts,
        RolloutStreams streams,
        BackupCalls backups,
        ModuleCalls modules,
        ScriptCalls scripts,
        CoordinatorCalls coordinators,
        CalendarCalls calendar,
        ImportCalls imports,
        NotificationCalls notifications,
        DoctorCalls doctor) {}
