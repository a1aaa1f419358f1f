package dev.rota.cli.view.plan;

import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.summary.PlanSummary;
import dev.rota.wire.operator.v1.Citation;
import dev.rota.wire.operator.v1.Reason;

/** Renders the reasons for choosing soft or full-stop mode. */
public final class ReasonView {
    private ReasonView() {}

    /** Adds the rule's code, marked if it decided, and its sentence below. */
    static void add(Reason reason, Text text) {
        String mark = reason.getDecided() ? ">>" : "  ";
        text.line(mark + " " + text.page().paint(reason.getDecided() ? Tone.STRONG : Tone.FAINT, reason.getCode()));
        text.paragraph(5, reason.getSentence());
        if (reason.hasCited()) {
            cite(5, reason.getCited(), text);
        }
    }

    /** Adds the citation's location and quotation. */
    static void cite(int indent, Citation citation, Text text) {
        text.paragraph(indent, quote(citation));
    }

    static String quote(Citation citation) {
        return TextWidth.printable(PlanSummary.quote(citation));
    }

    /** {@code CODE: sentence}. */
    public static String inline(Reason reason) {
        return reason.getCode().isEmpty() ? reason.getSentence() : reason.getCode() + ": " + reason.getSentence();
    }
}
