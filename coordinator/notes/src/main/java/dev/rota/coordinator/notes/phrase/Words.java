package dev.rota.coordinator.notes.phrase;

import java.util.List;
import java.util.Set;

/** The words of a sentence with their {@linkplain WordClass classes}. Positions outside the sentence hold no word. */
public final class Words {
    private final List<Token> tokens;
    private final long[] classes;
    private final long all;

    private Words(List<Token> tokens) {
        this.tokens = tokens;
        this.classes = new long[tokens.size()];
        long any = 0;
        for (int i = 0; i < classes.length; i++) {
            classes[i] = WordClass.of(tokens.get(i).word());
            any |= classes[i];
        }
        this.all = any;
    }

    public static Words of(List<Token> tokens) {
        return new Words(tokens);
    }

    public List<Token> tokens() {
        return tokens;
    }

    public int size() {
        return classes.length;
    }

    /** The word at a position, or an empty string. */
    public String word(int at) {
        return at >= 0 && at < classes.length ? tokens.get(at).word() : "";
    }

    /** Whether any word is of one of the classes. */
    public boolean has(WordClass... types) {
        return (all & bits(types)) != 0;
    }

    /** Whether any word is one of these. */
    public boolean has(Set<String> words) {
        return within(0, size(), words);
    }

    /** Whether the word at a position is of one of the classes. */
    public boolean is(int at, WordClass... types) {
        return within(at, at + 1, types);
    }

    /** Whether a word in the half-open range is of one of the classes. */
    public boolean within(int from, int to, WordClass... types) {
        long bits = bits(types);
        for (int i = Math.max(0, from); i < Math.min(classes.length, to); i++) {
            if ((classes[i] & bits) != 0) {
                return true;
            }
        }
        return false;
    }

    /** Whether a word in the half-open range is one of these. */
    public boolean within(int from, int to, Set<String> words) {
        for (int i = Math.max(0, from); i < Math.min(classes.length, to); i++) {
            if (words.contains(tokens.get(i).word())) {
                return true;
            }
        }
        return false;
    }

    /** Whether a word of the first class has a word of one of the others among the next {@code reach} words. */
    public boolean followed(WordClass first, int reach, WordClass... next) {
        for (int i = 0; i < classes.length; i++) {
            if ((classes[i] & first.bit) != 0 && within(i + 1, i + 1 + reach, next)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a phrase occurs. */
    public boolean match(PhraseBook phrases) {
        return !phrases.in(tokens).isEmpty();
    }

    private static long bits(WordClass... types) {
        long bits = 0;
        for (WordClass type : types) {
            bits |= type.bit;
        }
        return bits;
    }
}
