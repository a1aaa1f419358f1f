package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PatchAptIT extends PatchContract {
    PatchAptIT(@TempDir Path directory) throws IOException {
        super(directory, "bookworm", "apt");
    }

    @BeforeEach
    void giveTheRepositoryNormalPriority() throws IOException, InterruptedException {
        sh("printf 'Package: *\\nPin: release a=test-*\\nPin-Priority: 500\\n' > /etc/apt/preferences");
    }

    @Test
    @Tag("packages")
    void updatesThatCannotBeInstalledAreListed() throws IOException, InterruptedException {
        assertThat(sh("hold shop; updates")).contains("shop 1.0-1 2.0-1 none held", "lib 1.0-1 2.0-1 none kept back");
        assertThat(failure("echo damaged > /var/lib/dpkg/status; updates"))
                .contains("cannot read the package database");
    }
}
