package dev.rota.agent.exec;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/** Loads helper shell scripts from the jar, so that upgrading the agent cannot modify a running script. */
public final class BundledScripts {
    private BundledScripts() {}

    /** A script without its comment lines: it is passed as an argument and shows in process lists. */
    static String load(String name) {
        return load(BundledScripts.class, name);
    }

    /** Loads a script from the package of another class. */
    public static String load(Class<?> owner, String name) {
        try (InputStream in = owner.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is missing from the program");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.stripLeading().startsWith("#"))
                    .collect(Collectors.joining("\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
