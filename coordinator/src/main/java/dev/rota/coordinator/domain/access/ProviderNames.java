package dev.rota.coordinator.domain.access;

/** The names of people who sign in through the identity provider. No certificate can have such a name. */
public final class ProviderNames {
    public static final String PREFIX = "oidc:";
    private static final int MAX_LENGTH = 100;

    private ProviderNames() {}

    /** Whether this is the prefix and a user name or an email address. */
    public static boolean valid(String name) {
        return name.startsWith(PREFIX)
                && name.length() > PREFIX.length()
                && name.length() <= MAX_LENGTH
                && name.substring(PREFIX.length())
                        .chars()
                        .allMatch(c -> Character.isLetterOrDigit(c) || "._@+-".indexOf(c) >= 0);
    }
}
