package dev.rota.coordinator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.plan.upgrade.UpgradePlanner;
import dev.rota.coordinator.service.view.PlanViews;
import dev.rota.summary.PlanSummary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageGuardTest {
    /** The fixture derives a digest from the length of a version. */
    private static final List<String> VERSIONS = List.of("29.0.1", "30.0.10", "31.0.100");

    private final Situation cloud = Situation.of("nextcloud", "29.0.1", "31.0.100", "n1")
            .catalogue("29.0.1")
            .catalogue("30.0.10");

    @ParameterizedTest
    @CsvSource({
        "nextcloud, docker.io/library/nextcloud, '', ''",
        "library/nextcloud, index.docker.io/nextcloud, '', ''",
        "nextcloud, other/nextcloud, '', OTHER_IMAGE",
        "nextcloud, mirror:5000/library/nextcloud, '', OTHER_IMAGE",
        "other/nextcloud, nextcloud, '', OTHER_IMAGE",
        "nextcloud, moved/cloud, moved/cloud, ''",
        "moved/cloud, moved/cloud, moved/cloud, ''",
        "other/cloud, moved/cloud, moved/cloud, OTHER_IMAGE",
        "moved/cloud, nextcloud, moved/cloud, OTHER_IMAGE"
    })
    void everyHopStaysInItsRepositoryOrMovesToTheNamedOne(String between, String target, String named, String code) {
        PlanResult result = plan(named, "nextcloud", between, target);

        assertThat(result instanceof PlanResult.Refused no ? no.code() : "").isEqualTo(code);
    }

    @Test
    void aRollbackIgnoresAnotherServicesReleaseOfTheOldVersion() {
        Plan own = ((PlanResult.Planned) plan("", "nextcloud", "nextcloud", "nextcloud")).plan();
        Plan other = ((PlanResult.Planned) plan("", "other/nextcloud", "nextcloud", "nextcloud")).plan();

        assertThat(own.hops().get(0).rollbackPath().artifact()).isPresent();
        assertThat(other.hops().get(0).rollbackPath().artifact()).isEmpty();
        assertThat(other.basis()).isEqualTo(own.basis());
    }

    @ParameterizedTest
    @CsvSource({"29, 29, 0", "stable, 30.0.4, 1", "29.0.1, 30.0.4, 0"})
    void aPlanNamesBothImagesAndWarnsIfItLeavesAChannel(String before, String after, int warnings) {
        String old = "nextcloud:" + before + "@sha256:" + "a".repeat(64);
        String next = "nextcloud:" + after + "@sha256:" + "b".repeat(64);
        Plan plain = ((PlanResult.Planned) plan("", "nextcloud", "nextcloud", "nextcloud")).plan();
        var running = new PlannedImages.Running(old, new TreeMap<>(Map.of("ml", "team/ml:" + before + "-cuda")));
        PlanResult result = new PlannedImages(
                        new TreeMap<>(Map.of("n1", running)),
                        Map.of(cloud.release(VERSIONS.get(2)).artifact().sha256(), List.of(next)))
                .recording((in, request) -> new PlanResult.Planned(plain))
                .plan(cloud.inputs(), cloud.request());
        Plan plan = ((PlanResult.Planned) result).plan();

        assertThat(PlanSummary.images(PlanViews.plan(plan, true)))
                .containsExactly(
                        "nextcloud:" + before + " (aaaaaaaaaaaa) -> nextcloud:" + after + " (bbbbbbbbbbbb)",
                        "ml: team/ml:" + before + "-cuda -> team/ml:" + after + "-cuda"
                                + (before.equals(after) ? ", for release " + plan.to() : ""));
        assertThat(PlanViews.plan(plan, true).getBasisMap()).isEqualTo(plain.basis());
        assertThat(plan.evidence().warnings())
                .hasSize(plain.evidence().warnings().size() + warnings);
    }

    private PlanResult plan(String named, String... repositories) {
        Map<String, List<String>> offered = new HashMap<>();
        for (int i = 0; i < repositories.length; i++) {
            offered.put(
                    cloud.release(VERSIONS.get(i)).artifact().sha256(),
                    List.of(repositories[i] + ":" + VERSIONS.get(i)));
        }
        return new ImageGuard(new TreeMap<>(Map.of("n1", "nextcloud:29")), offered, Set.of())
                .guarding((in, request) -> UpgradePlanner.plan(
                        in, request, (OperationRequest.Upgrade) request.operation(), Rehearsals.NONE, List.of()))
                .plan(
                        cloud.inputs(),
                        cloud.request().with(cloud.request().options().withImage(named)));
    }
}
