package dev.rota.cli.view.admin;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.Diagnosis;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.RepairResult;
import java.util.List;

/** Renders doctor findings and repair results. */
public final class DoctorView {
    private DoctorView() {}

    public static String text(Diagnosis diagnosis, Page page) {
        Text text = new Text(page);
        diagnosis.getWarningsList().forEach(warning -> text.field("warning", warning));
        if (diagnosis.getProblemsList().isEmpty()) {
            return text.lines().isEmpty()
                    ? "No problems found.\n"
                    : text.line("")
                            .line("Nothing to repair, but see the warnings.")
                            .toString();
        }
        add(diagnosis.getProblemsList(), text);
        long repairable = diagnosis.getProblemsList().stream()
                .filter(Problem::getRepairable)
                .count();
        return text.line("")
                .line(diagnosis.getProblemsCount() + (diagnosis.getProblemsCount() == 1 ? " problem, " : " problems, ")
                        + repairable + " can be repaired by Rota")
                .toString();
    }

    public static String repaired(RepairResult result, Page page) {
        Text text = new Text(page);
        text.line(
                result.hasRollout()
                        ? "Repair started as rollout "
                                + page.paint(
                                        Tone.STRONG,
                                        IdFormat.shown(result.getRollout().getId()))
                        : "Nothing was repaired.");
        return withLeft(result, text);
    }

    /** The response to recording a manual repair. */
    public static String undone(RepairResult result, Page page) {
        return withLeft(result, new Text(page).line("The manual repair was recorded."));
    }

    private static String withLeft(RepairResult result, Text text) {
        if (!result.getLeftList().isEmpty()) {
            add(result.getLeftList(), text.line("").line("Not repaired:"));
        }
        return text.toString();
    }

    private static void add(List<Problem> problems, Text text) {
        for (Problem p : problems) {
            if (!text.lines().isEmpty()) {
                text.line("");
            }
            String of = p.getCluster().isEmpty() ? "" : "  " + TextWidth.printable(p.getCluster());
            String node = p.getNode().isEmpty() ? "" : " " + TextWidth.printable(p.getNode());
            text.line(text.page().paint(p.getRepairable() ? Tone.WARN : Tone.BAD, TextWidth.printable(p.getCode()))
                            + of
                            + node)
                    .field("id", p.getId())
                    .field("cause", TimeFormat.readable(p.getSentence()))
                    .field("since", p.hasSince() ? TimeFormat.withAge(p.getSince(), text.page()) : "")
                    .field("rollout", p.getRollout().isEmpty() ? "" : IdFormat.shown(p.getRollout()))
                    .field(p.getRepairable() ? "repair" : "advice", p.getAdvice());
        }
    }
}
