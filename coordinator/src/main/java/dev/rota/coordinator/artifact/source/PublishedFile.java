package dev.rota.coordinator.artifact.source;

import java.net.URI;
import java.util.Optional;

/**
 * A file of a release, and the means to verify it.
 *
 * @param sha256 as the source's list states it; may be empty
 * @param checksums a file as {@code sha256sum} writes it
 * @param signature of the checksums if it is named after them, otherwise of the file
 */
record PublishedFile(URI url, String sha256, Optional<URI> checksums, Optional<URI> signature) {}
