package dev.rota.coordinator.app.notes;

import dev.rota.coordinator.app.common.ExitCode;
import dev.rota.input.InputFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code rota-coordinator notes evaluate}: prints a decision for each hop in a table. */
@Command(
        name = "evaluate",
        mixinStandardHelpOptions = true,
        description = {
            "Decide the mode for each hop in a table.",
            "Print one tab-separated line per hop: product, from, to, mode, code, file, firstLine, lastLine, quote.",
            "Only the table's columns product, from, to and file are read."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:every row was answered",
            " 1:internal or system error",
            " 2:invalid arguments, or a table without these columns"
        },
        footerHeading = "%nExamples:%n",
        footer = "  rota-coordinator notes evaluate --rows labels.tsv --root notes/ > answers.tsv")
final class NotesEvaluateCommand implements Callable<Integer> {
    private static final int MAX_ROWS_BYTES = 16 << 20;

    @Option(names = "--rows", required = true, paramLabel = "FILE", description = "The table, with a header line.")
    private Path rows;

    @Option(
            names = "--root",
            required = true,
            paramLabel = "DIR",
            description = "The directory that contains the table's files.")
    private Path root;

    @Option(
            names = "--score",
            description = "Compare the answers with labels, and print the mistakes and totals instead. The table's"
                    + " columns are then product, from, to, path, label (forbids, forbids-if, allows or silent) and"
                    + " evidence_lines (such as 8,370-371). A path that is not below --root is looked for in the"
                    + " subdirectory that the column repository names.")
    private boolean score;

    @Mixin
    private RecipesOption recipes;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    NotesEvaluateCommand() {}

    @Override
    public Integer call() throws IOException {
        if (!Files.isRegularFile(rows)) {
            throw new ParameterException(spec.commandLine(), "--rows: file not found: " + rows);
        }
        if (!Files.isDirectory(root)) {
            throw new ParameterException(spec.commandLine(), "--root: directory not found: " + root);
        }
        PrintWriter out = spec.commandLine().getOut();
        NotesEvaluation evaluation = new NotesEvaluation(root, recipes.load());
        if (score) {
            out.print(NotesScore.report(rowsText(), evaluation));
        } else {
            for (NotesRow row : NotesRow.table(rowsText())) {
                out.println(evaluation.answer(row).line());
            }
        }
        out.flush();
        return ExitCode.OK.code();
    }

    private String rowsText() {
        try {
            return InputFiles.text(rows, MAX_ROWS_BYTES);
        } catch (FileSystemException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
