package dev.rota.coordinator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rota.contract.text.Digest;
import dev.rota.coordinator.config.CoordinatorConfig.Member;
import dev.rota.coordinator.config.MemberDirectory;
import dev.rota.coordinator.port.JournalException;
import dev.rota.wire.operator.v1.AccessControlGrpc;
import dev.rota.wire.operator.v1.ChangeCoordinatorRequest;
import dev.rota.wire.operator.v1.CreateTokenRequest;
import dev.rota.wire.operator.v1.CreatedToken;
import dev.rota.wire.operator.v1.DiagnoseRequest;
import dev.rota.wire.operator.v1.GetCalendarRequest;
import dev.rota.wire.operator.v1.HoldAllRequest;
import dev.rota.wire.operator.v1.ListCoordinatorsRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Problem;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole coordinators that join with tokens, over real sockets. */
@Tag("soak")
final class CoordinatorJoinTest {
    private static final String SHARED = """
            failure_detection: fast
            # Pages the person on call.
            notifications:
              pager: {url: {file: pager.url}, events: [missed]}
            """;

    @TempDir
    Path directory;

    @Test
    void aSingleCoordinatorGrowsToThreeAndIsReplaced() throws IOException, JournalException {
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("pager.url"), "http://127.0.0.1:9/hook"),
                PosixFilePermissions.fromString("rw-------"));
        try (Installation site = new Installation(directory, List.of("c1"), SHARED)) {
            operator(site)
                    .holdAll(HoldAllRequest.newBuilder()
                            .setRequestId("hold")
                            .setReason("before the first join")
                            .build());
            String first = Files.readString(directory.resolve("c1.yaml"));

            join(site, "c2");
            awaitVoters(site, "c1", "c2");
            assertThat(problems(site, "COORDINATOR")).hasSize(1);
            join(site, "c3");
            awaitVoters(site, "c1", "c2", "c3");

            assertThat(problems(site, "COORDINATOR")).isEmpty();
            assertThat(problems(site, "CONFIGURATION")).isEmpty();
            assertThat(directory.resolve("c1.yaml")).hasContent(first);
            assertThat(site.file("c3")).content().contains(SHARED);
            assertThat(site.file("c3").resolveSibling("recipes/shop.yaml")).hasContent(Installation.RECIPE);

            await().atMost(Installation.PATIENCE)
                    .until(() -> Stream.of("c2", "c3")
                            .allMatch(name -> Files.exists(site.file(name).resolveSibling("data/ca/ca-key.pem"))));
            site.stop("c1");
            join(site, "c1");
            assertThat(addressesKnownTo(site, "c1"))
                    .extracting(Member::name)
                    .containsExactlyInAnyOrder("c1", "c2", "c3");
            awaitVoters(site, "c1", "c2", "c3");
            assertThat(problems(site, "COORDINATOR")).isEmpty();

            // The new c1 and c3 find each other after a restart, although no configuration names either.
            List.copyOf(site.running()).forEach(site::stop);
            site.start("c1", site.file("c1"));
            site.start("c3", site.file("c3"));
            assertThat(operator(site)
                            .getCalendar(GetCalendarRequest.getDefaultInstance())
                            .toString())
                    .contains("before the first join");
        }
    }

    @Test
    void aLaterDifferenceIsReportedAndARemovedCoordinatorStaysOut() throws IOException, JournalException {
        try (Installation site = new Installation(directory, "c1")) {
            join(site, "c2");
            awaitVoters(site, "c1", "c2");

            Files.writeString(site.file("c2"), "review: always\n", StandardOpenOption.APPEND);
            Files.writeString(
                    site.file("c2").resolveSibling("recipes/shop.yaml"), "# changed\n", StandardOpenOption.APPEND);
            site.reload("c2", site.file("c2"));
            await().atMost(Installation.PATIENCE)
                    .untilAsserted(() -> assertThat(problems(site, "CONFIGURATION"))
                            .singleElement()
                            .asString()
                            .contains("recipes, review"));

            operator(site)
                    .removeCoordinator(ChangeCoordinatorRequest.newBuilder()
                            .setRequestId("remove")
                            .setName("c2")
                            .build());
            await().during(Duration.ofSeconds(3))
                    .atMost(Installation.PATIENCE)
                    .until(() -> voters(site).equals(List.of("c1")));
        }
    }

    @Test
    void aTokenWorksOnceAndOnlyForAVacantName() throws IOException {
        try (Installation site = new Installation(directory, "c1")) {
            assertThatThrownBy(() -> token(site, "c1", "a", 60))
                    .isInstanceOfSatisfying(
                            StatusRuntimeException.class,
                            e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION));
            assertThatThrownBy(() -> token(site, "c2", "b", 7200))
                    .isInstanceOfSatisfying(
                            StatusRuntimeException.class,
                            e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT));
            String fingerprint = token(site, "c2", "right", 60).getCaFingerprint();

            assertThat(site.join("c2", "c1", "wrong", fingerprint).getKey()).isOne();
            assertThat(directory.resolve("c1/" + MemberDirectory.FILE)).doesNotExist();

            Files.writeString(directory.resolve("c1.yaml"), "review: always\n", StandardOpenOption.APPEND);
            assertThat(site.join("c2", "c1", "right", fingerprint).getValue()).contains("reload");
            site.reload("c1");

            assertThat(site.join("c2", "c1", "right", fingerprint).getKey()).isZero();
            assertThat(site.join("c2", "c1", "right", fingerprint).getKey()).isOne();
            assertThat(site.file("c2")).doesNotExist();
            // One that never starts costs no majority.
            assertThat(voters(site)).containsExactly("c1");
        }
    }

    private static void join(Installation site, String name) throws IOException, JournalException {
        String token = UUID.randomUUID().toString();
        Map.Entry<Integer, String> joined = site.join(
                name, site.leader(), token, token(site, name, token, 60).getCaFingerprint());
        assertThat(joined.getKey()).as(joined.getValue()).isZero();
        site.start(name, site.file(name));
    }

    private static List<Member> addressesKnownTo(Installation site, String name) {
        return MemberDirectory.stored(site.file(name).resolveSibling("data"));
    }

    private static CreatedToken token(Installation site, String name, String token, int seconds) {
        return AccessControlGrpc.newBlockingStub(site.channel(site.leader(), "admin"))
                .createToken(CreateTokenRequest.newBuilder()
                        .setRequestId(token)
                        .setTokenSha256(Digest.sha256(token))
                        .setLifetimeSeconds(seconds)
                        .setCoordinator(name)
                        .build());
    }

    private static OperatorGrpc.OperatorBlockingStub operator(Installation site) {
        return OperatorGrpc.newBlockingStub(site.channel(site.leader(), "admin"));
    }

    private static void awaitVoters(Installation site, String... names) {
        await().atMost(Installation.PATIENCE).until(() -> voters(site), List.of(names)::equals);
    }

    private static List<String> voters(Installation site) {
        return operator(site)
                .listCoordinators(ListCoordinatorsRequest.getDefaultInstance())
                .getCoordinatorsList()
                .stream()
                .filter(member -> member.getConnected() && !member.getRole().equals("learner"))
                .map(member -> member.getName())
                .toList();
    }

    private static List<String> problems(Installation site, String code) {
        return operator(site).diagnose(DiagnoseRequest.getDefaultInstance()).getProblemsList().stream()
                .filter(problem -> problem.getCode().equals(code))
                .map(Problem::getSentence)
                .toList();
    }
}
