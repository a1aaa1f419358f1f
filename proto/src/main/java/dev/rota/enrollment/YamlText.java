package dev.rota.enrollment;

import java.util.Locale;

/** Writes values into generated configuration files. */
public final class YamlText {
    private YamlText() {}

    /** A double-quoted YAML scalar, which is text whatever it contains. */
    public static String quoted(Object value) {
        StringBuilder text = new StringBuilder("\"");
        value.toString().codePoints().forEach(c -> {
            if (c == '"' || c == '\\') {
                text.append('\\').append((char) c);
            } else if (Character.isISOControl(c)) {
                text.append(String.format(Locale.ROOT, "\\x%02x", c));
            } else {
                text.appendCodePoint(c);
            }
        });
        return text.append('"').toString();
    }
}
