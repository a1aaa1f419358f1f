package dev.rota.coordinator.notes.text;

import dev.rota.input.EncodedText;
import java.nio.charset.CharacterCodingException;

/** Strictly decodes a note as UTF-8, or as UTF-16 with a byte order mark. */
public final class NoteBytes {
    /** Larger files are rejected. The largest real note is under one megabyte. */
    public static final int MAX_BYTES = 32 << 20;

    private NoteBytes() {}

    public static Note decode(String path, byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            return new Note.Unreadable(path, "is larger than " + (MAX_BYTES >> 20) + " MiB");
        }
        EncodedText text = EncodedText.of(bytes);
        try {
            return check(path, text.decode());
        } catch (CharacterCodingException e) {
            return new Note.Unreadable(
                    path,
                    "is not " + text.charset() + " text (" + e.getMessage() + " at byte "
                            + text.content().position() + "): save it as UTF-8");
        }
    }

    private static Note check(String path, String text) {
        if (text.isBlank()) {
            return new Note.Unreadable(path, "is empty");
        }
        int control = text.indexOf('\0');
        if (control >= 0) {
            return new Note.Unreadable(path, "is not a text file (a zero byte at character " + control + ")");
        }
        return SourceText.of(path, text);
    }
}
