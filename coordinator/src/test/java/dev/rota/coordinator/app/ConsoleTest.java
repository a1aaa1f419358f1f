package dev.rota.coordinator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.rota.contract.text.Digest;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.security.Authority;
import dev.rota.coordinator.security.WebCertificate;
import dev.rota.coordinator.web.view.Action;
import dev.rota.coordinator.web.view.Links;
import dev.rota.coordinator.web.view.RolloutAction;
import dev.rota.net.PemFiles;
import dev.rota.wire.operator.v1.AccessControlGrpc;
import dev.rota.wire.operator.v1.AddFreezeRequest;
import dev.rota.wire.operator.v1.AddWindowRequest;
import dev.rota.wire.operator.v1.AuditEvent;
import dev.rota.wire.operator.v1.ConsoleLink;
import dev.rota.wire.operator.v1.CreateConsoleLinkRequest;
import dev.rota.wire.operator.v1.Freeze;
import dev.rota.wire.operator.v1.GetCalendarRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.RevokeIdentityRequest;
import dev.rota.wire.operator.v1.RunScriptRequest;
import dev.rota.wire.operator.v1.StepDownRequest;
import dev.rota.wire.operator.v1.WebConsoleGrpc;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console of whole coordinators, over HTTPS. ConsoleIT covers what needs a browser. */
@SuppressWarnings("NullAway.Init") // each test starts its own installation
@Tag("soak")
final class ConsoleTest {
    private static final String WEB = "web: {listen: \"127.0.0.1:0\"}\n";
    private static final List<String> PAGES =
            List.of("/", "/clusters/chat", "/calendar", "/releases", "/history", "/audit");

    @TempDir
    Path directory;

    private Installation site;

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void nothingIsShownWithoutASession() throws Exception {
        site = new Installation(directory, List.of("c1"), WEB);
        ConsoleClient stranger = client(link("admin"));
        ConsoleClient admin = signIn("admin");

        for (String cookie : List.of("", "__Host-rota=x", admin.cookie().replaceFirst("\\..*", ".guess"))) {
            stranger.cookie(cookie);
            for (String page :
                    List.of("/", "/clusters/chat", "/audit", "/session", "/rollouts/chat/report", "/missing")) {
                HttpResponse<String> response = stranger.get(page);
                assertThat(response.statusCode()).as(page).isEqualTo(401);
                assertThat(response.body()).contains("rota console").doesNotContain("chat", "c1");
                assertThat(response.headers().toString()).doesNotContain("127.0.0.1");
            }
        }
        for (String page : PAGES) {
            assertThat(admin.get(page).statusCode()).as(page).isEqualTo(200);
        }
    }

    @Test
    void aLinkSurvivesAPreviewWorksOnceAndSetsAProtectedCookie() throws Exception {
        site = new Installation(directory, List.of("c1"), WEB);
        String link = link("operator");
        ConsoleClient first = client(link);

        HttpResponse<String> preview = client(link).get(link);
        HttpResponse<String> signedIn = first.signIn(link);
        HttpResponse<String> again = client(link).signIn(link);

        assertThat(preview.statusCode()).isEqualTo(200);
        assertThat(preview.headers().firstValue("Set-Cookie")).isEmpty();
        assertThat(signedIn.headers().firstValue("Set-Cookie").orElseThrow())
                .matches("__Host-rota=[0-9a-f.]{129}; Path=/; Secure; HttpOnly; SameSite=Lax");
        assertThat(again.statusCode()).isEqualTo(401);
        assertThat(again.headers().firstValue("Set-Cookie")).isEmpty();
        assertThat(first.get("/")
                        .headers()
                        .firstValue("Content-Security-Policy")
                        .orElseThrow())
                .contains("default-src 'none'", "script-src 'self';", "frame-ancestors 'none'")
                .doesNotContain("unsafe");
        assertThat(events("sign-in"))
                .extracting(AuditEvent::getActor, AuditEvent::getOutcome, AuditEvent::getSource)
                .containsExactlyInAnyOrder(
                        tuple("operator", "done", "127.0.0.1 (console)"), tuple("", "denied", "127.0.0.1 (console)"));
        assertThat(site.audit("c1").toString()).doesNotContain(link.substring(link.indexOf('=') + 1));
    }

    @Test
    void aViewerIsDeniedEveryChangeAndAFormNeedsItsSessionsToken() throws Exception {
        site = new Installation(directory, List.of("c1"), WEB);
        ConsoleClient viewer = signIn("viewer");
        ConsoleClient admin = signIn("admin");
        assertThat(admin.get("/clusters/chat").body())
                .contains("/clusters/chat/restart")
                .doesNotContain("/clusters/chat/reconfigure");
        String token = viewer.field("/", "csrf");
        List<String> changes = new ArrayList<>(List.of(
                "/clusters/chat/plan",
                "/clusters/chat/restart",
                "/clusters/chat/reconfigure",
                "/freezes",
                "/freezes/x/remove",
                "/pause-all",
                "/resume-all",
                "/plans/abcdef/apply",
                "/plans/abcdef/approve",
                "/plans/abcdef/rehearse",
                "/reviews/shop"));
        Arrays.stream(RolloutAction.values()).forEach(action -> changes.add("/rollouts/chat-1/" + action.label()));

        for (String change : changes) {
            assertThat(viewer.post(change, "csrf", token, "to", "2030-01-01T00:00", "zone", "UTC")
                            .body())
                    .as(change)
                    .contains("viewer (viewer) may not do this");
            assertThat(admin.post(change, "csrf", token).body()).as(change).contains("does not belong to this session");
            assertThat(admin.post(change).statusCode()).as(change).isEqualTo(403);
        }

        assertThat(site.audit("c1").stream()
                        .filter(e ->
                                e.getActor().equals("viewer") && e.getOutcome().equals("denied"))
                        .mapToLong(AuditEvent::getCount)
                        .sum())
                .isEqualTo(changes.size());
        assertThat(admin.post("/plans/abcdef/apply", "csrf", admin.field("/", "csrf"))
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void anOperatorFreezesAndPausesAndTheNotificationLinksToTheConsole() throws Exception {
        Path sent = directory.resolve("sent");
        site = new Installation(directory, List.of("c1"), WEB + """
                notifications: {file: {run: [sh, -c, 'echo "$ROTA_TEXT" >> "$0"', "%s"]}}
                """.formatted(sent));
        ConsoleClient operator = signIn("operator");
        String token = operator.field("/", "csrf");
        OperatorGrpc.OperatorBlockingStub api = OperatorGrpc.newBlockingStub(site.channel("c1", "viewer"));
        GetCalendarRequest all = GetCalendarRequest.getDefaultInstance();
        String day = LocalDate.now(ZoneOffset.UTC).plusDays(3).toString();

        operator.post(
                "/freezes",
                "csrf",
                token,
                "to",
                day + "T09:00",
                "zone",
                "Asia/Tokyo",
                "cluster",
                "chat",
                "reason",
                "r");
        operator.post("/pause-all", "csrf", token, "reason", "incident");

        Freeze freeze = api.getCalendar(all).getFreezes(0);
        assertThat(TimeCodec.instant(freeze.getTo())).isEqualTo(day + "T00:00:00Z");
        assertThat(freeze.getScope().getClustersList()).containsExactly("chat");
        assertThat(operator.get("/").body()).contains("operator paused all rollouts: incident", "/resume-all");
        assertThat(operator.post("/freezes", "csrf", token, "to", "soon").statusCode())
                .isEqualTo(400);
        await().atMost(Installation.PATIENCE)
                .untilAsserted(() -> assertThat(sent).content().contains("\n" + operator.origin() + "/calendar\n"));

        operator.post("/freezes/" + freeze.getName() + "/remove", "csrf", token, "seen", Action.seen(freeze.getAt()));
        assertThat(operator.post("/resume-all", "csrf", token, "seen", "an earlier pause")
                        .statusCode())
                .isEqualTo(409);
        operator.post("/resume-all", "csrf", token, "seen", operator.field("/calendar", "seen"));

        assertThat(api.getCalendar(all).getFreezesList()).isEmpty();
        assertThat(api.getCalendar(all).hasStandstill()).isFalse();
    }

    @Test
    void policiesAndRecurrencesAreShownInWords() throws Exception {
        site = new Installation(
                directory, List.of("c1"), WEB + "policies: {chat: {window: sunday, apply: patch, min_age: 2h}}\n");
        ConsoleClient viewer = signIn("viewer");
        AddWindowRequest.Builder q = AddWindowRequest.newBuilder().setRequestId("w");
        q.getWindowBuilder()
                .setName("sunday")
                .setZone("UTC")
                .setStart("2026-01-04T02:00")
                .setRule("FREQ=WEEKLY;BYDAY=SU")
                .setDurationMs(3_600_000);
        OperatorGrpc.newBlockingStub(site.channel("c1", "admin")).addWindow(q.build());

        assertThat(viewer.get("/releases").body()).contains("patch releases in window sunday, at least 2h old");
        assertThat(viewer.get("/calendar").body()).contains("every week on Sun at 02:00");
        q.setRequestId("m")
                .getWindowBuilder()
                .setName("monthly")
                .setStart("2026-01-31T02:00")
                .setRule("FREQ=MONTHLY");
        OperatorGrpc.newBlockingStub(site.channel("c1", "admin")).addWindow(q.build());
        assertThat(viewer.get("/calendar").body()).contains("every month on day 31 (not in shorter months)");

        RunScriptRequest.Builder standing = RunScriptRequest.newBuilder().setRequestId("s");
        standing.getScriptBuilder()
                .setName("weekly")
                .setInWindow("sunday")
                .setRepeat(true)
                .addStepsBuilder()
                .setAnnounce("hello");
        site.leader();
        OperatorGrpc.newBlockingStub(site.channel("c1", "admin")).runScript(standing.build());
        assertThat(viewer.get("/calendar").body()).contains("rota why weekly");
    }

    @Test
    void revocationEndsSessionsAndLinksAndSigningOutEndsOneSession() throws Exception {
        site = new Installation(directory, List.of("c1"), WEB);
        ConsoleClient operator = signIn("operator");
        String unused = link("operator");
        ConsoleClient leaving = signIn("admin");
        ConsoleClient staying = signIn("admin");
        String copied = leaving.cookie();

        AccessControlGrpc.newBlockingStub(site.channel("c1", "admin"))
                .revokeIdentity(RevokeIdentityRequest.newBuilder()
                        .setRequestId("r")
                        .setName("operator")
                        .setReason("left")
                        .build());
        leaving.post("/sign-out", "csrf", leaving.field("/", "csrf"));
        leaving.cookie(copied);

        assertThat(operator.get("/").body()).contains("was revoked");
        assertThat(client(unused).signIn(unused).statusCode()).isEqualTo(401);
        assertThat(leaving.get("/").statusCode()).isEqualTo(401);
        assertThat(staying.get("/").statusCode()).isEqualTo(200);
    }

    @Test
    void badInputGetsAnErrorAndMarkupStaysText() throws Exception {
        site = new Installation(directory, List.of("c1"), WEB);
        ConsoleClient admin = signIn("admin");
        String markup = "\"><img src=x>";
        OperatorGrpc.newBlockingStub(site.channel("c1", "admin"))
                .addFreeze(AddFreezeRequest.newBuilder()
                        .setRequestId("f")
                        .setFreeze(Freeze.newBuilder()
                                .setReason(markup)
                                .setTo(TimeCodec.timestamp(Instant.now().plusSeconds(3600))))
                        .build());

        for (String page : List.of(
                "/",
                "/calendar",
                "/audit",
                Links.with("/audit", "actor", markup),
                Links.with("/history", "cluster", markup))) {
            assertThat(admin.get(page).body())
                    .as(page)
                    .contains("&lt;img src=x")
                    .doesNotContain(markup);
        }
        assertThat(admin.get("/history?page=-1").statusCode()).isEqualTo(400);
        assertThat(admin.get("/history?page=999999999").statusCode()).isEqualTo(200);
        assertThat(admin.get("/calendar?page=999999999&zone=Nowhere").statusCode())
                .isEqualTo(200);
        assertThat(admin.get("/history?cluster=%FF").statusCode()).isEqualTo(400);
        for (String missing : List.of(
                "/clusters/none", "/clusters/", "/rollouts/none", "/notes/shop?file=../ca.pem&first=1", "/x/y/z")) {
            assertThat(admin.get(missing).statusCode()).as(missing).isEqualTo(404);
        }
        String token = admin.field("/", "csrf");
        assertThat(admin.post("/clusters/chat/plan", "csrf", token, "to", "1.1", "stable", "soon")
                        .body())
                .contains("is not a duration");
        assertThat(admin.post("/clusters/chat/plan", "csrf", token, "to", "x".repeat(40_000))
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void onlyATickedCheckboxAcceptsLossOrAllowsADowngrade() throws Exception {
        site = new Installation(directory, List.of("c1"), WEB);
        ConsoleClient admin = signIn("admin");
        String token = admin.field("/", "csrf");

        for (String value : List.of("", "false", "0", "on")) {
            admin.post(
                    "/clusters/chat/plan",
                    "csrf",
                    token,
                    "again",
                    "given-" + value + "-twice",
                    "accept-loss",
                    value,
                    "allow-downgrade",
                    value);
        }

        assertThat(site.audit("c1"))
                .extracting(AuditEvent::getRequest)
                .filteredOn(request -> request.contains("given-"))
                .hasSize(4)
                .filteredOn(request -> request.contains("loss") || request.contains("downgrade"))
                .singleElement()
                .asString()
                .contains("given-on-twice", "loss", "downgrade");
    }

    @Test
    void aSessionMovesOnceToANewLeaderAndAFollowerShowsNoData() throws Exception {
        site = new Installation(directory, List.of("c1", "c2", "c3"), WEB);
        String old = site.leader();
        ConsoleClient before = signIn("operator");
        await().atMost(Installation.PATIENCE).until(() -> before.get("/").body().split("/resume", -1).length == 3);
        String key =
                before.get("/session").headers().firstValue("Rota-Session-Key").orElseThrow();
        assertThat(before.get("/").body()).doesNotContain(key);
        OperatorGrpc.OperatorBlockingStub admin = OperatorGrpc.newBlockingStub(site.channel(old, "admin"));
        admin.stepDown(StepDownRequest.newBuilder()
                .setRequestId("s")
                .setTerm(admin.getStatus(GetStatusRequest.getDefaultInstance()).getTerm())
                .build());
        await().atMost(Installation.PATIENCE).until(() -> !site.leader().equals(old));
        String link = link("viewer");
        ConsoleClient after = client(link);
        await().atMost(Installation.PATIENCE)
                .until(() -> after.send(after.request("/leader").header("Origin", before.origin()))
                        .headers()
                        .firstValue("Access-Control-Allow-Origin")
                        .isPresent());

        for (String page : PAGES) {
            HttpResponse<String> stale = before.get(page);
            assertThat(stale.statusCode()).as(page).isEqualTo(503);
            assertThat(stale.body()).contains(after.origin() + "/resume").doesNotContain("<table", "Nothing needs");
        }
        assertThat(before.get("/leader").statusCode()).isEqualTo(503);
        assertThat(before.post("/resume", "key", key).body()).contains("action=\"" + after.origin() + "/resume\"", key);
        assertThat(before.post("/resume", "key", "guess").body()).doesNotContain("127.0.0.1", site.leader());
        assertThat(after.postFrom("https://elsewhere.example", "/resume", "key", key)
                        .statusCode())
                .isEqualTo(401);
        assertThat(after.postFrom(before.origin(), "/resume", "key", link.substring(link.indexOf('=') + 1))
                        .statusCode())
                .isEqualTo(401);
        assertThat(after.signIn("/sign-in?token=" + key).statusCode()).isEqualTo(401);

        assertThat(after.postFrom(before.origin(), "/resume", "key", key, "path", "/history")
                        .headers()
                        .firstValue("Location"))
                .contains("/history");
        assertThat(after.get("/").body()).contains("operator", "chat");
        HttpResponse<String> second =
                client(link).postFrom(before.origin(), "/resume", "key", key, "path", "//elsewhere.example");
        assertThat(second.headers().firstValue("Set-Cookie")).isEmpty();
        assertThat(second.headers().firstValue("Location")).contains("/");
    }

    @Test
    void aConfiguredCertificateIsRenewedByAReloadAndABrokenOneIsNot() throws Exception {
        Authority other = Authority.init(directory.resolve("other"), "other", Instant::now);
        other.issueCoordinator("web", List.of("127.0.0.1")).writeTo(directory.resolve("web"));
        site = new Installation(
                directory,
                List.of("c1"),
                "web: {listen: \"127.0.0.1:0\", url: \"https://Rota.example:443/\", cert: web/cert.pem, key: web/key.pem}\n");
        ConsoleLink first = created("admin", "a");

        Files.move(directory.resolve("web"), directory.resolve("old"));
        other.issueCoordinator("web", List.of("127.0.0.1")).writeTo(directory.resolve("web"));
        site.reload("c1");
        String renewed = created("admin", "b").getCertificateSha256();
        Files.write(directory.resolve("web/key.pem"), Files.readAllBytes(directory.resolve("old/key.pem")));
        site.reload("c1");

        assertThat(first.getUrl()).isEqualTo("https://rota.example/sign-in?token=");
        assertThat(first.getCertificateSha256()).isEqualTo(fingerprint("old"));
        assertThat(renewed)
                .isEqualTo(fingerprint("web"))
                .isEqualTo(created("admin", "c").getCertificateSha256());
        assertThatThrownBy(
                        () -> WebCertificate.load(directory.resolve("web/cert.pem"), directory.resolve("web/key.pem")))
                .hasMessageContaining("key.pem: is not the key of certificate");
    }

    @Test
    void aFinishedResponseNoLongerCountsAgainstTheLimits() throws Exception {
        site = new Installation(directory, List.of("c1"), WEB);
        ConsoleClient viewer = signIn("viewer");

        for (int i = 0; i < 15; i++) {
            assertThat(viewer.get("/history").statusCode()).isEqualTo(200);
            assertThat(viewer.get("/rollouts/none/report").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void withoutTheSettingALinkIsRefusedWithTheRemedy() throws Exception {
        site = new Installation(directory, "c1");

        assertThatThrownBy(() -> link("admin")).hasMessageContaining("add 'web: {listen: HOST:PORT}'");
    }

    private String fingerprint(String name) throws Exception {
        return Digest.sha256(PemFiles.certificates(directory.resolve(name + "/cert.pem"))
                .get(0)
                .getEncoded());
    }

    private ConsoleLink created(String identity, String token) {
        return WebConsoleGrpc.newBlockingStub(site.channel(site.leader(), identity))
                .createConsoleLink(CreateConsoleLinkRequest.newBuilder()
                        .setRequestId(UUID.randomUUID().toString())
                        .setTokenSha256(Digest.sha256(token))
                        .build());
    }

    private String link(String identity) {
        String token = UUID.randomUUID().toString();
        return created(identity, token).getUrl() + token;
    }

    private ConsoleClient client(String link) throws Exception {
        return new ConsoleClient(directory.resolve("admin/ca.pem"), link);
    }

    private ConsoleClient signIn(String identity) throws Exception {
        String link = link(identity);
        ConsoleClient client = client(link);
        assertThat(client.signIn(link).statusCode()).isEqualTo(303);
        return client;
    }

    private List<AuditEvent> events(String action) {
        return site.audit(site.leader()).stream()
                .filter(e -> e.getAction().equals(action))
                .toList();
    }
}
