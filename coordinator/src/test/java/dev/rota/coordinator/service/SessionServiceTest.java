package dev.rota.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.contract.text.Digest;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.domain.access.ConsoleSessions;
import dev.rota.coordinator.domain.access.KnownCertificate;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.console.SessionService;
import dev.rota.wire.operator.v1.ConsoleLink;
import dev.rota.wire.operator.v1.CreateConsoleLinkRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lifetimes and limits of console sessions, on a coordinator whose clock the test sets. */
class SessionServiceTest {
    private Shop shop;
    private SessionService sessions;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        shop = new Shop(directory);
        Coordinator c = shop.coordinator();
        org.awaitility.Awaitility.await().until(() -> c.members().featureLevel() == FeatureLevel.SUPPORTED);
        c.members().console(c.members().own(), "https://rota.example");
        sessions = new SessionService(
                new RequestGate(c.reads(), c.members(), c.stateReader(), c.config(), Runnable::run),
                c.stateReader(),
                c.proposer(),
                c.members(),
                c.clock());
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    @Test
    void aLinkLastsFiveMinutesAndASessionTwelveHours() throws Refusal {
        link("ada", "early", Duration.ofDays(9));
        link("ada", "late", Duration.ofDays(9));

        shop.at(Shop.NOON.plusSeconds(299));
        String cookie = sessions.signIn("early").join();
        shop.at(Shop.NOON.plusSeconds(300));
        assertThatThrownBy(sessions.signIn("late")::join).hasMessageContaining("has expired");

        shop.at(Shop.NOON.plusSeconds(298).plus(Duration.ofHours(12)));
        assertThat(sessions.authenticate(cookie)).isEqualTo(new Identity.Operator("ada", Role.VIEWER));
        shop.at(shop.now().plusSeconds(1));
        assertThatThrownBy(() -> sessions.authenticate(cookie)).hasMessage("your session has ended");
    }

    @Test
    void aSessionEndsWithItsCertificate() {
        link("ada", "token", Duration.ofHours(1));
        String cookie = sessions.signIn("token").join();

        shop.at(Shop.NOON.plus(Duration.ofHours(1)));

        assertThatThrownBy(() -> sessions.authenticate(cookie)).hasMessage("your session has ended");
    }

    @Test
    void repeatingTheRequestDoesNotReviveAUsedLink() {
        ConsoleLink first = link("ada", "token", Duration.ofDays(9));
        assertThat(link("ada", "token", Duration.ofDays(9))).isEqualTo(first);
        String cookie = sessions.signIn("token").join();

        assertThatThrownBy(() -> link("ada", "token", Duration.ofDays(9))).hasMessageContaining("was used before");
        assertThatThrownBy(() -> link("eve", SessionService.key(cookie), Duration.ofDays(9)))
                .hasMessageContaining("was used before");
        assertThatThrownBy(sessions.signIn("token")::join).hasMessageContaining("already used");
    }

    @Test
    void anOperatorWhoSignsInOftenEndsOnlyTheirOwnOldestSessions() throws Refusal {
        List<String> cookies = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            shop.at(Shop.NOON.plusSeconds(i));
            link(i == 0 ? "ada" : "eve", "token" + i, Duration.ofDays(9));
            cookies.add(sessions.signIn("token" + i).join());
        }

        ConsoleSessions stored = shop.coordinator().state().registry().console();
        assertThat(stored.all()).hasSize(21);
        assertThat(stored.toString()).doesNotContain(SessionService.key(cookies.get(0)));
        assertThat(sessions.authenticate(cookies.get(0)).name()).isEqualTo("ada");
        assertThat(sessions.authenticate(cookies.get(10)).name()).isEqualTo("eve");
        assertThatThrownBy(() -> sessions.authenticate(cookies.get(9))).hasMessage("your session has ended");
    }

    private ConsoleLink link(String name, String token, Duration certificateLifetime) {
        Identity caller = new Identity.Operator(name, Role.VIEWER);
        return sessions.createLink(
                        caller,
                        new KnownCertificate(
                                caller.principal(), "viewer", Shop.NOON, Shop.NOON.plus(certificateLifetime), true),
                        CreateConsoleLinkRequest.newBuilder()
                                .setRequestId("for-" + token.hashCode())
                                .setTokenSha256(Digest.sha256(token))
                                .build())
                .join();
    }
}
