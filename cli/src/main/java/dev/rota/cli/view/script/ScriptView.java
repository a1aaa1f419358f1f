package dev.rota.cli.view.script;

import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.ScriptProblem;

/** Renders the result of checking a script. */
public final class ScriptView {
    private ScriptView() {}

    /** What each step would do now. */
    public static String outlook(ScriptAnswer answer, Page page) {
        Table table = Table.of(Column.right("STEP"), Column.folded("TASK", 16), Column.folded("IF RUN NOW", 16));
        answer.getStepsList()
                .forEach(step ->
                        table.row(Cell.of(step.getNumber()), Cell.of(step.getTitle()), Cell.of(step.getSentence())));
        return new Text(page).table(0, table).toString();
    }

    /** One problem in the format that editors and CI tools parse: {@code file:line:column: what [CODE]}. */
    public static String line(String file, ScriptProblem problem) {
        String place = problem.getLine() == 0 ? file : file + ":" + problem.getLine() + ":" + problem.getColumn();
        return place + ": " + TextWidth.printable(problem.getSentence())
                + (problem.getCode().isEmpty() || RefusalCode.USAGE.matches(problem.getCode())
                        ? ""
                        : " [" + problem.getCode() + "]");
    }

    /** Like {@link #line}, for what does not prevent the start. */
    public static String warning(String file, ScriptProblem warning) {
        return line(
                file,
                warning.toBuilder()
                        .setSentence("warning: " + warning.getSentence())
                        .build());
    }
}
