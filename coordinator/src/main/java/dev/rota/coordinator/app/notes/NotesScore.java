package dev.rota.coordinator.app.notes;

import dev.rota.coordinator.app.notes.NotesEvaluation.Answer;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.notes.Finding;
import dev.rota.coordinator.notes.NotesReading;
import dev.rota.coordinator.notes.NotesVerdict.Reason;
import dev.rota.coordinator.notes.ReviewPassage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Compares the reader's answers with a table of labelled hops. */
final class NotesScore {
    private static final Set<String> FORBIDDEN = Set.of("forbids", "forbids-if");
    private static final Set<String> ALLOWED = Set.of("allows", "silent");
    private static final Set<Finding.Kind> BANS = Set.of(Finding.Kind.BAN, Finding.Kind.CONDITIONAL_BAN);

    private final StringBuilder mistakes = new StringBuilder();
    private final List<Integer> lengths = new ArrayList<>();
    private int forbidden;
    private int falseSofts;
    private int falseStops;
    private int cited;
    private int listed;

    private record Lines(int first, int last) {
        boolean meet(int from, int to) {
            return from <= last && first <= to;
        }
    }

    private NotesScore() {}

    /** Reads every hop of a table, and reports the mistakes and the totals. */
    static String report(String table, NotesEvaluation evaluation) throws IOException {
        NotesScore score = new NotesScore();
        for (Map<String, String> fields :
                NotesRow.fields(table, List.of("product", "from", "to", "path", "label", "evidence_lines"))) {
            String repository = fields.getOrDefault("repository", "");
            String path = fields.getOrDefault("path", "");
            NotesRow row = NotesRow.of(
                    fields, evaluation.exists(path) || repository.isEmpty() ? path : repository + "/" + path);
            String label = fields.getOrDefault("label", "");
            if (!FORBIDDEN.contains(label) && !ALLOWED.contains(label)) {
                throw new IllegalArgumentException(
                        name(row) + ": the label must be forbids, forbids-if, allows or silent, found '" + label + "'");
            }
            if (!evaluation.exists(row.file())) {
                // An unreadable note stops the upgrade, which would count as a ban that was found.
                throw new IllegalArgumentException(name(row) + ": file not found below --root: " + row.file());
            }
            score.add(evaluation.answer(row), FORBIDDEN.contains(label), fields.getOrDefault("evidence_lines", ""));
        }
        return score.mistakes + score.totals();
    }

    private void add(Answer answer, boolean ban, String evidence) {
        NotesReading reading = answer.reading()
                .orElseThrow(() -> new IllegalArgumentException(name(answer.row()) + ": from and to must be versions"));
        lengths.add(reading.review().size());
        if (!ban) {
            falseStops += mistake(answer.mode() != Mode.SOFT, "false stop", answer);
            return;
        }
        forbidden++;
        falseSofts += mistake(answer.mode() == Mode.SOFT, "false soft", answer);
        List<Lines> lines = lines(evidence, answer.row());
        boolean isCited = reading.verdict().reasons().stream()
                .filter(Reason::decided)
                .flatMap(reason -> reason.finding().stream())
                .filter(finding -> BANS.contains(finding.kind()))
                .anyMatch(finding -> lines.stream().anyMatch(l -> l.meet(finding.firstLine(), finding.lastLine())));
        boolean isListed = reading.review().stream().anyMatch(passage -> covers(passage, lines));
        cited += isCited ? 1 : 0;
        listed += !isCited && isListed ? 1 : 0;
        mistake(!isCited && !isListed, "ban not shown", answer);
    }

    private static boolean covers(ReviewPassage passage, List<Lines> lines) {
        return !passage.unread() && lines.stream().anyMatch(l -> l.meet(passage.firstLine(), passage.lastLine()));
    }

    private int mistake(boolean made, String kind, Answer answer) {
        if (made) {
            mistakes.append(kind).append('\t').append(answer.line()).append('\n');
        }
        return made ? 1 : 0;
    }

    private static List<Lines> lines(String evidence, NotesRow row) {
        List<Lines> lines = new ArrayList<>();
        for (String part : evidence.split(",", -1)) {
            String[] ends = part.split("-", 2);
            try {
                lines.add(
                        new Lines(Integer.parseInt(ends[0].strip()), Integer.parseInt(ends[ends.length - 1].strip())));
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException(
                        name(row) + ": evidence_lines must look like 8,370-371, found '" + evidence + "'", e);
            }
        }
        return lines;
    }

    private static String name(NotesRow row) {
        return row.product() + " " + row.from() + " to " + row.to();
    }

    private String totals() {
        List<Integer> sorted = lengths.stream().sorted().toList();
        int hops = sorted.size();
        if (hops == 0) {
            throw new IllegalArgumentException("the table has no hops");
        }
        return String.join(
                "\n",
                "hops: " + hops,
                "false softs: " + falseSofts + " of " + forbidden,
                "false stops: " + falseStops + " of " + (hops - forbidden),
                "bans cited or listed: " + (cited + listed) + " of " + forbidden + " (" + cited + " cited)",
                String.format(
                        Locale.ROOT,
                        "review list: median %.1f, longest %d\n",
                        (sorted.get((hops - 1) / 2) + sorted.get(hops / 2)) / 2.0,
                        sorted.get(hops - 1)));
    }
}
