package dev.rota.coordinator.service;

import dev.rota.coordinator.runtime.loop.Refusal;

/**
 * Everything an operator can request, independent of the transport. Thread-safe.
 *
 * <p>Each method takes the caller that the transport authenticated, checks the role, validates the request and builds the response from
 * committed state. Unless stated otherwise, reading needs a viewer and writing an operator. A future fails with a {@link Refusal}; a method
 * that opens an {@code Upload} or a {@code Subscription} throws it. A future may fail on the event loop, so callbacks must not block.
 */
public record OperatorApi(
        StatusService status,
        CatalogueService releases,
        PlanService plans,
        RolloutService rollouts,
        RolloutStreamService streams,
        BackupService backups,
        ReplacedDataService replacedData,
        DataService data,
        ModuleService modules,
        ScriptService scripts,
        MembershipService coordinators,
        InventoryService inventory,
        CalendarService calendar,
        CalendarImportService imports,
        NotificationService notifications,
        DoctorService doctor,
        RecoveryService recovery) {}
