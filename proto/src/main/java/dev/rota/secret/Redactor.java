package dev.rota.secret;

import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Masks a set of secrets in text. A text may have been shortened before it gets here, so the start of a secret before
 * {@code ...} or {@link #CUT}, and its end after them, are masked too. The result is never longer than the text, and so
 * keeps its limits. Immutable.
 */
public final class Redactor {
    /** Replaces a secret. */
    public static final String MASK = "***";

    /** Replaces lines that were dropped from a command's output. */
    public static final String CUT = "\n[... output cut ...]\n";

    /** A cut by bytes leaves replacement characters beside the mark. */
    private static final Pattern CUT_MARK =
            Pattern.compile("\\x{FFFD}?(?:\\n?\\[\\.{3} output cut \\.{3}]\\n| ?\\.{3,} ?)\\x{FFFD}{0,3}");

    /** Fewer characters beside a cut are more likely a coincidence, and reveal little. */
    private static final int MIN_FRAGMENT = 4;

    private final List<String> spellings;
    private final List<String> distinctiveSpellings;

    /** Masks these secrets; blank ones are ignored. */
    public Redactor(Collection<String> secrets) {
        List<String> parts = secrets.stream()
                .filter(secret -> !secret.isBlank())
                .flatMap(secret -> SecretParts.of(secret).stream())
                .toList();
        this.spellings = spellings(parts);
        this.distinctiveSpellings =
                spellings(parts.stream().filter(Redactor::isDistinctive).toList());
    }

    private static List<String> spellings(List<String> parts) {
        return parts.stream()
                .flatMap(part -> Encodings.of(part).stream())
                .distinct()
                .toList();
    }

    /** Whether a secret is unlikely to occur by chance in a name or a version, unlike {@code 1234} or {@code postgres}. */
    public static boolean isDistinctive(String secret) {
        long letters = secret.chars().filter(Character::isLetter).count();
        return secret.length() >= 11 || (secret.length() >= 7 && letters > 0 && letters < secret.length());
    }

    /** Whether there is nothing to mask. */
    public boolean isEmpty() {
        return spellings.isEmpty();
    }

    /** Masks all secrets in human-readable text. */
    public String text(String text) {
        return isEmpty() ? text : mask(text, find(text));
    }

    /** Like {@link #text} for the tail of a longer text, which may begin within a secret. */
    public String tail(String text) {
        return mask(text, find(CUT + text).get(CUT.length(), CUT.length() + text.length()));
    }

    /** Masks only the {@linkplain #isDistinctive distinctive} secrets in a name, version or digest that programs compare. */
    public String name(String name) {
        return mask(name, find(name, distinctiveSpellings));
    }

    /** The positions that belong to a secret. */
    BitSet find(String text) {
        return find(text, spellings);
    }

    private static BitSet find(String text, List<String> spellings) {
        BitSet found = new BitSet();
        for (String spelling : spellings) {
            for (int at = text.indexOf(spelling); at >= 0; at = text.indexOf(spelling, at + 1)) {
                found.set(at, at + spelling.length());
            }
        }
        Matcher cut = CUT_MARK.matcher(text);
        int from = 0;
        while (cut.find()) {
            findFragments(text.substring(from, cut.start()), from, true, spellings, found);
            from = cut.end();
        }
        findFragments(text.substring(from), from, false, spellings, found);
        return found;
    }

    /** Examines a piece between cuts. Every piece but the first, which has offset 0, follows a cut. */
    private static void findFragments(
            String piece, int offset, boolean beforeCut, List<String> spellings, BitSet found) {
        if (piece.length() < MIN_FRAGMENT) {
            return;
        }
        int end = offset + piece.length();
        for (String spelling : spellings) {
            int head = offset > 0 ? overlap(spelling, piece) : 0;
            int tail = beforeCut ? overlap(piece, spelling) : 0;
            if (head >= MIN_FRAGMENT) {
                found.set(offset, offset + head);
            }
            if (tail >= MIN_FRAGMENT) {
                found.set(end - tail, end);
            }
            if (offset > 0 && spelling.contains(piece)) {
                found.set(offset, end);
            }
        }
    }

    /** The length of the longest end of {@code left} that {@code right} begins with. */
    private static int overlap(String left, String right) {
        int length = Math.min(left.length(), right.length());
        while (!left.regionMatches(left.length() - length, right, 0, length)) {
            length--;
        }
        return length;
    }

    /** The position from which the text may turn out to be a secret when more of it arrives. */
    int undecidedFrom(String text) {
        int from = text.length();
        int cut = text.lastIndexOf(CUT);
        String afterCut = cut < 0 ? "" : text.substring(cut + CUT.length());
        for (String spelling : spellings) {
            from = Math.min(from, text.length() - overlap(text, spelling));
            if (cut >= 0 && spelling.contains(afterCut)) {
                from = Math.min(from, cut);
            }
        }
        return from;
    }

    /** Replaces each run of hidden positions. */
    static String mask(String text, BitSet hidden) {
        StringBuilder masked = new StringBuilder();
        int end = 0;
        for (int start = hidden.nextSetBit(0); start >= 0; start = hidden.nextSetBit(end)) {
            masked.append(text, /* start= */ end, /* end= */ start);
            end = hidden.nextClearBit(start);
            masked.append(MASK, 0, Math.min(MASK.length(), end - start));
        }
        return masked.append(text, end, text.length()).toString();
    }
}
