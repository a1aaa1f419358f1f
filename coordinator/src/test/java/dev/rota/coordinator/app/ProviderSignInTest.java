package dev.rota.coordinator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jwt.JWTClaimsSet;
import dev.rota.contract.text.Digest;
import dev.rota.wire.operator.v1.AccessControlGrpc;
import dev.rota.wire.operator.v1.AuditEvent;
import dev.rota.wire.operator.v1.CreateConsoleLinkRequest;
import dev.rota.wire.operator.v1.RevokeIdentityRequest;
import dev.rota.wire.operator.v1.WebConsoleGrpc;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signing in to whole coordinators through a mock of an identity provider. SingleSignOnIT uses a real one. */
@Tag("soak")
final class ProviderSignInTest {
    @TempDir
    Path directory;

    private MockProvider provider;
    private Installation site;
    private String link;

    @BeforeEach
    void start() throws IOException, JOSEException {
        provider = new MockProvider();
        site = new Installation(directory, List.of("c1"), """
    web: {listen: "127.0.0.1:0"}
    oidc:
      issuer: %s
      client_id: rota
      client_secret: %s
      groups: {chat-team: {role: operator, clusters: [chat]}, auditors: {role: viewer}}
    """.formatted(provider.issuer(), MockProvider.SECRET));
        link = link();
    }

    private String link() {
        String token = UUID.randomUUID().toString();
        return WebConsoleGrpc.newBlockingStub(site.channel(site.leader(), "admin"))
                        .createConsoleLink(CreateConsoleLinkRequest.newBuilder()
                                .setRequestId(token)
                                .setTokenSha256(Digest.sha256(token))
                                .build())
                        .getUrl()
                + token;
    }

    @AfterEach
    void stop() {
        site.close();
        provider.close();
    }

    @Test
    void aMemberGetsTheGroupsRightsAndReturnsToThePage()
            throws IOException, GeneralSecurityException, InterruptedException {

        ConsoleClient browser = browser();
        assertThat(browser.get("/clusters/chat").body()).contains("/oidc/start?path=%2Fclusters%2Fchat");
        assertThat(location(browser.get(atProvider(browser, "/clusters/chat")))).isEqualTo("/clusters/chat");
        assertThat(browser.get("/").body()).contains("oidc:dev", "operator:chat");
        assertThat(site.audit("c1"))
                .extracting(AuditEvent::getActor, AuditEvent::getAction)
                .contains(tuple("oidc:dev", "sign-in"));

        AccessControlGrpc.newBlockingStub(site.channel("c1", "admin"))
                .revokeIdentity(RevokeIdentityRequest.newBuilder()
                        .setRequestId("1")
                        .setName("oidc:dev")
                        .setReason("has left")
                        .build());
        assertThat(browser.get("/").statusCode()).isEqualTo(401);
        assertThat(location(browser.get(atProvider(browser, "//example.org")))).isEqualTo("/");

        provider.claims = claims -> claims.claim("groups", null);
        provider.userInfo = "{\"sub\": \"1\", \"groups\": [\"auditors\"]}";
        browser.get(atProvider(browser, "/"));
        assertThat(browser.get("/").body()).contains("(viewer)");
    }

    @Test
    void nothingButAValidAnswerStartsASession() throws IOException, GeneralSecurityException, InterruptedException {

        Map<String, UnaryOperator<JWTClaimsSet.Builder>> spoiled = Map.of(
                "issuer", claims -> claims.issuer("https://id.example.org"),
                "audience", claims -> claims.audience("another-client"),
                "nonce", claims -> claims.claim("nonce", "another"),
                "no nonce", claims -> claims.claim("nonce", null),
                "expired",
                        claims -> claims.expirationTime(Date.from(Instant.now().minusSeconds(120))),
                "no matching group", claims -> claims.claim("groups", List.of("staff", "CHAT-TEAM")),
                "no groups", claims -> claims.claim("groups", null),
                "name", claims -> claims.claim("preferred_username", "a\nb"));
        for (var spoiler : spoiled.entrySet()) {
            provider.claims = spoiler.getValue();
            assertRefused(spoiler.getKey(), UnaryOperator.identity());
        }
        provider.claims = claims -> claims.claim("groups", null);
        provider.userInfo = "{\"sub\": \"2\", \"groups\": [\"auditors\"]}";
        assertRefused("another subject's groups", UnaryOperator.identity());
        provider.claims = UnaryOperator.identity();
        for (var signature : List.of(
                MockProvider.Signature.OTHER_KEY, MockProvider.Signature.CLIENT_SECRET, MockProvider.Signature.NONE)) {
            provider.signature = signature;
            assertRefused(signature.name(), UnaryOperator.identity());
        }
        provider.signature = MockProvider.Signature.GOOD;
        assertRefused("state", url -> url + "0");
        assertRefused("no state", url -> url.replaceFirst("&state.*", ""));
        assertRefused("issuer of the answer", url -> url + "&iss=https://id.example.org");
        assertRefused("no code", url -> url.replace("code=1", "error=access_denied"));
        assertThat(browser().get(atProvider(browser(), "/")).statusCode())
                .as("another browser")
                .isEqualTo(401);
        assertThat(site.audit("c1").stream().filter(e -> e.getAction().equals("sign-in")))
                .isNotEmpty()
                .allMatch(e -> e.getOutcome().equals("denied"));

        ConsoleClient browser = browser();
        assertThat(browser.get(atProvider(browser, "/")).statusCode())
                .as("unspoiled")
                .isEqualTo(303);
    }

    @Test
    void aSessionSurvivesTheProviderAndCertificatesStillSignIn()
            throws IOException, GeneralSecurityException, InterruptedException {

        ConsoleClient member = browser();
        member.get(atProvider(member, "/"));
        provider.close();
        ConsoleClient admin = browser();
        assertThat(admin.get("/oidc/start").statusCode()).isEqualTo(503);
        assertThat(admin.signIn(link).statusCode()).isEqualTo(303);
        assertThat(List.of(admin.get("/").statusCode(), member.get("/").statusCode()))
                .containsOnly(200);
    }

    private void assertRefused(String what, UnaryOperator<String> answer)
            throws IOException, GeneralSecurityException, InterruptedException {
        ConsoleClient browser = browser();
        assertThat(browser.get(answer.apply(atProvider(browser, "/"))).statusCode())
                .as(what)
                .isEqualTo(401);
        assertThat(browser.get("/").statusCode()).as(what).isEqualTo(401);
    }

    private ConsoleClient browser() throws IOException, GeneralSecurityException {
        return new ConsoleClient(directory.resolve("admin/ca.pem"), link);
    }

    private String atProvider(ConsoleClient browser, String path) throws IOException, InterruptedException {
        return provider.authorize(location(browser.get("/oidc/start?path=" + path)));
    }

    private static String location(HttpResponse<String> response) {
        return response.headers().firstValue("Location").orElseThrow(() -> new AssertionError(response.body()));
    }
}
