package dev.rota.cli.command.catalogue;

import dev.rota.cli.client.LocalNote;
import dev.rota.contract.text.Digest;
import dev.rota.input.EncodedText;
import dev.rota.notefile.NoteNames;
import dev.rota.wire.operator.v1.NoteFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A file that may hold release notes but cannot be imported. */
record UnreadNote(String path, String reason) {
    private static final int MAX_PATH = 300;

    /** Why the coordinator would refuse a file; empty if it is a valid note. */
    static Optional<UnreadNote> check(String path, Path file) throws IOException {
        String reason;
        if (!NoteNames.note(path)) {
            reason = "Rota cannot read this file type; convert it to text";
        } else if (!isValid(path)) {
            reason = "its path is too long or has a control character";
        } else if (Files.size(file) > NotesFolder.MAX_BYTES) {
            reason = "it is larger than " + (NotesFolder.MAX_BYTES >> 20) + " MiB";
        } else if (!Files.isReadable(file)) {
            reason = "it is not readable";
        } else if (!isText(Files.readAllBytes(file))) {
            reason = "it is not UTF-8 or UTF-16 text";
        } else {
            return Optional.empty();
        }
        return Optional.of(new UnreadNote(path, reason));
    }

    /** The note that takes this file's place in the catalogue, so that plans can list it for review. */
    Optional<LocalNote> marker() {
        byte[] bytes = (reason + "\n").getBytes(StandardCharsets.UTF_8);
        NoteFile description = NoteFile.newBuilder()
                .setPath(path + NoteNames.SKIPPED)
                .setSizeBytes(bytes.length)
                .setSha256(Digest.sha256(bytes))
                .build();
        return isValid(description.getPath())
                ? Optional.of(new LocalNote(description, () -> new ByteArrayInputStream(bytes)))
                : Optional.empty();
    }

    private static boolean isValid(String path) {
        return path.length() <= MAX_PATH && path.chars().noneMatch(Character::isISOControl);
    }

    private static boolean isText(byte[] bytes) {
        try {
            String text = EncodedText.of(bytes).decode();
            return text.indexOf('\0') < 0 && !text.isBlank();
        } catch (CharacterCodingException e) {
            return false;
        }
    }
}
