package dev.rota.coordinator.domain;

/** The rule for names that appear unquoted in certificates, paths and commands. */
public final class NameRule {
    /** The rule in words. */
    public static final String TEXT = "1 to 63 letters, digits, '.', '_' or '-', the first a letter or digit";

    /** The rule as a regular expression. */
    public static final String PATTERN = "[A-Za-z0-9][A-Za-z0-9._-]{0,62}";

    private NameRule() {}
}
