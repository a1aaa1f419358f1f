package dev.rota.coordinator.notes.review;

import dev.rota.coordinator.notes.phrase.Token;
import dev.rota.coordinator.notes.phrase.WordClass;
import dev.rota.coordinator.notes.phrase.Words;
import dev.rota.coordinator.notes.text.BlockKind;
import dev.rota.coordinator.notes.text.Sentence;
import java.util.List;
import java.util.Set;

/** Recognizes text whose meaning the rules cannot know. */
public final class Legibility {
    private static final Set<String> ENGLISH = words(
            "the an and or of to in on at by for from with without as is are was were be been"
                    + " has have not no it its this that these you your we our if when will can must should may now all into after before");
    /** Function words of other languages in Latin script. */
    private static final Set<String> FOREIGN = words(
            "der das und nicht kein keine ist sind alle werden muss ein eine le les des est pas"
                    + " sont une sans tous avant el los las es que para todos antes não uma il di che tutti è het een niet inte ikke och nie jest");
    /** Artifacts of decoding with the wrong charset. */
    private static final List<String> GARBLED =
            List.of("\ufffd", "\u00e2\u20ac", "\u00e2\u0080", "\u00c2\u00b4", "n?t ", "n???t ");
    /** Checkboxes, crosses and strikethrough. */
    private static final List<String> MARKS =
            List.of("[ ]", "[x]", "[X]", "~~", ":x:", "\u2610", "\u2717", "\u2718", "\u274c");
    /** An English sentence of this length has a function word. */
    private static final int LONG_SENTENCE = 7;

    private Legibility() {}

    /** Whether a sentence is in another language or has a broken encoding. */
    public static boolean unreadable(Sentence sentence, Words words) {
        String text = sentence.text();
        int english = 0;
        int foreign = 0;
        int lowerCase = 0;
        for (Token token : words.tokens()) {
            String word = token.word();
            char first = sentence.block().text().charAt(token.start());
            english += ENGLISH.contains(word) ? 1 : 0;
            // Names are capitalized.
            if (Character.isLetter(first) && !Character.isUpperCase(first)) {
                lowerCase++;
                foreign +=
                        FOREIGN.contains(word) || word.chars().anyMatch(c -> c > 127 && Character.isLetter(c)) ? 1 : 0;
            }
        }
        return GARBLED.stream().anyMatch(text::contains)
                || foreign > english
                || (english == 0
                        && lowerCase >= LONG_SENTENCE
                        && text.endsWith(".")
                        && prose(sentence)
                        && !words.has(WordClass.values()));
    }

    /** Whether a sentence means what its words say. A mark or another cell of a table may say the opposite. */
    public static boolean literal(Sentence sentence, Words words) {
        String text = sentence.text();
        boolean cell = sentence.block().kind() == BlockKind.TABLE_ROW && !text.endsWith(".");
        return !cell && MARKS.stream().noneMatch(text::contains) && !unreadable(sentence, words);
    }

    /** Whether a sentence consists of words, unlike a command or a line of a log. */
    public static boolean prose(Sentence sentence) {
        return !sentence.text().contains("--")
                && sentence.text().chars().noneMatch(c -> "=/{}$_|<>\"@".indexOf(c) >= 0);
    }

    private static Set<String> words(String list) {
        return Set.of(list.split(" ", -1));
    }
}
