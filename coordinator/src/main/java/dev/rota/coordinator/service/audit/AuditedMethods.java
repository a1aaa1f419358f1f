package dev.rota.coordinator.service.audit;

import com.google.protobuf.Descriptors;
import com.google.protobuf.Message;
import dev.rota.wire.agent.v1.ReturnRequest;
import dev.rota.wire.operator.v1.RunScriptRequest;
import java.util.Map;
import java.util.Set;

/** Distinguishes changes from reads. A method is a change unless it is declared here, so that a new one is audited from the start. */
public final class AuditedMethods {
    /** Methods that change nothing, and the routine traffic of agents and coordinators, by service. */
    private static final Map<String, Set<String>> UNCHANGING = Map.ofEntries(
            Map.entry(
                    "rota.operator.v1.Operator",
                    Set.of(
                            "Diagnose",
                            "Explain",
                            "GetCalendar",
                            "GetPlan",
                            "GetRecovery",
                            "GetRelease",
                            "GetRollout",
                            "GetRun",
                            "GetStatus",
                            "ListBackups",
                            "ListCoordinators",
                            "ListModules",
                            "ListNodes",
                            "ListNotifications",
                            "ListReleases",
                            "ListRollouts",
                            "ListRuns",
                            "PreviewWindows",
                            "ReadLogs",
                            "WatchRollout",
                            "WatchRun")),
            Map.entry("rota.operator.v1.AccessControl", Set.of("ListIdentities", "ListTokens")),
            Map.entry("rota.operator.v1.Audit", Set.of("ListAuditEvents")),
            Map.entry("rota.operator.v1.NotesReviews", Set.of("GetReview")),
            Map.entry("rota.operator.v1.WebConsole", Set.of("GetHtmlReport")),
            Map.entry("rota.operator.v1.Remedies", Set.of("FollowRemedy")),
            Map.entry("rota.operator.v1.Rehearsals", Set.of("GetRehearsal")),
            Map.entry("rota.enrollment.v1.Enrollment", Set.of("GetAuthority")),
            Map.entry("rota.agent.v1.AgentLink", Set.of("Connect", "FetchArtifact", "Identify")),
            Map.entry("rota.peer.v1.Peer", Set.of("Describe", "Hold", "ShareNotices")),
            Map.entry("rota.peer.v1.AuthoritySharing", Set.of("GetAuthorityKey")),
            Map.entry("rota.peer.v1.PeerRecords", Set.of("FetchStepLogs", "ForwardAuditEvents")));

    private AuditedMethods() {}

    /** Whether a method of the service with this full name may change something. */
    public static boolean changes(String service, String method) {
        return !UNCHANGING.getOrDefault(service, Set.of()).contains(method);
    }

    /** Whether a request only asks what its method would do. */
    static boolean isPreview(Message request) {
        Descriptors.FieldDescriptor dryRun = request.getDescriptorForType().findFieldByName("dry_run");
        return (dryRun != null && request.getField(dryRun).equals(true))
                || (request instanceof RunScriptRequest script && script.getCheck())
                || (request instanceof ReturnRequest follow
                        && !follow.getRollout().isEmpty());
    }
}
