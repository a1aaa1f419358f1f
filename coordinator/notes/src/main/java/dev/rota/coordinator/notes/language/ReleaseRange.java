package dev.rota.coordinator.notes.language;

import dev.rota.contract.version.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * An inclusive range of releases.
 *
 * @param text as written
 */
public record ReleaseRange(String text, Version low, Version high) {
    private static final int OPEN = 999_999_999;
    private static final int PARTS = 6;

    /** The releases a word names: {@code 16.02} with its patch releases, {@code 6.x}, {@code 2.1.1x}, {@code v7}. */
    public static Optional<ReleaseRange> of(String word) {
        String t = word.startsWith("v") || word.startsWith("V") ? word.substring(1) : word;
        if (t.endsWith("+")) {
            return of(t.substring(0, t.length() - 1)).map(ReleaseRange::andLater);
        }
        List<Integer> low = new ArrayList<>();
        List<Integer> high = new ArrayList<>();
        for (String part : t.split("\\.", -1)) {
            String digits = part.endsWith("x") || part.endsWith("*") ? part.substring(0, part.length() - 1) : part;
            boolean any = digits.length() < part.length();
            if (digits.length() > 6
                    || !digits.chars().allMatch(c -> c >= '0' && c <= '9')
                    || (digits.isEmpty() && !any)) {
                return Optional.empty();
            }
            int from = digits.isEmpty() ? 0 : Integer.parseInt(digits) * (any ? 10 : 1);
            if (!digits.isEmpty()) {
                low.add(from);
            }
            high.add(digits.isEmpty() ? OPEN : any ? from + 9 : from);
        }
        if (low.isEmpty() || high.size() > PARTS) {
            return Optional.empty();
        }
        boolean exact = low.equals(high);
        return Optional.of(
                new ReleaseRange(word, version(exact ? t : "", low, 0), version(exact ? t : "", high, OPEN)));
    }

    private static Version version(String written, List<Integer> parts, int rest) {
        List<Integer> all = new ArrayList<>(parts);
        all.addAll(Collections.nCopies(PARTS - parts.size(), rest));
        String joined = String.join(".", parts.stream().map(String::valueOf).toList());
        String text = written.isEmpty() ? joined : written;
        return released(text, rest == 0 ? parts : all);
    }

    private static Version released(String text, List<Integer> parts) {
        return new Version(text, parts, Optional.empty());
    }

    /** This release with its patch releases. */
    public static ReleaseRange of(Version version) {
        List<Integer> high = new ArrayList<>(version.parts());
        high.addAll(Collections.nCopies(PARTS - high.size(), OPEN));
        return new ReleaseRange(version.text(), version, released(version.text(), high));
    }

    /** The range from the start of this one to the end of another. */
    public ReleaseRange to(ReleaseRange other) {
        return new ReleaseRange(text + " - " + other.text, low, other.high);
    }

    /** This range and all later releases. */
    public ReleaseRange andLater() {
        return new ReleaseRange(text + "+", low, released(low.text(), Collections.nCopies(PARTS, OPEN)));
    }

    /** This range and all earlier releases. */
    public ReleaseRange andEarlier() {
        return new ReleaseRange("<=" + text, released("0", List.of(0)), high);
    }

    /** All releases before this range. */
    ReleaseRange exclusivelyEarlier() {
        List<Integer> last = new ArrayList<>(low.parts());
        while (last.size() > 1 && last.get(last.size() - 1) == 0) {
            last.remove(last.size() - 1);
        }
        last.set(last.size() - 1, Math.max(0, last.get(last.size() - 1) - 1));
        return new ReleaseRange("<" + text, released("0", List.of(0)), version("", last, OPEN));
    }

    /** Whether it holds all releases up to some release. */
    boolean openBelow() {
        return text.startsWith("<");
    }

    /** Whether it holds all releases from some release on. */
    public boolean openAbove() {
        return text.endsWith("+");
    }

    /** Whether it was written as one release. */
    public boolean single() {
        return low.text().equals(text.startsWith("v") ? text.substring(1) : text);
    }

    public boolean contains(Version version) {
        return low.compareTo(version) <= 0 && version.compareTo(high) <= 0;
    }

    /** Whether the ranges have a release in common. */
    public boolean meets(ReleaseRange other) {
        return low.compareTo(other.high) <= 0 && other.low.compareTo(high) <= 0;
    }

    @Override
    public String toString() {
        return text;
    }
}
