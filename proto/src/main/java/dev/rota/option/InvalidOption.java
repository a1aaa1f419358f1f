package dev.rota.option;

/** An option has an invalid value, or conflicts with another. The message is worded for the command line. */
public final class InvalidOption extends IllegalArgumentException {
    private final String key;
    private final String sentence;

    private InvalidOption(String key, String prefix, String sentence) {
        super(prefix + sentence);
        this.key = key;
        this.sentence = sentence;
    }

    /** The text is not a value of the option's type. */
    static InvalidOption malformed(String key, String sentence) {
        return new InvalidOption(key, "Invalid value for option '--" + key + "': ", sentence);
    }

    /** Fails unless the condition holds. {@code key} is the option's name without dashes. */
    public static void require(boolean holds, String key, String otherwise) {
        if (!holds) {
            throw new InvalidOption(key, "", otherwise);
        }
    }

    public String key() {
        return key;
    }

    /** The message for a file or a form, where options have no dashes. */
    public String inFile() {
        String text = sentence.replaceAll("--(?=[a-z])", "");
        return text.startsWith(key) ? text : key + ": " + text;
    }
}
