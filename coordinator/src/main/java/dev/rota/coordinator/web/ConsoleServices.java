package dev.rota.coordinator.web;

import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.ReleaseSourceService;
import dev.rota.coordinator.service.audit.ApprovalService;
import dev.rota.coordinator.service.audit.AuditService;
import dev.rota.coordinator.service.audit.AuditTrail;
import dev.rota.coordinator.service.console.ConsoleQueries;
import dev.rota.coordinator.service.console.SessionService;
import dev.rota.coordinator.service.rehearsal.RehearsalService;
import dev.rota.coordinator.service.remedy.RemedyService;
import dev.rota.coordinator.service.review.ReviewService;
import dev.rota.coordinator.web.oidc.IdentityProvider;

/** The service layer as the console uses it. These are the instances that serve gRPC. */
public record ConsoleServices(
        OperatorApi api,
        ApprovalService approvals,
        ReviewService reviews,
        RehearsalService rehearsals,
        RemedyService remedies,
        ReleaseSourceService sources,
        AuditService audit,
        ConsoleQueries queries,
        SessionService sessions,
        IdentityProvider provider,
        AuditTrail trail,
        CoordinatorMembers members,
        Clock clock) {}
