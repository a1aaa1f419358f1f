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
    private static final int LEAD = 5;
    private static final int REACH = 4;

    private BackReference() {}

    /** Whether a sentence takes back a gradual upgrade, or nodes next to each other, that the one before names. */
    static boolean denies(Sentence sentence, Words words, Sentence previous) {
        Words before = Words.of(Tokenizer.of(previous));
        boolean introduced = !sentence.block().equals(previous.block());
        if (introduced
                && (sentence.block().kind() == BlockKind.TABLE_ROW
                        ? deniesInTable(words, before)
                        : answers(words, before))) {
            return true;
        }
        List<Token> tokens = words.tokens();
        List<Token> lead = tokens.subList(0, Math.min(LEAD, tokens.size()));
        if (lead.stream().noneMatch(t -> PRONOUNS.contains(t.word()))) {
            return false;
        }
        return (RollingUpgradeWording.isNamed(before.tokens()) && unable(tokens))
                || MixedVersionWording.isDeniedOf(words, before);
    }

    /** A short item under "The following is not supported:". */
    private static boolean answers(Words item, Words intro) {
        return item.size() <= LEAD
                && intro.match(DENYING_INTRO)
                && (RollingUpgradeWording.isNamed(item.tokens()) || MixedVersionWording.pair(item));
    }

    /** Whether a table row says no under a heading that names a gradual upgrade, or yes under "Downtime". */
    private static boolean deniesInTable(Words row, Words header) {
        boolean gradual = RollingUpgradeWording.isNamed(header.tokens()) || header.has(Set.of("rolling", "online"));
        if (gradual) {
            return row.has(Set.of("no", "not", "unsupported"));
        }
        return header.has(OUTAGE) && row.has(Set.of("yes", "required")) && !row.has(DENIAL);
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
