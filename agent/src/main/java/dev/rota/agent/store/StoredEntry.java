package dev.rota.agent.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rota.agent.file.FileStatus;
import dev.rota.archive.ArchiveEntry.Kind;
import java.net.URLDecoder;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * A line of an index. Its strings have one character for each byte.
 *
 * @param name {@link #TOP}, or a path that starts with it
 * @param content the SHA-256 of a file; empty if it has no bytes
 * @param target of a symbolic link, or the first name of a file with hard links
 * @param stamp see {@link Stamps}; empty if it would prove nothing
 */
record StoredEntry(
        Kind kind,
        String name,
        String content,
        String target,
        int mode,
        int uid,
        int gid,
        long size,
        Instant modified,
        int links,
        String stamp,
        Map<String, String> attributes) {
    static final String TOP = ".";
    private static final int FIXED_FIELDS = 13;

    static StoredEntry of(
            String name,
            FileStatus found,
            String content,
            String target,
            String stamp,
            Map<String, String> attributes) {
        return new StoredEntry(
                kindOf(found),
                name,
                content,
                target,
                found.mode(),
                found.uid(),
                found.gid(),
                found.isFile() ? found.size() : 0,
                found.modified(),
                found.links(),
                stamp,
                attributes);
    }

    private static Kind kindOf(FileStatus found) {
        return switch (found.type()) {
            case DIRECTORY -> Kind.DIRECTORY;
            case SYMBOLIC_LINK -> Kind.SYMBOLIC_LINK;
            case FILE, OTHER -> Kind.FILE;
        };
    }

    /** Another name of this file. */
    StoredEntry linkedAs(String other) {
        return new StoredEntry(
                Kind.HARD_LINK, other, content, name, mode, uid, gid, size, modified, links, stamp, attributes);
    }

    boolean isFile() {
        return kind == Kind.FILE || kind == Kind.HARD_LINK;
    }

    /** Whether the stamp proves that the file has not changed. */
    boolean isUnchanged(FileStatus found) {
        return !stamp.isEmpty() && stamp.equals(Stamps.of(found));
    }

    /** Whether the file probably has the same content. Only its digest can prove that. */
    boolean resembles(FileStatus found) {
        return isFile() && found.isFile() && size == found.size() && modified.equals(found.modified());
    }

    /** The order of an index: each directory is followed by its entries, in the order of their bytes. */
    static int compareNames(String first, String second) {
        return first.replace('/', '\0').compareTo(second.replace('/', '\0'));
    }

    String line() {
        StringBuilder line = new StringBuilder(256)
                .append(kind)
                .append(' ')
                .append(escape(name))
                .append(' ')
                .append(content)
                .append(' ')
                .append(escape(target))
                .append(' ')
                .append(Integer.toOctalString(mode));
        for (long number : new long[] {uid, gid, size, modified.getEpochSecond(), modified.getNano(), links}) {
            line.append(' ').append(number);
        }
        line.append(' ').append(stamp).append(' ').append(attributes.size());
        attributes.forEach(
                (key, value) -> line.append(' ').append(escape(key)).append(' ').append(escape(value)));
        return line.append('\n').toString();
    }

    /** Reads a line of an index whose digest has matched. The stamps of another boot prove nothing. */
    static StoredEntry parse(String line, boolean sameBoot) {
        String[] fields = line.split(" ", -1);
        Map<String, String> attributes = fields.length > FIXED_FIELDS ? new TreeMap<>() : Map.of();
        for (int i = FIXED_FIELDS; i < fields.length; i += 2) {
            attributes.put(unescape(fields[i]), unescape(fields[i + 1]));
        }
        return new StoredEntry(
                Kind.valueOf(fields[0]),
                unescape(fields[1]),
                fields[2],
                unescape(fields[3]),
                Integer.parseInt(fields[4], 8),
                Integer.parseInt(fields[5]),
                Integer.parseInt(fields[6]),
                Long.parseLong(fields[7]),
                Instant.ofEpochSecond(Long.parseLong(fields[8]), Long.parseLong(fields[9])),
                Integer.parseInt(fields[10]),
                sameBoot ? fields[11] : "",
                attributes);
    }

    /** As in a URL, but only what would break a line or its decoding, so that a search for a name finds it. */
    static String escape(String text) {
        return text.replace("%", "%25")
                .replace("+", "%2B")
                .replace(" ", "%20")
                .replace("\n", "%0A")
                .replace("\r", "%0D")
                .replace("\0", "%00");
    }

    static String unescape(String text) {
        return text.indexOf('%') < 0 ? text : URLDecoder.decode(text, ISO_8859_1);
    }
}
