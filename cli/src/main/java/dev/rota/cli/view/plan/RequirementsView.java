package dev.rota.cli.view.plan;

import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.Requirement;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Renders the requirements of a plan. */
public final class RequirementsView {
    private RequirementsView() {}

    /** Adds one field for each requirement that blocks. The sentence of those that are {@code shown} already is not repeated. */
    public static void addOpen(List<Requirement> all, Predicate<Requirement> shown, Text text) {
        for (Requirement r : all) {
            if (!met(r)) {
                String why = shown.test(r) ? "" : ": " + r.getSentence();
                text.field(r.getState().replace('-', ' '), r.getName() + why + " [" + r.getCode() + "]", Tone.WARN);
            }
        }
    }

    /** Adds the names of those that are met. */
    public static void addMet(List<Requirement> all, Text text) {
        text.field(
                "met",
                all.stream()
                        .filter(RequirementsView::met)
                        .map(Requirement::getName)
                        .collect(Collectors.joining(", ")));
    }

    private static boolean met(Requirement r) {
        return r.getState().equals("met");
    }
}
