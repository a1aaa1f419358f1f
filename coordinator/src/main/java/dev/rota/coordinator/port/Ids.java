package dev.rota.coordinator.port;

/** Makes identifiers; called before an entry is proposed, never by the core. */
@FunctionalInterface
public interface Ids {
    /** A new, globally unique identifier. */
    String next();
}
