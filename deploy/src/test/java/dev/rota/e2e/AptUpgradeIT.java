package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades from a .deb file that no repository offers, with real apt and dpkg. {@link PackagedAptIT} has the longer cases. */
@Tag("packages")
class AptUpgradeIT extends PackageHost {
    AptUpgradeIT(@TempDir Path directory) throws IOException {
        super(directory, "bookworm", "apt");
    }

    @Test
    void aRebuiltPackageRollsBackAndLocalConfigurationSurvivesTheNextUpgrade()
            throws IOException, InterruptedException {
        sh(
                "publish lib-2* extra-*; dpkg-divert --rename --add /usr/share/shop/version; echo mine > /usr/share/shop/version");
        assertThat(sh("step survey")).contains("obstacle=,");

        sh("step stage 1.0 2.0 shop-2.0.deb; publish; step install 1.0 2.0");
        assertThat(sh("state")).isEqualTo(NEW);

        sh("step install 2.0 1.0");
        assertThat(sh("state")).isEqualTo(OLD);
        assertThat(sh("cat /usr/share/shop/version /usr/share/shop/version.distrib"))
                .isEqualTo("mine\n1.0");

        sh("step install 1.0 2.0");
        assertThat(sh("state")).isEqualTo(NEW);
    }

    @Test
    void aRestartStagesTheInstalledFilesWithoutExposingConfiguration() throws IOException, InterruptedException {
        sh("publish; chmod 600 /etc/shop.conf; step stage 1.0.0 1.0.0; step install 1.0.0 1.0.0");

        assertThat(sh("cat /srv/staged/usr/share/shop/version; stat -c %a /srv/staged/etc/shop.conf"))
                .isEqualTo("1.0\n600");
        assertThat(sh("state")).isEqualTo(OLD);
    }
}
