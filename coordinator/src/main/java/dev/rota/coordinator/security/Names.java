package dev.rota.coordinator.security;

import dev.rota.coordinator.domain.NameRule;
import java.util.regex.Pattern;

/**
 * Validates node, operator, coordinator and cluster names, which appear unquoted in certificates, paths and commands.
 */
public final class Names {
    /** The rule in words. */
    public static final String RULE = NameRule.TEXT;

    static final String PATTERN = NameRule.PATTERN;
    private static final Pattern VALID = Pattern.compile(PATTERN);

    private Names() {}

    public static boolean valid(String name) {
        return VALID.matcher(name).matches();
    }

    /**
     * Validates a name and returns it.
     *
     * @param what the kind of name, for the error message
     * @throws IllegalArgumentException if the name is invalid
     */
    public static String require(String what, String name) {
        if (!valid(name)) {
            throw new IllegalArgumentException(what + " name '" + name + "' is not allowed: " + RULE);
        }
        return name;
    }

    /** Whether this is a host name or an IP address, without a port. */
    public static boolean isHost(String text) {
        return text.matches("[A-Za-z0-9._-]{1,253}|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*");
    }
}
