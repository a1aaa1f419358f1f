package dev.rota.coordinator.app.notes;

import dev.rota.coordinator.notes.text.Note;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** The options shared by the notes commands: product, note files and output format. */
final class NotesInput {
    @Option(
            names = "--product",
            required = true,
            paramLabel = "PRODUCT",
            description = "The product that the notes describe.")
    private String product;

    @Option(
            names = "--notes",
            required = true,
            arity = "1..*",
            paramLabel = "FILE",
            description = "The notes: Markdown, MDX, reStructuredText, AsciiDoc, HTML or plain text.")
    private List<Path> notes;

    @Option(names = "--output", defaultValue = "text", paramLabel = "text|json", description = "The output format.")
    private NotesCommand.Output output;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    NotesInput() {}

    String product() {
        return product;
    }

    List<Note> notes() throws IOException {
        return NotesFiles.read(notes);
    }

    boolean json() {
        return output == NotesCommand.Output.json;
    }
}
