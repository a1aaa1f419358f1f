package dev.rota.coordinator.runtime.catalogue;

import dev.rota.contract.text.Digest;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.notes.text.Note;
import dev.rota.coordinator.notes.text.NoteBytes;
import dev.rota.coordinator.notes.text.SourceText;
import dev.rota.coordinator.port.ArtifactStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads notes from the artifact store. A read failure yields an unreadable note rather than an exception. */
final class StoredNotes {
    private static final Logger LOG = LoggerFactory.getLogger(StoredNotes.class);

    private StoredNotes() {}

    /** Whether a note is stored, undamaged and readable. */
    static boolean intact(ArtifactStore store, NoteRef ref) {
        return store.find(ref.sha256()).isPresent() && read(store, ref) instanceof SourceText;
    }

    static Note read(ArtifactStore store, NoteRef ref) {
        if (ref.sizeBytes() < 1 || ref.sizeBytes() > NoteRef.MAX_BYTES) {
            return new Note.Unreadable(
                    ref.path(), "is " + ref.sizeBytes() + " bytes long, expected 1 to " + NoteRef.MAX_BYTES);
        }
        byte[] bytes;
        try (ArtifactStore.Content content = store.open(ref.sha256())) {
            bytes = bytes(content, (int) ref.sizeBytes());
        } catch (IOException | RuntimeException e) {
            LOG.warn("note {} with SHA-256 {} cannot be read: {}", ref.path(), ref.sha256(), e.toString());
            return new Note.Unreadable(ref.path(), "is missing from this coordinator's store; import it again");
        }
        return Digest.sha256(bytes).equals(ref.sha256())
                ? NoteBytes.decode(ref.path(), bytes)
                : new Note.Unreadable(ref.path(), "is damaged in this coordinator's store; import it again");
    }

    private static byte[] bytes(ArtifactStore.Content content, int size) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(size);
        while (buffer.hasRemaining() && content.read(buffer, buffer.position()) > 0) {
            // Read until the buffer is full. A truncated file fails the digest check.
        }
        return buffer.array();
    }
}
