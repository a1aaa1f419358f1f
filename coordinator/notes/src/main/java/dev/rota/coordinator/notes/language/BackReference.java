package dev.rota.coordinator.notes.language;

import static dev.rota.coordinator.notes.phrase.WordClass.DENIAL;
import static dev.rota.coordinator.notes.phrase.WordClass.OUTAGE;

import dev.rota.coordinator.notes.phrase.PhraseBook;
import dev.rota.coordinator.notes.phrase.Token;
import dev.rota.coordinator.notes.phrase.Tokenizer;
import dev.rota.coordinator.notes.phrase.Words;
import dev.rota.coordinator.notes.text.BlockKind;
import dev.rota.coordinator.notes.text.Sentence;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Detects a denial that refers to the previous sentence: "You know rolling upgrades. This time they are not possible."
 */
final class BackReference {
    private static final Set<String> PRONOUNS = Set.of("they", "it", "this", "that", "these", "those", "them");
    private static final Set<String> DENIALS = Set.of("not", "never", "impossible", "unsupported", "longer");
    private static final Set<String> ABILITIES = Set.of(
            "possible",
            "supported",
            "work",
            "available",
            "recommended",
            "allowed",
            "feasible",
            "safe",
            "viable",
            "used",
            "performed",
            "done",
            "impossible",
            "unsupported");
    private static final PhraseBook DENYING_INTRO =
            PhraseBook.of("not|no ..1 supported|possible|support", "unsupported");
    private static final Set<String> GRADUAL = Set.of("rolling", "online", "zero", "mixed", "coexist", "coexists");
    private static final Set<String> NO = Set.of("no", "n", "not", "none", "never", "false", "unsupported");
    private static final String CROSSES = "\u274c\u2716\u2717\u2718\u26d4";
    private static final Set<String> METHOD = Set.of("upgrade", "type", "method", "procedure", "strategy");
    private static final int LEAD = 5;
    private static final int REACH = 4;

    private BackReference() {}

    /** Whether a sentence denies the rolling upgrade or mixed versions that the previous sentence names. */
    static boolean denies(Sentence sentence, Words words, Sentence previous) {
        Words before = Words.of(Tokenizer.of(previous));
        boolean introduced = !sentence.block().equals(previous.block());
        if (introduced
                && (sentence.block().kind() == BlockKind.TABLE_ROW
                        ? deniesInTable(sentence, words, previous, before)
                        : answers(words, before))) {
            return true;
        }
        List<Token> tokens = words.tokens();
        List<Token> lead = tokens.subList(0, Math.min(LEAD, tokens.size()));
        if (lead.stream().noneMatch(t -> PRONOUNS.contains(t.word()))) {
            return false;
        }
        boolean exception = words.has(Set.of("exception")) && !words.has(DENIAL);
        return (RollingUpgradeWording.isNamed(before.tokens()) && (exception || unable(tokens)))
                || MixedVersionWording.isDeniedOf(words, before)
                || (words.word(0).equals("it")
                        && MixedVersionWording.isThisRelease(before, 0)
                        && MixedVersionWording.breaksWithThePast(words));
    }

    /** A short item under "The following is not supported:". */
    private static boolean answers(Words item, Words intro) {
        return item.size() <= LEAD
                && intro.match(DENYING_INTRO)
                && (RollingUpgradeWording.isNamed(item.tokens()) || MixedVersionWording.pair(item));
    }

    /** Compares each cell with its header. If the column counts differ, the row counts as one cell. */
    private static boolean deniesInTable(Sentence row, Words words, Sentence header, Words titles) {
        String[] cells = row.text().split("\\|", -1);
        String[] headers = header.text().split("\\|", -1);
        if (cells.length != headers.length) {
            return deniesInCell(row.text(), words, titles);
        }
        return IntStream.range(0, cells.length)
                .anyMatch(i ->
                        deniesInCell(cells[i], Words.of(Tokenizer.of(cells[i])), Words.of(Tokenizer.of(headers[i]))));
    }

    /** Whether a cell says no under a header that names a gradual upgrade, or yes under "Downtime". */
    private static boolean deniesInCell(String text, Words cell, Words header) {
        if (RollingUpgradeWording.isNamed(header.tokens()) || header.has(GRADUAL)) {
            return cell.has(NO) || text.chars().anyMatch(c -> CROSSES.indexOf(c) >= 0);
        }
        if (header.has(OUTAGE)) {
            return cell.has(Set.of("yes", "y", "required", "minutes", "hours")) && !cell.has(DENIAL);
        }
        return header.has(METHOD) && cell.size() == 1 && cell.has(Set.of("offline", "cold"));
    }

    private static boolean unable(List<Token> tokens) {
        for (int i = 0; i < tokens.size(); i++) {
            List<Token> after = tokens.subList(i, Math.min(tokens.size(), i + REACH));
            if (DENIALS.contains(tokens.get(i).word()) && after.stream().anyMatch(t -> ABILITIES.contains(t.word()))) {
                return true;
            }
        }
        return false;
    }
}
