package dev.rota.cli.app;

import dev.rota.cli.command.console.Terminal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Detects whether standard output is a terminal, and its size. */
final class Terminals {
    private static final Pattern SIZE = Pattern.compile("(\\d{1,5}) (\\d{1,5})");

    private Terminals() {}

    /**
     * Describes standard output from the launcher's report, since Java cannot detect a terminal on every version.
     *
     * @param announced {@code ROWS COLUMNS}, or {@code no} if it is not a terminal; null (no launcher) is treated as {@code no}
     */
    static Terminal standardOutput(@Nullable String announced) {
        return announced == null || announced.equals("no") ? Terminal.NONE : sized(announced);
    }

    private static Terminal sized(String size) {
        Matcher numbers = SIZE.matcher(size);
        int rows = numbers.matches() ? Integer.parseInt(numbers.group(1)) : 0;
        int columns = rows == 0 ? 0 : Integer.parseInt(numbers.group(2));
        return new Terminal(true, columns == 0 ? 80 : columns, rows == 0 ? 24 : rows);
    }
}
