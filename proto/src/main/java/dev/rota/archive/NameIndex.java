package dev.rota.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rota.contract.text.Digest;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the kind of each name in an archive, in 11 to 22 bytes per name. It stores 62 bits of a salted hash: among
 * a million names, one read in ten million mistakes a name for a duplicate.
 */
final class NameIndex {
    private static final long KIND_BITS = 3;
    private static final List<ArchiveEntry.Kind> KINDS = List.of(ArchiveEntry.Kind.values());

    private final byte[] salt = new byte[8];
    private final MessageDigest digest = Digest.start();
    private long[] slots = new long[256];
    private int size;

    NameIndex() {
        ThreadLocalRandom.current().nextBytes(salt);
    }

    ArchiveEntry.@Nullable Kind get(RawPath name) {
        long found = slots[slot(hash(name))];
        return found == 0 ? null : KINDS.get((int) (found & KIND_BITS));
    }

    /** Adds a name that is not known yet. */
    void add(RawPath name, ArchiveEntry.Kind kind) {
        if (++size > slots.length / 4 * 3) {
            long[] old = slots;
            slots = new long[old.length * 2];
            for (long value : old) {
                if (value != 0) {
                    slots[slot(value & ~KIND_BITS)] = value;
                }
            }
        }
        long hash = hash(name);
        slots[slot(hash)] = hash | KINDS.indexOf(kind);
    }

    int size() {
        return size;
    }

    private int slot(long hash) {
        int mask = slots.length - 1;
        int at = (int) (hash >>> 32) & mask;
        while (slots[at] != 0 && (slots[at] & ~KIND_BITS) != hash) {
            at = (at + 1) & mask;
        }
        return at;
    }

    private long hash(RawPath name) {
        digest.update(salt);
        return ByteBuffer.wrap(digest.digest(name.bytes().getBytes(ISO_8859_1))).getLong() & ~KIND_BITS;
    }
}
