package dev.rota.coordinator.service.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.coordinator.domain.access.CertificateOwners;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.review.ReviewRule;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A certificate and an account at the identity provider must not make two people of one. */
class OnePersonTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    laptop    | oidc:dev  | false
    oidc:DEV  | laptop    | false
    laptop    | desktop   | false
    unlisted  | oidc:dev  | false
    oidc:dev  | unlisted  | false
    laptop    | oidc:lead | true
    pipeline  | oidc:dev  | true
    oidc:dev  | oidc:lead | true
    unlisted  | pipeline  | true
    """)
    void onlyAnotherPersonApproves(String creator, String approver, boolean counts, @TempDir Path directory)
            throws IOException, JournalException {
        try (AuditedShop site = new AuditedShop(
                directory,
                UnaryOperator.identity(),
                new ClusterChecks(
                        Optional.empty(),
                        List.of(),
                        false,
                        PlanDefaults.NONE,
                        true,
                        ReviewRule.OPTIONAL,
                        Optional.empty(),
                        false))) {
            ClusterConfig config = site.shop.coordinator().config();
            config.use(config.settings()
                    .with(new CertificateOwners(Map.of("laptop", "dev", "desktop", "dev", "pipeline", ""))));
            String plan = site.as(new Identity.Operator(creator, Role.OPERATOR))
                    .createPlan(site.upgrade().build())
                    .getId();
            Identity second = new Identity.Operator(approver, Role.OPERATOR);
            if (counts) {
                assertThat(site.approve(second, plan).getApproval().toString()).contains(approver);
            } else {
                assertThatThrownBy(() -> site.approve(second, plan)).hasMessageStartingWith("PERMISSION_DENIED");
            }
        }
    }

    @Test
    void anAccountMayApproveWhatAPolicyPlanned() {
        assertThat(CertificateOwners.NONE.compare(ReleasePolicy.AUTHOR, "oidc:dev"))
                .isEqualTo(CertificateOwners.Relation.DIFFERENT);
    }
}
