package dev.rota.coordinator.runtime.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.agent.v1.ReleaseOrigin;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReleaseFinderTest {
    private static final ModuleList CURRENT = packages(Map.of("1.0", "1.0-1", "1.1", "1.1-1", "2.0", "2.0-1"));

    private static ModuleList packages(Map<String, String> versions) {
        return ModuleList.newBuilder()
                .setOrigin(ReleaseOrigin.newBuilder().setPackageName("shop").putAllPackageVersions(versions))
                .build();
    }

    private static ReleaseOrigin with(ModuleList second) throws Refusal {
        return ReleaseFinder.common(new TreeMap<>(Map.of("n1", CURRENT, "n2", second)));
    }

    @Test
    void onlyWhatEveryNodeCanInstallIsOffered() throws Refusal {
        assertThat(with(packages(Map.of("1.1", "1.1-1", "2.0", "2.0-2"))).getPackageVersionsMap())
                .isEqualTo(Map.of("1.1", "1.1-1", "2.0", "2.0"));
    }

    @Test
    void aFailedDiscoveryIsNoMissingRelease() {
        ModuleList failed = ModuleList.newBuilder()
                .setCode("NOT_PROVEN")
                .addProblems("timed out")
                .build();
        assertThatThrownBy(() -> with(failed))
                .isInstanceOfSatisfying(
                        Refusal.class, no -> assertThat(no.code()).isEqualTo("NODE_SILENT"));
    }

    @Test
    void aNodeThatLagsOrFailsDoesNotHideARelease() {
        assertThatThrownBy(() -> with(packages(Map.of("1.0", "1.0-1"))))
                .hasMessageContaining("n2 has package shop up to 1.0");
        assertThatThrownBy(() -> with(
                        ModuleList.newBuilder().addProblems("cannot update").build()))
                .hasMessage("node n2: cannot update");
        assertThatThrownBy(() -> with(ModuleList.getDefaultInstance())).hasMessageContaining("no source");
        assertThatThrownBy(() -> ReleaseFinder.common(new TreeMap<>())).hasMessageContaining("no agent");
    }
}
