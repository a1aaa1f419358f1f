package dev.rota.e2e;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("packages")
class PackagedDnf5IT extends PackagedDnfContract {
    PackagedDnf5IT(@TempDir Path directory) throws IOException {
        super(directory, "trixie-dnf5");
    }
}
