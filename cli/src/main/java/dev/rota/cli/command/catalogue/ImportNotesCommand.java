package dev.rota.cli.command.catalogue;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.catalogue.NotesView;
import dev.rota.wire.operator.v1.NotesHeader;
import dev.rota.wire.operator.v1.NotesImport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Uploads a product's release notes and shows the hops they cover. */
@Command(
        name = "import",
        header = "Import a directory of release notes.",
        description = "Upload a product's release notes and show the hops they cover. Markdown, MDX,"
                + " reStructuredText, AsciiDoc, HTML and text files such as NEWS are imported, up to 10 MiB each and"
                + " 2000 per product. Other files are skipped; those that may be notes are put on the review list. A"
                + " note replaces the one with the same path, so repeating an import changes nothing. Exit with code"
                + " 4 if there are no notes or none names a release.",
        footer = {
            "  rota releases import ejabberd docs/archive",
            "  rota releases import ejabberd docs/archive --prune --output json"
        })
public final class ImportNotesCommand extends RemoteCommand {
    private static final int MAX_NAMED = 20;

    @Parameters(index = "0", paramLabel = "PRODUCT", description = "The product.")
    String product = "";

    @Parameters(index = "1", paramLabel = "DIR", description = "The directory, including its subdirectories.")
    Path folder = Path.of("");

    @Option(names = "--prune", description = "Remove the product's notes that are not in the directory.")
    boolean prune;

    private NotesFolder found = new NotesFolder(List.of(), List.of(), List.of());

    @Mixin
    IfNeeded ifNeeded = new IfNeeded();

    @Override
    public void validate() throws IOException {
        if (!Files.isDirectory(folder)) {
            throw CommandFailure.of(
                    ExitCode.USAGE, folder + (Files.exists(folder) ? " is not a directory" : " does not exist"));
        }
        found = NotesFolder.read(folder);
        sayWhatWasSkipped();
        if (found.notes().isEmpty()) {
            throw CommandFailure.of(
                    ExitCode.NOT_FOUND,
                    "there are no notes in " + folder,
                    "notes are files that end with .md, .rst, .txt, .mdx, .adoc or .html, and files such as NEWS");
        }
    }

    private void sayWhatWasSkipped() {
        found.unread().stream()
                .limit(MAX_NAMED)
                .forEach(note -> context().console().note("skipped " + note.path() + ": " + note.reason()));
        if (found.unread().size() > MAX_NAMED) {
            context().console().note("skipped " + (found.unread().size() - MAX_NAMED) + " more that may be notes");
        }
        List<String> skipped = found.skipped();
        if (!skipped.isEmpty()) {
            context()
                    .console()
                    .note("skipped " + skipped.size()
                            + (skipped.size() == 1 ? " file that is not a note: " : " files that are not notes: ")
                            + String.join(", ", skipped.subList(0, Math.min(skipped.size(), MAX_NAMED)))
                            + (skipped.size() > MAX_NAMED ? ", ..." : ""));
        }
    }

    @Override
    protected ExitCode run(OperatorClient client) throws IOException, InterruptedException {
        NotesImport done = client.importNotes(
                NotesHeader.newBuilder()
                        .setRequestId(context().requestId())
                        .setProduct(product)
                        .setPrune(prune)
                        .build(),
                found.upload());
        ifNeeded.begin(context());
        context().console().changed(done.getAddedCount() + done.getReplacedCount() + done.getRemovedCount() > 0);
        context().show(done, NotesView::text);
        return done.getHopCount() == 0 ? ExitCode.NOT_FOUND : ExitCode.DONE;
    }
}
