package dev.rota.cli.client;

import dev.rota.wire.operator.v1.NoteFile;
import java.nio.file.Path;

/**
 * A release note file to upload.
 *
 * @param description the metadata sent to the coordinator
 * @param file where it is
 */
public record LocalNote(NoteFile description, Path file) {}
