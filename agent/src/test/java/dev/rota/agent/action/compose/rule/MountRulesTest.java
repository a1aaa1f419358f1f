package dev.rota.agent.action.compose.rule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.HostMount;
import dev.rota.agent.action.compose.model.JsonFields;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MountRulesTest {
    private static HostMount mount(String owner, String path, String source) {
        return new HostMount(owner, path, Path.of(source), true, HostMount.Kind.BIND);
    }

    @Test
    void aDirectoryIsSavedOnceUnlessASkippedPathLiesBetween() {
        HostMount outer = mount("web", "/data", "/srv/data");
        HostMount inner = mount("db", "/rows", "/srv/data/media/db");
        List<HostMount> all = List.of(inner, outer, mount("worker", "/files", "/srv/data"));
        assertThat(MountRules.saved(all, List.of())).containsExactly(outer);
        assertThat(MountRules.saved(all, MountRules.onHost(all, "/data/media/")))
                .containsExactly(inner, outer);
    }

    @Test
    void subpathsOfOneVolumeAreSeparateMounts() {
        Container container = Container.of(JsonFields.parse("""
                {"Mounts": [{"Type": "volume", "Name": "all", "Source": "/volumes/all", "Destination": "/config", "RW": true},
                            {"Type": "volume", "Name": "all", "Source": "/volumes/all", "Destination": "/media", "RW": true}],
                 "HostConfig": {"Mounts": [{"Target": "/config/", "VolumeOptions": {"Subpath": "app/config"}},
                                           {"Target": "/media", "VolumeOptions": {"Subpath": "media"}}]}}
                """));
        List<HostMount> all = container.mounts().stream()
                .map(mount -> HostMount.of("web", mount, Map.of()))
                .toList();
        assertThat(MountRules.saved(all, MountRules.onHost(all, "/media")))
                .extracting(HostMount::source)
                .containsExactly(Path.of("/volumes/all/app/config"));
        assertThat(MountRules.isSamePlace(all.get(0).withSource(Path.of("/volumes/all")), all.get(0)))
                .as("a backup of the whole volume")
                .isTrue();
        assertThat(MountRules.isSamePlace(all.get(1), all.get(0))).isFalse();
    }

    @Test
    void aWriterOfASkippedPathDoesNotPreventARestore() {
        HostMount own = mount("web", "/data", "/srv/data");
        List<Path> skipped = List.of(Path.of("/srv/data/inbox"));
        assertThat(MountRules.writer(
                        own,
                        skipped,
                        List.of(mount("scanner", "/out", "/srv/data/inbox"), mount("other", "/x", "/srv/data2"))))
                .isEmpty();
        assertThat(MountRules.writer(own, skipped, List.of(mount("manager", "/all", "/srv"))))
                .contains("manager");
    }

    @Test
    void onlyAnAnonymousVolumeMayHaveChangedItsSource() {
        HostMount anonymous =
                HostMount.of("db", Recorded.container("store-db-1").mounts().get(0), Map.of());
        assertThat(anonymous.kind()).isEqualTo(HostMount.Kind.ANONYMOUS);
        assertThat(HostMount.parse(anonymous.line())).containsExactly(anonymous);
        assertThat(MountRules.isSamePlace(anonymous, anonymous.withSource(Path.of("/new"))))
                .isTrue();
        assertThat(MountRules.isSamePlace(anonymous, mount("db", anonymous.path(), "/new")))
                .isFalse();
    }

    @Test
    void aPlanNamesAMountWithItsSecretsMasked() {
        HostMount own = mount("web", "/data/shop.1", "/srv/data");
        assertThat(MountRules.isListed("db:/x|web:/data/***.1|", own)).isTrue();
        assertThat(MountRules.isListed("web:/data/shop.|web:/data/shopx1", own)).isFalse();
    }
}
