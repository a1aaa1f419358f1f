package dev.rota.coordinator.domain.access;

/** The names of people who sign in through the identity provider. No certificate can have such a name. */
public final class ProviderNames {
    public static final String PREFIX = "oidc:";
    private static final int MAX_LENGTH = 100;

    /** Tells a later person from an earlier one of the same name, as in {@code oidc:ada~2}. */
    private static final String NUMBER = "~[1-9]\\d{0,8}$";

    private ProviderNames() {}

    static String numbered(String name, int number) {
        return number == 1 ? name : name + "~" + number;
    }

    static String withoutNumber(String name) {
        return name.replaceFirst(NUMBER, "");
    }

    /** Whether this is an operator's name for a user from the provider. */
    public static boolean valid(String name) {
        return claimable(withoutNumber(name));
    }

    /** Whether Rota 1.3 rejects this name, so that the journal must not have it while such a coordinator runs. */
    public static boolean needsNewLevel(String name) {
        return name.contains("'");
    }

    /** Whether this is the prefix and a user name or an email address. */
    public static boolean claimable(String name) {
        return name.startsWith(PREFIX)
                && name.length() > PREFIX.length()
                && name.length() <= MAX_LENGTH
                && name.substring(PREFIX.length())
                        .chars()
                        .allMatch(c -> Character.isLetterOrDigit(c) || "._@+-'".indexOf(c) >= 0);
    }
}
