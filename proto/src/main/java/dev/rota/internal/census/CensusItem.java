package dev.rota.internal.census;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One line of a census, as {@code how-to/census.md} describes it.
 *
 * @param value empty, a count, or a definition that begins with {@code #}
 */
public record CensusItem(String name, Set<Mark> marks, String value) {
    private static final String MARK =
            Arrays.stream(Mark.values()).map(Mark::label).collect(Collectors.joining("|", "(?:", ")"));
    private static final Pattern LINE = Pattern.compile(
            "(?:(" + MARK + "(?: ?, ?" + MARK + "){0,9}): *)?(.*?)(?: ?= ?(#.*|\\d{1,18}))?", Pattern.DOTALL);

    /** How an item is compared. Queries set the first four. */
    public enum Mark {
        NODE,
        MASTER,
        VOLATILE,
        VERSIONED,
        /** A service that the host does not start at boot. */
        DISABLED,
        /** Another member lacked the item in the last observation. */
        UNEVEN_ONCE,
        /** The same in two successive observations. It may have been created during the first, and deleted during the second. */
        UNEVEN_TWICE,
        /** The same in three, so the members really differ. */
        UNEVEN;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public CensusItem {
        Set<Mark> sorted = EnumSet.noneOf(Mark.class);
        sorted.addAll(marks);
        marks = Collections.unmodifiableSet(sorted);
    }

    /** Reads a line. One without a valid value is a name as a whole. */
    public static CensusItem parse(String line) {
        Matcher m = LINE.matcher(line.strip());
        if (!m.matches()) {
            throw new IllegalStateException("every line has a name");
        }
        Set<Mark> marks = m.group(1) == null
                ? Set.of()
                : Arrays.stream(m.group(1).split(",", -1))
                        .map(word -> Mark.valueOf(word.strip().toUpperCase(Locale.ROOT)))
                        .collect(Collectors.toSet());
        return new CensusItem(m.group(2).strip(), marks, m.group(3) == null ? "" : m.group(3));
    }

    public String line() {
        return (marks.isEmpty() ? "" : marks.stream().map(Mark::label).collect(Collectors.joining(",", "", ": ")))
                + name
                + (value.isEmpty() ? "" : "=" + value);
    }

    /** The first word of the name. */
    public String kind() {
        int end = name.indexOf(' ');
        return end < 0 ? name : name.substring(0, end);
    }

    public boolean is(Mark mark) {
        return marks.contains(mark);
    }

    /** Whether every member is expected to have it. */
    public boolean shared() {
        return !is(Mark.NODE) && !is(Mark.MASTER);
    }

    public boolean defined() {
        return value.startsWith("#");
    }

    public OptionalLong count() {
        return value.isEmpty() || defined() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(value));
    }

    public CensusItem with(Mark mark) {
        Set<Mark> more = EnumSet.of(mark);
        more.addAll(marks);
        return new CensusItem(name, more, value);
    }
}
