package dev.rota.agent.secret;

import dev.rota.secret.Redactor;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The secrets that this process has seen. Like the log that it protects, the set is global. It only grows, because a
 * running command or a product's log may still print a secret after it was changed. Thread-safe.
 */
public final class KnownSecrets {
    private static final Set<String> SECRETS = new HashSet<>();
    private static volatile Redactor redactor = new Redactor(List.of());

    private KnownSecrets() {}

    /** Redacts these values from now on. */
    public static synchronized void add(Collection<String> values) {
        if (SECRETS.addAll(values)) {
            redactor = new Redactor(SECRETS);
        }
    }

    /** The secrets themselves, for a worker process that must mask them too. */
    public static synchronized List<String> all() {
        return List.copyOf(SECRETS);
    }

    /** Masks all secrets that are known now. */
    public static Redactor redactor() {
        return redactor;
    }
}
