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

    /** Whether the name keeps the rule. */
    public static boolean valid(String name) {
        return VALID.matcher(name).matches();
    }

    /**
     * Returns the name.
     *
     * @param what what it names, for the message
     * @throws IllegalArgumentException when it does not keep the rule
     */
    public static String require(String what, String name) {
        if (!valid(name)) {
            throw new IllegalArgumentException(what + " name '" + name + "' is not allowed: " + RULE);
        }
        return name;
    }
}
