package dev.rota.coordinator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.rota.coordinator.grpc.transport.LeaderRedirect;
import dev.rota.wire.operator.v1.AuditEvent;
import dev.rota.wire.operator.v1.OperatorGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls every RPC of every service, as every kind of caller, on a whole coordinator. A new RPC needs a row here. */
@Tag("soak")
final class RoleTableTest {
    /** The identities of {@link Installation}, in the order of the table's columns, with their roles in the audit log. */
    private static final List<Map.Entry<String, String>> CALLERS = List.of(
            Map.entry("viewer", "viewer"),
            Map.entry("operator", "operator"),
            Map.entry("admin", "admin"),
            Map.entry("n1", "agent"),
            Map.entry("peer", "coordinator"),
            Map.entry(Installation.ANONYMOUS, "anonymous"));

    /**
     * Who is admitted with an empty request: viewer, operator, admin, agent, coordinator, no certificate. Then whether an admitted call
     * is in the audit log. Enroll is open to all, and then checks its token.
     */
    private static final String TABLE = """
            AccessControl/CreateToken        - - x - - -  audited
            AccessControl/DeleteToken        - - x - - -  audited
            AccessControl/ListIdentities     x x x - - -
            AccessControl/ListTokens         - - x - - -
            AccessControl/RevokeIdentity     - - x - - -  audited
            AgentLink/Connect                - - - x - -
            AgentLink/FetchArtifact          - - - x x -
            AgentLink/Identify               - - - x - -
            Audit/ListAuditEvents            x x x - - -
            AuthoritySharing/GetAuthorityKey - - - - x -
            Enrollment/Enroll                x x x x x x  audited
            Enrollment/GetAuthority          x x x x x x
            NodeInventory/AddNode            - - x - - -  audited
            NodeInventory/ChangeTestAccounts - - x - - -  audited
            NodeInventory/RemoveNode         - - x - - -  audited
            NodeInventory/ReplaceNode        - - x - - -  audited
            Operator/AcceptNodes             - x x - - -  audited
            NotesReviews/GetReview           x x x - - -
            NotesReviews/RecordReview        - x x - - -  audited
            Operator/AddCoordinator          - - x - - -  audited
            Operator/AddFreeze               - x x - - -  audited
            Operator/AddRelease              - x x - - -  audited
            Operator/AddWindow               - x x - - -  audited
            Operator/AdoptRecipe             - - x - - -  audited
            Operator/ApplyPlan               - x x - - -  audited
            Operator/ControlRollout          - x x - - -  audited
            Operator/ControlRun              - x x - - -  audited
            Operator/ControlStandingScript   - x x - - -  audited
            Operator/CreatePlan              - x x - - -  audited
            Operator/Diagnose                x x x - - -
            Operator/Explain                 x x x - - -
            Operator/FinalizeRollout         - x x - - -  audited
            Operator/GetCalendar             x x x - - -
            Operator/GetPlan                 x x x - - -
            Operator/GetRecovery             x x x - - -
            Operator/GetRelease              x x x - - -
            Operator/GetRollout              x x x - - -
            Operator/GetRun                  x x x - - -
            Operator/GetStatus               x x x - - -
            Operator/HoldAll                 - x x - - -  audited
            Operator/ImportCalendar          - x x - - -  audited
            Operator/ImportNotes             - x x - - -  audited
            Operator/ListBackups             x x x - - -
            Operator/ListCoordinators        x x x - - -
            Operator/ListModules             x x x - - -
            Operator/ListNodes               x x x - - -
            Operator/ListNotifications       x x x - - -
            Operator/ListReleases            x x x - - -
            Operator/ListRollouts            x x x - - -
            Operator/ListRuns                x x x - - -
            Operator/PreviewWindows          x x x - - -
            Operator/ReadLogs                x x x - - -
            Operator/ReleaseAll              - x x - - -  audited
            Operator/RemoveCoordinator       - - x - - -  audited
            Operator/RemoveFreeze            - x x - - -  audited
            Operator/RemoveRelease           - x x - - -  audited
            Operator/RemoveWindow            - x x - - -  audited
            Operator/Repair                  - x x - - -  audited
            Operator/RunScript               - x x - - -  audited
            Operator/StepDown                - - x - - -  audited
            Operator/TestNotification        - x x - - -  audited
            Operator/UploadModules           - x x - - -  audited
            Operator/WatchRollout            x x x - - -
            Operator/WatchRun                x x x - - -
            Operator/WithdrawRelease         - x x - - -  audited
            Peer/Describe                    - - - - x -
            Peer/Hold                        - - - - x -
            Peer/ShareNotices                - - - - x -
            PeerRecords/FetchStepLogs        - - - - x -
            PeerRecords/ForwardAuditEvents   - - - - x -
            PlanApprovals/ApprovePlan        - x x - - -  audited
            PlanApprovals/RejectPlan         - x x - - -  audited
            Rehearsals/CancelRehearsal       - x x - - -  audited
            Rehearsals/GetRehearsal          x x x - - -
            Rehearsals/OverrideRehearsal     - - x - - -  audited
            Rehearsals/StartRehearsal        - x x - - -  audited
            ReleaseSources/CheckReleases     - x x - - -  audited
            ReleaseSources/FetchRelease      - x x - - -  audited
            Renewal/RenewCertificate         x x x x - -  audited
            WebConsole/CreateConsoleLink     x x x - - -  audited
            WebConsole/GetHtmlReport         x x x - - -
            """;

    @TempDir
    Path directory;

    @Test
    void everyRpcAdmitsExactlyItsRolesAndEveryDenialIsAudited() throws Exception {
        try (Installation site = new Installation(directory, "c1")) {
            String leader = site.leader();
            List<String> rows = new ArrayList<>();
            Map<String, Long> denials = new TreeMap<>();
            for (MethodDescriptor<?, ?> method : methods()) {
                long before = admittedEvents(site.audit(leader));
                StringBuilder row = new StringBuilder("%-32s".formatted(name(method)));
                for (Map.Entry<String, String> caller : CALLERS) {
                    Status.Code code = call(site.channel(leader, caller.getKey()), method);
                    boolean denied = code == Status.Code.PERMISSION_DENIED || code == Status.Code.UNAUTHENTICATED;
                    denials.merge(caller.getValue(), denied ? 1L : 0L, Long::sum);
                    row.append(denied ? " -" : admitted(code));
                }
                rows.add(row + (admittedEvents(site.audit(leader)) > before ? "  audited" : ""));
            }

            List<String> expected = TABLE.lines().toList();
            assertThat(rows.stream().filter(row -> !expected.contains(row)))
                    .as("observed rows that the table lacks")
                    .isEmpty();
            assertThat(rows).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(site.audit(leader).stream()
                            .filter(e -> e.getOutcome().equals("denied"))
                            .collect(Collectors.toMap(AuditEvent::getRole, AuditEvent::getCount, Long::sum)))
                    .isEqualTo(denials);
        }
    }

    /** A follower has no agents and an older state, so any other answer from it would mislead. */
    @Test
    void aFollowerRedirectsEveryCallThatNeedsTheLeader() throws IOException, ReflectiveOperationException {
        try (Installation site = new Installation(directory, "c1", "c2", "c3")) {
            String leader = site.leader();
            String follower = leader.equals("c1") ? "c2" : "c1";
            await().atMost(Installation.PATIENCE)
                    .until(() -> redirects(site.channel(follower, "admin"), OperatorGrpc.getListReleasesMethod()));

            List<String> answered = methods().stream()
                    .filter(method -> CALLERS.stream()
                            .noneMatch(caller -> redirects(site.channel(follower, caller.getKey()), method)))
                    .map(RoleTableTest::name)
                    .toList();

            assertThat(answered)
                    .containsExactly(
                            "AgentLink/FetchArtifact",
                            "AgentLink/Identify",
                            "AuthoritySharing/GetAuthorityKey",
                            "Enrollment/GetAuthority",
                            "Peer/Describe",
                            "Peer/Hold",
                            "Peer/ShareNotices",
                            "PeerRecords/FetchStepLogs");
        }
    }

    private static boolean redirects(ManagedChannel channel, MethodDescriptor<?, ?> method) {
        StatusException end = outcome(channel, method);
        return end.getStatus().getCode() == Status.Code.UNAVAILABLE
                && end.getTrailers().containsKey(LeaderRedirect.LEADER);
    }

    /** A service that is not wired, or that fails on an empty request, matches no row. */
    private static String admitted(Status.Code code) {
        return switch (code) {
            case OK, INVALID_ARGUMENT, NOT_FOUND, FAILED_PRECONDITION -> " x";
            default -> " " + code;
        };
    }

    private static long admittedEvents(List<AuditEvent> events) {
        return events.stream()
                .filter(e -> !e.getOutcome().equals("denied") && !e.getRole().equals("automatic"))
                .mapToLong(AuditEvent::getCount)
                .sum();
    }

    private static List<MethodDescriptor<?, ?>> methods() throws ReflectiveOperationException {
        List<MethodDescriptor<?, ?>> methods = new ArrayList<>();
        ClassFileImporter generated = new ClassFileImporter().withImportOption(file -> file.contains("Grpc.class"));
        for (JavaClass service : generated.importPackages("dev.rota.wire")) {
            Object descriptor =
                    service.reflect().getMethod("getServiceDescriptor").invoke(null);
            methods.addAll(((ServiceDescriptor) descriptor).getMethods());
        }
        methods.sort(Comparator.comparing(RoleTableTest::name));
        return methods;
    }

    private static String name(MethodDescriptor<?, ?> method) {
        String full = method.getFullMethodName();
        return full.substring(full.lastIndexOf('.') + 1);
    }

    private static Status.Code call(ManagedChannel channel, MethodDescriptor<?, ?> method) {
        return outcome(channel, method).getStatus().getCode();
    }

    private static <Q, A> StatusException outcome(ManagedChannel channel, MethodDescriptor<Q, A> method) {
        CompletableFuture<StatusException> end = new CompletableFuture<>();
        ClientCall<Q, A> call = channel.newCall(method, CallOptions.DEFAULT.withDeadlineAfter(Installation.PATIENCE));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end.complete(status.asException(trailers));
                    }
                },
                new Metadata());
        call.request(Integer.MAX_VALUE);
        call.sendMessage(method.parseRequest(InputStream.nullInputStream()));
        call.halfClose();
        return end.join();
    }
}
