package dev.rota.coordinator.app;

import java.nio.file.Path;

/** The paths inside the coordinator's data directory. */
final class DataLayout {
    private DataLayout() {}

    static Path authority(Path data) {
        return data.resolve("ca");
    }

    static Path tls(Path data) {
        return data.resolve("tls");
    }

    static Path journal(Path data) {
        return data.resolve("journal");
    }

    static Path artifacts(Path data) {
        return data.resolve("artifacts");
    }

    static Path logs(Path data) {
        return data.resolve("logs");
    }

    static Path knownCertificates(Path data) {
        return data.resolve("known-certificates");
    }

    static Path notifications(Path data) {
        return data.resolve("notifications");
    }
}
