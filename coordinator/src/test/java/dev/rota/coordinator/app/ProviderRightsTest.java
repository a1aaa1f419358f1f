package dev.rota.coordinator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.TextFormat;
import com.nimbusds.jose.JOSEException;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.config.ProviderSettings;
import dev.rota.coordinator.domain.access.Account;
import dev.rota.coordinator.domain.access.CertificateOwners;
import dev.rota.coordinator.grpc.operator.ShopCalls;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.coordinator.runtime.access.AccessRecords;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.script.StandingScripts;
import dev.rota.coordinator.script.StandingScript;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.security.RoleGrant;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.access.IdentityService;
import dev.rota.coordinator.service.console.SessionService;
import dev.rota.coordinator.service.request.ScriptRequests;
import dev.rota.coordinator.web.oidc.AccountRenewals;
import dev.rota.coordinator.web.oidc.IdentityProvider;
import dev.rota.coordinator.web.oidc.SignInAttempt;
import dev.rota.net.ProxySettings;
import dev.rota.wire.operator.v1.AddWindowRequest;
import dev.rota.wire.operator.v1.RevokeIdentityRequest;
import dev.rota.wire.operator.v1.RunScriptRequest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How long the rights of a person from a mock of a provider last, on a coordinator whose clock the test sets. */
final class ProviderRightsTest {
    private MockProvider mock;
    private Shop shop;
    private IdentityProvider provider;
    private SessionService sessions;
    private StandingScripts scripts;
    private IdentityService identities;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException, JOSEException, JournalException {
        mock = new MockProvider();
        shop = new Shop(directory);
        Coordinator c = shop.coordinator();
        await().until(() -> c.members().featureLevel() == FeatureLevel.SUPPORTED);
        provider = new IdentityProvider(settings("operator:chat"), new ProxySettings(Map.of()));
        RequestGate gate = new RequestGate(c.reads(), c.members(), c.stateReader(), c.config(), Runnable::run);
        sessions = new SessionService(gate, c.stateReader(), c.proposer(), c.members(), c.clock());
        scripts = new StandingScripts(c.stateReader(), c.config(), c.proposer(), c.clock());
        identities =
                new IdentityService(gate, new AccessRecords(c.stateReader(), c.proposer(), c.members()), c.clock());
        ShopCalls.api(shop)
                .calendar()
                .addWindow(
                        new Identity.Operator("root", Role.ADMIN),
                        TextFormat.parse(
                                "request_id: 'w' window {name: 'nights' zone: 'UTC' start: '2027-04-01T02:00' rule: 'FREQ=DAILY' duration_ms: 3600000}",
                                AddWindowRequest.class))
                .join();
        c.onTick(
                new AccountRenewals(provider, c.stateReader(), c.proposer(), c.members(), c.clock(), Runnable::run)
                        ::poll);
    }

    @AfterEach
    void stop() {
        shop.close();
        mock.close();
    }

    @Test
    void rightsLastWhileTheProviderRenewsThemAndScriptsOutlastTheSession() throws Refusal, IOException {
        String cookie = signIn();
        StandingScript script = submit();

        for (int i = 0; i < 4; i++) {
            renewAfter(Account.RENEWAL);
        }
        assertThat(sessions.authenticate(cookie).name()).isEqualTo("oidc:dev");
        renewAfter(Duration.ofDays(2));

        assertThatThrownBy(() -> sessions.authenticate(cookie)).hasMessage("your session has ended");
        assertThat(scripts.obstacle(script)).isEmpty();
    }

    @Test
    void leavingTheGroupEndsSessionsAndScriptsForGood() throws Refusal, IOException {
        String cookie = signIn();
        StandingScript script = submit();

        mock.claims = claims -> claims.claim("groups", List.of("staff"));
        renewAfter(Account.RENEWAL);
        mock.claims = claims -> claims;

        assertThat(sessions.authenticate(signIn()).name()).isEqualTo("oidc:dev");
        assertThatThrownBy(() -> sessions.authenticate(cookie)).hasMessageContaining("rights were withdrawn");
        assertThat(scripts.obstacle(script).orElseThrow()).contains("revoked by the identity provider");
    }

    @Test
    void aChangeOfGroupsActsAtOnceAndOnlyOnThoseWhoLoseARight() throws Refusal, IOException {
        String cookie = signIn();
        StandingScript script = submit();

        provider.configure(settings("admin:chat,wiki"));
        settle(() -> account().role().equals("admin:chat,wiki"));
        assertThat(sessions.authenticate(cookie).roleLabel()).isEqualTo("operator:chat");
        assertThat(scripts.obstacle(script)).isEmpty();

        provider.configure(settings("admin:wiki"));
        settle(() -> account().role().equals("admin:wiki"));
        assertThatThrownBy(() -> sessions.authenticate(cookie)).hasMessageContaining("rights were withdrawn");
        assertThat(scripts.obstacle(script)).isPresent();
    }

    @Test
    void aRefusedTokenEndsSessionsAndBlocksScriptsUntilTheNextSignIn() throws Refusal, IOException {
        String cookie = signIn();
        StandingScript script = submit();

        mock.disabled = true;
        shop.at(shop.now().plus(Account.RENEWAL));
        settle(() -> account().isEnded());
        assertThat(scripts.obstacle(script).orElseThrow()).contains("must sign in");

        mock.disabled = false;
        signIn();
        assertThat(scripts.obstacle(script)).isEmpty();
        assertThatThrownBy(() -> sessions.authenticate(cookie)).hasMessage("your session has ended");
    }

    @Test
    void aLongOutageSuspendsRightsAndLosesNoRotatedToken() throws Refusal, IOException {
        String cookie = signIn();
        StandingScript script = submit();
        renewAfter(Account.RENEWAL);
        String token = account().refreshToken();

        mock.keysFail = true;
        shop.at(shop.now().plus(Account.VALIDITY));
        settle(() -> !account().refreshToken().equals(token));
        assertThatThrownBy(() -> sessions.authenticate(cookie)).hasMessageContaining("has not renewed");
        assertThat(scripts.obstacle(script)).isPresent();

        mock.keysFail = false;
        renewAfter(Duration.ofMinutes(1));
        assertThat(sessions.authenticate(cookie).name()).isEqualTo("oidc:dev");
        assertThat(scripts.obstacle(script)).isEmpty();
    }

    @Test
    void withoutARefreshTokenASessionIsShort() throws Refusal {
        mock.issuesRefreshTokens = false;
        String cookie = signIn();

        shop.at(shop.now().plus(Account.VALIDITY).minusSeconds(1));
        assertThat(sessions.authenticate(cookie).name()).isEqualTo("oidc:dev");
        shop.at(shop.now().plusSeconds(1));
        assertThatThrownBy(() -> sessions.authenticate(cookie)).hasMessageContaining("has not renewed");
    }

    @Test
    void theTokenIsDeletedWhenNothingNeedsIt() throws Refusal {
        sessions.signOut(signIn()).join();

        shop.at(shop.now().plus(Account.RENEWAL));
        settle(() -> account().isEnded());

        assertThat(account().refreshToken()).isEmpty();
    }

    @Test
    void aScriptFromBeforeTheAccountMustBeSubmittedAgain() throws Refusal, IOException {
        StandingScript script = submit();
        shop.at(shop.now().plusSeconds(1));
        signIn();

        assertThat(scripts.obstacle(script).orElseThrow()).contains("submit the script again");
        assertThat(scripts.obstacle(submit())).isEmpty();
    }

    @Test
    void aPersonKeepsTheirNameAndNobodyInheritsIt() throws Refusal {
        mock.issuesRefreshTokens = false;
        signIn();
        mock.claims = claims -> claims.claim("preferred_username", "lead");
        String renamed = signIn();
        mock.claims = claims -> claims.subject("2").claim("preferred_username", "DEV");
        String namesake = signIn();

        assertThat(sessions.authenticate(renamed).name()).isEqualTo("oidc:dev");
        identities
                .revoke(
                        new Identity.Operator("root", Role.ADMIN),
                        RevokeIdentityRequest.newBuilder()
                                .setRequestId("r")
                                .setName("oidc:lead")
                                .setReason("left")
                                .build())
                .join();
        assertThatThrownBy(() -> sessions.authenticate(renamed)).hasMessageContaining("rights were withdrawn");
        assertThat(sessions.authenticate(namesake).name()).isEqualTo("oidc:DEV~2");
        assertThat(new CertificateOwners(Map.of("laptop", "dev")).compare("laptop", "oidc:DEV~2"))
                .isEqualTo(CertificateOwners.Relation.SAME);
        mock.claims = claims -> claims.subject("3").claim("preferred_username", "dev~3");
        assertThatThrownBy(this::signIn).hasMessageContaining("no user name");
    }

    private Optional<ProviderSettings> settings(String grant) {
        return Optional.of(new ProviderSettings(
                URI.create(mock.issuer()),
                "rota",
                MockProvider.SECRET,
                List.of("profile"),
                "preferred_username",
                "groups",
                List.of(),
                Map.of("chat-team", RoleGrant.parse(grant).orElseThrow()),
                CertificateOwners.NONE));
    }

    private String signIn() throws Refusal {
        SignInAttempt attempt = new SignInAttempt("secret", URI.create("https://rota.example/oidc/callback"));
        String callback = mock.authorize(provider.begin(attempt).toString());
        Map<String, String> answer = Map.of("code", "1", "state", callback.replaceFirst(".*state=", ""));
        return sessions.signIn(provider.finish(attempt, name -> answer.getOrDefault(name, "")))
                .join();
    }

    private StandingScript submit() throws Refusal, IOException {
        RunScriptRequest request = TextFormat.parse(
                "script {name: 'nightly' repeat: true in_window: 'nights' steps {operation {cluster: 'chat' restart: true}}}",
                RunScriptRequest.class);
        return scripts.submit(
                        UUID.randomUUID().toString(),
                        ScriptRequests.read(request.getScript()).script(),
                        "oidc:dev")
                .join();
    }

    private void renewAfter(Duration time) {
        shop.at(shop.now().plus(time));
        settle(() -> account().confirmedAt().equals(shop.now()));
    }

    private static void settle(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(10)).until(condition);
    }

    private Account account() {
        return shop.coordinator()
                .state()
                .registry()
                .access()
                .account("oidc:dev")
                .orElseThrow();
    }
}
