package dev.rota.coordinator.legacy.contract;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

public record Version(String text, List<Integer> parts, Optional<Prerelease> prerelease)
        implements Comparable<Version> {
    private static final int MAX_PARTS = 6;
    private static final int MAX_LENGTH = 64;
    private static final Pattern NUMBERS = Pattern.compile("\\d{1,9}(?:\\.\\d{1,9}){0," + (MAX_PARTS - 1) + "}");
    private static final Pattern STAGE = Pattern.compile(
            "(?:-(?<after>" + Prerelease.FORM + ")(?![A-Za-z0-9])|[~.]?(?<stage>" + Prerelease.FORM + ")(?=[-~]|$))");

    private static final Comparator<Version> ORDER = Comparator.comparing(Version::parts, Numbers::compare)
            .thenComparing(
                    Version::prerelease,
                    Comparator.comparing(Optional<Prerelease>::isEmpty)
                            .thenComparing((a, b) -> a.isEmpty() ? 0 : a.get().compareTo(b.orElseThrow())));

    public Version {
        parts = List.copyOf(parts);
    }

    public static Optional<Version> tryParse(String text) {
        String t = text.strip();
        if (t.startsWith("v") || t.startsWith("V")) {
            t = t.substring(1);
        }
        Matcher numbers = NUMBERS.matcher(t);
        if (!numbers.lookingAt() || numbers.end() > MAX_LENGTH) {
            return Optional.empty();
        }
        String rest = t.substring(numbers.end());
        Matcher stage = STAGE.matcher(rest);
        if (stage.lookingAt() && numbers.end() + stage.end() <= MAX_LENGTH) {
            String word = Optional.ofNullable(stage.group("after")).orElse(stage.group("stage"));
            Optional<Prerelease> prerelease = Prerelease.tryParse(word);
            if (prerelease.isPresent()) {
                return Optional.of(
                        new Version(t.substring(0, numbers.end() + stage.end()), numbers(numbers.group()), prerelease));
            }
        }
        return rest.isEmpty() || rest.startsWith("-")
                ? Optional.of(new Version(numbers.group(), numbers(numbers.group()), Optional.empty()))
                : Optional.empty();
    }

    private static List<Integer> numbers(String text) {
        return Arrays.stream(text.split("\\.", -1)).map(Integer::valueOf).toList();
    }

    public static Version parse(String text) {
        return tryParse(text)
                .orElseThrow(() -> new IllegalArgumentException("'" + text
                        + "' is not a version: expected numbers separated by dots, such as 23.01 or 18.12.1"));
    }

    @Override
    public int compareTo(Version other) {
        return ORDER.compare(this, other);
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof Version v && compareTo(v) == 0;
    }

    @Override
    public int hashCode() {
        return 31 * Numbers.hash(parts) + prerelease.map(Prerelease::hashCode).orElse(0);
    }

    @Override
    public String toString() {
        return text;
    }
}
