package dev.rota.cli.client;

import dev.rota.wire.operator.v1.NoteFile;
import java.io.IOException;
import java.io.InputStream;

/**
 * A release note to upload.
 *
 * @param description the metadata sent to the coordinator
 */
public record LocalNote(NoteFile description, Content content) {
    /** Opens the bytes of a note, once for each attempt. */
    public interface Content {
        InputStream open() throws IOException;
    }
}
