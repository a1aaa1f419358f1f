package dev.rota.cli.app;

/** An empty configuration for {@code java.util.logging}: without handlers, nothing is printed. It is created by reflection. */
public final class SilentLogging {
    public SilentLogging() {}
}
