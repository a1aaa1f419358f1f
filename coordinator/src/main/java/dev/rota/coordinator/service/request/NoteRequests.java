package dev.rota.coordinator.service.request;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.notefile.NoteNames;
import dev.rota.wire.operator.v1.NoteFile;
import java.util.List;

/** Enforces the wire contract's limits on an uploaded note. */
public final class NoteRequests {
    private static final int SHA_256_DIGITS = 64;

    private NoteRequests() {}

    public static void check(NoteFile note) throws Refusal {
        String path = note.getPath();
        Requests.text("a path", path, NoteRef.MAX_PATH);
        if (path.isEmpty()
                || path.indexOf('\\') >= 0
                || path.chars().anyMatch(Character::isISOControl)
                || List.of(path.split("/", -1)).stream().anyMatch(NoteRequests::leadsElsewhere)) {
            throw Requests.usage("'" + path
                    + "' is not a valid path: expected a path inside the directory, with names separated by /");
        }
        if (!NoteNames.readable(path)) {
            throw Requests.usage("'" + path + "' is not a valid note: " + NoteNames.RULE);
        }
        long size = note.getSizeBytes();
        if (size == 0) {
            throw new Refusal(Refusal.Kind.USAGE, RefusalCode.NOTE_NOT_TEXT, "note " + path + " is empty");
        }
        if (size < 0 || size > NoteRef.MAX_BYTES) {
            throw new Refusal(
                    Refusal.Kind.USAGE,
                    RefusalCode.NOTE_TOO_LARGE,
                    "note " + path + " is too large: expected at most " + NoteRef.MAX_BYTES + " bytes, found "
                            + Long.toUnsignedString(size));
        }
        if (note.getSha256().length() != SHA_256_DIGITS) {
            throw Requests.usage("note " + path + " has no SHA-256");
        }
    }

    private static boolean leadsElsewhere(String name) {
        return name.isBlank() || name.equals(".") || name.equals("..");
    }
}
