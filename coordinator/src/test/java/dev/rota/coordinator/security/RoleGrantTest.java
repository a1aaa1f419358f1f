package dev.rota.coordinator.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RoleGrantTest {
    @Test
    void theLimitSurvivesTheCertificateAndIsNoRoleOfItsOwn() {
        Identity limited = new Identity.Operator("web", RoleGrant.of(Role.ADMIN, List.of("wiki", "chat")));
        assertThat(limited.uri()).isEqualTo("rota://operator/web?role=admin:chat,wiki");
        assertThat(Identity.parse(limited.uri())).contains(limited);
        assertThat(Role.of(limited.roleLabel())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"admin:", "admin:,", "admin:a,", "admin:a b", "admin:a:b", ":a", "root:a", "admin&x=1"})
    void aDamagedLimitIsNoIdentity(String label) {
        assertThat(Identity.parse("rota://operator/web?role=" + label)).isEmpty();
    }

    @Test
    void noCertificateHasAProvidersName() {
        assertThat(Identity.parse("rota://operator/oidc:web?role=admin")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    operator:a operator:b          | operator:a,b
    viewer operator:a              | operator:a
    admin:a operator               | admin:a
    operator:a viewer:b operator:c | operator:a,c
    operator:a operator            | operator
    """)
    void severalGroupsNeverGiveMoreThanOneOfThemDoes(String labels, String expected) {
        assertThat(RoleGrant.highest(Stream.of(labels.split(" ", -1))
                                .flatMap(label -> RoleGrant.parse(label).stream())
                                .toList())
                        .map(RoleGrant::label))
                .contains(expected);
    }
}
