package dev.rota.e2e;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class PatchDnfIT extends PatchDnfContract {
    PatchDnfIT(@TempDir Path directory) throws IOException {
        super(directory, "bookworm-dnf");
    }
}
