package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("packages")
class PackagedAptIT extends PackageActionContract {
    PackagedAptIT(@TempDir Path directory) throws IOException {
        super(directory, "bookworm", "apt");
    }

    @Test
    void anUnfinishedUnrelatedPackageIsRefusedInStage() throws IOException, InterruptedException {
        assertThat(failure("build other 1.0; dpkg --unpack other-*; step stage 1.0 2.0 shop=2.0"))
                .contains("partly installed: other");
    }

    @Test
    void anInstallationThatCrashedWhileUnpackingCanBeRolledBack() throws IOException, InterruptedException {
        sh("step stage 1.0 2.0 shop=2.0; cp /var/lib/dpkg/info/shop.post{inst,rm}; begin_install");
        crashAndBoot();
        assertThat(sh("dpkg -s shop")).contains("half-installed");

        sh("step install 2.0 1.0");
        assertThat(sh("state")).isEqualTo(OLD);
    }
}
