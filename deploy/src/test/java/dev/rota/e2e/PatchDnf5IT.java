package dev.rota.e2e;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class PatchDnf5IT extends PatchDnfContract {
    PatchDnf5IT(@TempDir Path directory) throws IOException {
        super(directory, "trixie-dnf5");
    }
}
