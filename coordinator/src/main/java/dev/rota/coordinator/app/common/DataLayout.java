package dev.rota.coordinator.app.common;

import java.nio.file.Path;

/** The paths inside the coordinator's data directory. */
public final class DataLayout {
    private DataLayout() {}

    public static Path authority(Path data) {
        return data.resolve("ca");
    }

    public static Path tls(Path data) {
        return data.resolve("tls");
    }

    public static Path journal(Path data) {
        return data.resolve("journal");
    }

    public static Path artifacts(Path data) {
        return data.resolve("artifacts");
    }

    public static Path logs(Path data) {
        return data.resolve("logs");
    }

    public static Path knownCertificates(Path data) {
        return data.resolve("known-certificates");
    }

    public static Path notifications(Path data) {
        return data.resolve("notifications");
    }

    public static Path commands(Path data) {
        return data.resolve("commands");
    }

    public static Path downloads(Path data) {
        return data.resolve("downloads");
    }
}
