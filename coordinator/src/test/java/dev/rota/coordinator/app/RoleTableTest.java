package dev.rota.coordinator.app;

import static dev.rota.coordinator.app.RoleTable.methods;
import static dev.rota.coordinator.app.RoleTable.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.grpc.transport.LeaderRedirect;
import dev.rota.coordinator.security.Identity;
import dev.rota.enrollment.RotaCertificates;
import dev.rota.wire.enrollment.v1.RenewCertificateRequest;
import dev.rota.wire.enrollment.v1.RenewalGrpc;
import dev.rota.wire.operator.v1.AuditEvent;
import dev.rota.wire.operator.v1.OperatorGrpc;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls every RPC of every service, as every kind of caller, on a whole coordinator. See {@link RoleTable}. */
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
                rows.add((row
                                + "  %-3s".formatted(RoleTable.scope(method))
                                + (admittedEvents(site.audit(leader)) > before ? "  audited" : ""))
                        .strip());
            }

            List<String> expected = RoleTable.ROWS.lines().toList();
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

    /** {@link ClusterRightsTest} also makes the calls about rollouts and runs that exist. */
    @Test
    void aLimitedCertificateGetsExactlyTheStatedScope()
            throws IOException, CertificateException, ReflectiveOperationException {
        try (Installation site = new Installation(directory, "c1")) {
            String leader = site.leader();
            site.issue("chat-admin", "admin:chat");
            site.issue("wiki-admin", "admin:wiki");
            Map<String, String> request = RoleTable.aboutChat("abcdef");
            for (MethodDescriptor<?, ?> method : methods()) {
                String scope = RoleTable.scope(method);
                boolean open = scope.equals("any");
                assertThat(RoleTable.call(site.channel(leader, "wiki-admin"), method, request)
                                .denied())
                        .as(name(method))
                        .isEqualTo(!open);
                if (!scope.equals("own")) {
                    assertThat(RoleTable.call(site.channel(leader, "chat-admin"), method, request)
                                    .denied())
                            .as(name(method))
                            .isEqualTo(!open);
                }
            }
            assertThat(site.audit(leader)).extracting(AuditEvent::getRole).contains("admin:wiki");
            assertThat(RotaCertificates.parse(RenewalGrpc.newBlockingStub(site.channel(leader, "wiki-admin"))
                            .renewCertificate(RenewCertificateRequest.getDefaultInstance())
                            .getCertificate()))
                    .satisfies(renewed -> assertThat(
                                    Identity.of(renewed).orElseThrow().roleLabel())
                            .isEqualTo("admin:wiki"));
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
                    .map(RoleTable::name)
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
        RoleTable.Outcome end = RoleTable.call(channel, method, Map.of());
        return end.status().getCode() == Status.Code.UNAVAILABLE
                && end.trailers().containsKey(LeaderRedirect.LEADER);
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

    private static Status.Code call(ManagedChannel channel, MethodDescriptor<?, ?> method) {
        return RoleTable.call(channel, method, Map.of()).status().getCode();
    }
}
