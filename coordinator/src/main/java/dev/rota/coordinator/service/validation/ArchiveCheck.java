package dev.rota.coordinator.service.validation;

import dev.rota.archive.ArchiveReader;
import dev.rota.archive.ArchiveSource;
import dev.rota.archive.BadArchiveException;
import dev.rota.archive.EntryRules;
import dev.rota.coordinator.port.ArtifactStore.Content;
import java.io.IOException;
import java.util.Optional;

/** Reads an upload with the code that unpacks it on the nodes, so that a bad one is refused before any node gets it. */
public final class ArchiveCheck {
    private ArchiveCheck() {}

    /**
     * Why agents could not unpack an artifact; empty if they can.
     *
     * @throws IOException when the store cannot be read
     */
    public static Optional<String> problem(Content content) throws IOException {
        return problem(content::read, content.sizeBytes());
    }

    /** One at a time: an xz dictionary or a zip's directory can take a large part of the heap. */
    static synchronized Optional<String> problem(ArchiveSource source, long size) throws IOException {
        try {
            ArchiveReader.read(source, size, EntryRules.ofRelease((entry, content) -> {}));
            return Optional.empty();
        } catch (BadArchiveException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
