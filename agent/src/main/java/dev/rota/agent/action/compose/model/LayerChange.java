package dev.rota.agent.action.compose.model;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** An entry of {@code docker diff}. {@code path} is absolute, and is one of the container. */
public record LayerChange(Kind kind, Path path) {
    /** Separates the entries. A file's name may have line breaks. */
    public static final Pattern SEPARATOR = Pattern.compile("\n(?=[ACD] /|\\z)");

    /** What Docker prints for bytes that are not UTF-8. */
    private static final char UNDECODABLE = 0xFFFD;

    public enum Kind {
        ADDED,
        CHANGED,
        DELETED,
        /** The path is a directory, with a changed entry whose name cannot be expressed. */
        UNREADABLE
    }

    /** Throws an {@link IllegalArgumentException} for any other text. */
    public static LayerChange parse(String entry) {
        if (!entry.matches("(?s)[ACD] /.*")) {
            throw new IllegalArgumentException("'docker diff' has printed something else than changes");
        }
        Path path = Path.of("/");
        for (String name : entry.substring(2).split("/", -1)) {
            if (!isExpressible(name)) {
                return new LayerChange(entry.startsWith("D") ? Kind.DELETED : Kind.UNREADABLE, path);
            }
            path = path.resolve(name);
        }
        Kind kind = switch (entry.charAt(0)) {
            case 'A' -> Kind.ADDED;
            case 'C' -> Kind.CHANGED;
            default -> Kind.DELETED;
        };
        return new LayerChange(kind, path.normalize());
    }

    private static boolean isExpressible(String name) {
        try {
            return Path.of(name).toString().indexOf(UNDECODABLE) < 0;
        } catch (InvalidPathException notInThisLocale) {
            return false;
        }
    }
}
