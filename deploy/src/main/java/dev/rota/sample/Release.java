package dev.rota.sample;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * The releases of the sample product. They share one code base and differ in their responses. Only adjacent releases have a common
 * protocol.
 */
public enum Release {
    V1_0("1.0", 1, "hello"),
    V1_1("1.1", 2, "good day"),
    V1_2("1.2", 3, "welcome"),
    /** Incompatible with 1.0 and 1.1. */
    V2_0("2.0", 4, "greetings");

    private final String version;
    private final int place;
    private final String greeting;

    Release(String version, int place, String greeting) {
        this.version = version;
        this.place = place;
        this.greeting = greeting;
    }

    /** The release with that version, if there is one. */
    public static Optional<Release> of(String version) {
        return Arrays.stream(values()).filter(r -> r.version.equals(version)).findFirst();
    }

    /** The release a directory was unpacked from, by its {@code VERSION} file. */
    static Release in(Path directory) throws IOException {
        String text = Files.readString(directory.resolve("VERSION")).strip();
        return of(text).orElseThrow(() -> new IOException(directory + "/VERSION names no release: '" + text + "'"));
    }

    public String version() {
        return version;
    }

    /** The greeting in {@code /version}, which identifies the running code independently of the version number it reports. */
    public String greeting() {
        return greeting;
    }

    /** Whether nodes of both releases can be members of one cluster. */
    boolean getsAlongWith(Release other) {
        return Math.abs(place - other.place) <= 1;
    }
}
