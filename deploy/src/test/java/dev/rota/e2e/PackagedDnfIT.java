package dev.rota.e2e;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("packages")
class PackagedDnfIT extends PackagedDnfContract {
    PackagedDnfIT(@TempDir Path directory) throws IOException {
        super(directory, "bookworm-dnf");
    }
}
