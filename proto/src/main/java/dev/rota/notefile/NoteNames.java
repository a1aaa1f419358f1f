package dev.rota.notefile;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Classifies files by name as release notes, as documents that Rota cannot read, or as neither. */
public final class NoteNames {
    /** Appended to the path of a file that an import skipped. The note of that name holds the reason. */
    public static final String SKIPPED = ".rota-skipped.txt";

    /** What {@link #readable} accepts, for messages. */
    public static final String RULE =
            "its name must end with .md, .rst, .txt, .mdx, .adoc or .html, or have no extension";

    private static final Set<String> READABLE =
            Set.of("md markdown mdown mkd mdx rst rest adoc asciidoc html htm xhtml txt text".split(" ", -1));
    private static final Set<String> DOCUMENTS =
            Set.of("pdf doc docx odt rtf epub xml sgml dbk texi texinfo tex pod org textile wiki".split(" ", -1));
    private static final Set<String> ASSETS =
            Set.of("png jpg jpeg gif svg webp ico css js map py rb go java sh sql php".split(" ", -1));

    /** Endings that qualify a name rather than its format, as in {@code NEWS.Debian}. */
    private static final Set<String> QUALIFIERS = Set.of("debian", "old", "en", "x", "upgrade", "upgrading", "news");

    private static final List<String> TOPICS =
            List.of("news", "change", "upgrad", "updating", "release", "relnotes", "history", "migrat", "breaking");
    private static final Pattern VERSION = Pattern.compile("\\d[._]\\d");

    private NoteNames() {}

    /** Whether Rota can read a file of this name: it has a known extension, or none. */
    public static boolean readable(String path) {
        String extension = extension(path);
        return extension.isEmpty() || READABLE.contains(extension);
    }

    /** Whether a file found in a directory is taken as a note. Without an extension, its name must suggest one. */
    public static boolean note(String path) {
        String extension = extension(path);
        return extension.isEmpty()
                ? topical(path) || VERSION.matcher(name(path)).find()
                : READABLE.contains(extension);
    }

    /** Whether a file may hold release notes, in whatever format. */
    public static boolean document(String path) {
        String extension = extension(path);
        return note(path) || DOCUMENTS.contains(extension) || (topical(path) && !ASSETS.contains(extension));
    }

    /** The extension in lower case; empty if there is none or it is part of a version, as in {@code CHANGES-2.4}. */
    public static String extension(String path) {
        String name = name(path);
        String last = name.substring(name.lastIndexOf('.') + 1);
        boolean none = last.length() == name.length()
                || last.isEmpty()
                || Character.isDigit(last.charAt(0))
                || QUALIFIERS.contains(last);
        return none ? "" : last;
    }

    private static boolean topical(String path) {
        return TOPICS.stream().anyMatch(name(path)::contains);
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
    }
}
