package dev.rota.coordinator.notes.phrase;

/**
 * A word of a sentence.
 *
 * @param word in lower case; {@code n't} is the word {@code not}; a code span is the word {@code `}
 * @param start position in the text of the block
 * @param end position after its last character
 * @param stop whether a colon or semicolon precedes it; the two sides are largely independent
 * @param sign the sign of comparison at a number: {@code >} (also for {@code >=} and {@code 2.3+}), {@code <}, {@code [}
 *     for {@code <=}, otherwise a space
 * @param comma whether a comma, bracket or dash precedes it
 */
public record Token(String word, int start, int end, boolean stop, boolean comma, char sign) {
    public boolean is(String other) {
        return word.equals(other);
    }
}
