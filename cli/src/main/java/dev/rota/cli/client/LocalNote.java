package dev.rota.cli.client;

import dev.rota.wire.operator.v1.NoteFile;
import java.io.IOException;
import java.io.InputStream;

/**
 * A release note to upload.
 *
 * @param description the metadata sent to the coordinator
 * @param named the operator named this file, so the recipe does not decide whether it is a note
 */
public record LocalNote(NoteFile description, Content content, boolean named) {
    public LocalNote(NoteFile description, Content content) {
        this(description, content, false);
    }

    /** Opens the bytes of a note, once for each attempt. */
    public interface Content {
        InputStream open() throws IOException;
    }
}
