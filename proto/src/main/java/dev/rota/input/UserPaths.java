package dev.rota.input;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Interprets paths that no shell has expanded: those in files, in variables and in {@code --option=~/path}. */
public final class UserPaths {
    private static final Pattern SHELL_SYNTAX = Pattern.compile("^~[\\w.-]+/|(^|/)\\$\\{?[A-Za-z_]\\w*}?(/|$)");

    private UserPaths() {}

    /** The home directory of this process: {@code $HOME}, otherwise that of its account. */
    public static String home() {
        String variable = System.getenv("HOME");
        return variable != null && variable.startsWith("/") ? variable : System.getProperty("user.home");
    }

    /** Like {@link #resolve}, relative to the working directory. */
    public static Path of(String text) {
        return resolve(Path.of(""), text);
    }

    /**
     * Resolves a path, reading a leading {@code ~} as the home directory. A path that exists as written is kept, because earlier
     * releases stored data in a directory named {@code ~}.
     *
     * @throws InvalidPathException for {@code ~user/} and {@code $VARIABLE}, which would otherwise become directory names
     */
    public static Path resolve(Path base, String text) {
        Path literal = base.resolve(text);
        if (Files.exists(literal)) {
            return literal;
        } else if (SHELL_SYNTAX.matcher(text).find()) {
            throw new InvalidPathException(text, "~user and $VARIABLE are not expanded; write the full path");
        } else if (!text.equals("~") && !text.startsWith("~/")) {
            return literal;
        } else if (!home().startsWith("/")) {
            throw new InvalidPathException(text, "this user has no home directory; write the full path");
        }
        return Path.of(home() + text.substring(1));
    }
}
