package dev.rota.coordinator.notes.scope;

import dev.rota.coordinator.notes.language.ReleaseRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A word or number of a heading.
 *
 * @param text in lower case
 * @param gap the punctuation before it, without white space and emphasis
 */
record HeadingWord(String text, String gap) {
    private static final int MAX_WORDS = 64;
    private static final int MAX_LENGTH = 500;

    /** Splits a heading into words, skipping tags, anchors and the targets of links. */
    static List<HeadingWord> split(String heading) {
        String text = (heading.substring(0, Math.min(heading.length(), MAX_LENGTH)) + " ")
                .toLowerCase(Locale.ROOT)
                .replace("&nbsp;", " ")
                .replace("\\", "")
                .replace("->", " to ")
                .replace("=>", " to ")
                .replace("\u2192", " to ")
                .replace(".* ", ".x ");
        List<HeadingWord> words = new ArrayList<>();
        StringBuilder gap = new StringBuilder();
        int at = 0;
        while (at < text.length() && words.size() < MAX_WORDS) {
            int start = at;
            char c = text.charAt(at);
            at = afterMarkup(text, at);
            if (at > start) {
                continue;
            }
            while (at < text.length() && inWord(text, at)) {
                at++;
            }
            if (at > start) {
                words.add(new HeadingWord(text.substring(start, at), gap.toString()));
                gap.setLength(0);
            } else {
                at++;
                if (!Character.isWhitespace(c) && !Character.isSpaceChar(c) && "*_`\"'".indexOf(c) < 0) {
                    gap.append(c);
                }
            }
        }
        words.add(new HeadingWord("", gap.toString()));
        return words;
    }

    private static int afterMarkup(String text, int at) {
        boolean tag = text.charAt(at) == '<'
                && at + 2 < text.length()
                && (Character.isLetter(text.charAt(at + 1)) || "/!".indexOf(text.charAt(at + 1)) >= 0);
        String close = tag ? ">" : text.startsWith("](", at) ? ")" : text.startsWith("{#", at) ? "}" : "";
        if (text.startsWith("http://", at) || text.startsWith("https://", at)) {
            int space = text.indexOf(' ', at);
            return space < 0 ? text.length() : space;
        }
        return close.isEmpty() ? at : Math.max(at, text.indexOf(close, at) + 1);
    }

    private static boolean inWord(String text, int at) {
        return Character.isLetterOrDigit(text.charAt(at))
                || (text.charAt(at) == '.'
                        && at > 0
                        && at + 1 < text.length()
                        && Character.isLetterOrDigit(text.charAt(at - 1))
                        && Character.isLetterOrDigit(text.charAt(at + 1)));
    }

    boolean isNumber() {
        return !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    /** Whether a letter precedes the number, as in {@code v2.4} or {@code e6.0.0}. */
    boolean prefixed() {
        return text.length() > 1 && Character.isLetter(text.charAt(0)) && Character.isDigit(text.charAt(1));
    }

    /** The releases of a word such as {@code 2.4}, {@code v7}, {@code 1.15.x} or {@code 2.4.0rc1}. */
    Optional<ReleaseRange> release() {
        boolean v = prefixed() && text.charAt(0) == 'v';
        String bare = prefixed() ? text.substring(1) : text;
        int end = 0;
        while (end < bare.length() && (Character.isDigit(bare.charAt(end)) || bare.charAt(end) == '.')) {
            end++;
        }
        String rest = bare.substring(end);
        boolean series = end > 0
                && !rest.isEmpty()
                && "xyz".indexOf(rest.charAt(0)) >= 0
                && (rest.length() == 1 || rest.charAt(1) == '.');
        String number = bare.substring(0, end > 0 && bare.charAt(end - 1) == '.' && !series ? end - 1 : end);
        if (number.isEmpty() || (number.indexOf('.') < 0 && !(v && rest.isEmpty()))) {
            return Optional.empty();
        }
        return ReleaseRange.of((v ? "v" : "") + number + (series ? "x" : ""));
    }

    /** Whether it is a year, or a date such as {@code 02.01.2024}. */
    boolean isDate() {
        String year = text.substring(text.lastIndexOf('.') + 1);
        boolean digits = text.chars().allMatch(c -> c == '.' || (c >= '0' && c <= '9'));
        return digits
                && year.length() == 4
                && (year.startsWith("19") || year.startsWith("20"))
                && (isNumber() || (text.length() == 10 && text.charAt(2) == '.' && text.charAt(5) == '.'));
    }
}
