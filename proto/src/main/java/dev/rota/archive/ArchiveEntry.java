package dev.rota.archive;

import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Optional;

/**
 * One member of an archive.
 *
 * @param name relative and normalized when a sink gets it; empty for the top directory
 * @param target of a link; otherwise empty
 * @param owner absent in a zip
 * @param paxName whether the name or the target came from a pax header
 * @param attributes the extended ones, by name; both have one character for each byte
 */
public record ArchiveEntry(
        Kind kind,
        RawPath name,
        RawPath target,
        int mode,
        FileTime modified,
        Optional<Owner> owner,
        boolean paxName,
        Map<String, String> attributes) {
    /** The kinds of entry that can be unpacked. */
    public enum Kind {
        FILE,
        DIRECTORY,
        SYMBOLIC_LINK,
        HARD_LINK
    }

    /** Unsigned ids. */
    public record Owner(int uid, int gid) {}

    ArchiveEntry withNames(RawPath newName, RawPath newTarget) {
        return new ArchiveEntry(kind, newName, newTarget, mode, modified, owner, paxName, attributes);
    }
}
