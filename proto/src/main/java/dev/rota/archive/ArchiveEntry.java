package dev.rota.archive;

import java.nio.file.attribute.FileTime;
import java.util.Optional;

/**
 * One member of an archive.
 *
 * @param name relative and normalized when a sink gets it; empty for the top directory
 * @param target of a link; otherwise empty
 * @param owner absent in a zip
 * @param paxName whether the name or the target came from a pax header
 */
public record ArchiveEntry(
        Kind kind, RawPath name, RawPath target, int mode, FileTime modified, Optional<Owner> owner, boolean paxName) {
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
        return new ArchiveEntry(kind, newName, newTarget, mode, modified, owner, paxName);
    }
}
