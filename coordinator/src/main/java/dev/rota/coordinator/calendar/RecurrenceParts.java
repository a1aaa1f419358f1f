package dev.rota.coordinator.calendar;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The parsed parts of an RFC 5545 RRULE. Ambiguous rules are rejected with a suggested alternative. */
record RecurrenceParts(String text, SortedMap<String, String> parts) {
    /** The maximum length of a rule, in characters. */
    static final int MAX_LENGTH = 500;

    static final String UNTIL = "UNTIL";
    static final String COUNT = "COUNT";
    private static final String BYDAY = "BYDAY";
    private static final String BYMONTH = "BYMONTH";
    private static final String BYMONTHDAY = "BYMONTHDAY";
    private static final String BYSETPOS = "BYSETPOS";
    private static final String YEARLY = "YEARLY";
    /** More starts are better written as a longer window. The limit also bounds the expansion work. */
    private static final int MAX_STARTS_A_DAY = 24;

    private static final Set<String> CHOOSING =
            new TreeSet<>(Set.of(BYMONTH, "BYYEARDAY", BYMONTHDAY, BYDAY, "BYHOUR", "BYMINUTE", BYSETPOS));
    private static final Set<String> OTHERS = new TreeSet<>(Set.of("FREQ", "INTERVAL", COUNT, UNTIL, "WKST"));
    private static final Set<String> FREQUENCIES = new TreeSet<>(Set.of("DAILY", "WEEKLY", "MONTHLY", YEARLY));

    RecurrenceParts {
        parts = Collections.unmodifiableSortedMap(new TreeMap<>(parts));
    }

    /** Parses the text after {@code RRULE:}. */
    static RecurrenceParts read(String text) throws InvalidWindowException {
        if (text.length() > MAX_LENGTH) {
            throw new InvalidWindowException(
                    "its rule has " + text.length() + " characters; the limit is " + MAX_LENGTH);
        }
        SortedMap<String, String> parts = new TreeMap<>();
        for (String part : text.toUpperCase(Locale.ROOT).split(";", -1)) {
            int equals = part.indexOf('=');
            String name = equals < 0 ? part : part.substring(0, equals);
            if (name.equals("BYWEEKNO")) {
                throw unreadable(
                        text,
                        "BYWEEKNO is not supported, because programs number weeks differently; use months, or days with FREQ=WEEKLY;INTERVAL");
            }
            if (equals < 0 || !(CHOOSING.contains(name) || OTHERS.contains(name))) {
                throw unreadable(
                        text,
                        "unsupported part '" + part + "'; expected NAME=VALUE with one of " + String.join(", ", OTHERS)
                                + ", " + String.join(", ", CHOOSING));
            }
            if (parts.put(name, part.substring(equals + 1)) != null) {
                throw unreadable(text, name + " appears twice");
            }
        }
        RecurrenceParts rule = new RecurrenceParts(text, parts);
        rule.check();
        rule.checkOpen();
        return rule;
    }

    private void check() throws InvalidWindowException {
        if (!FREQUENCIES.contains(parts.getOrDefault("FREQ", ""))) {
            throw unreadable("FREQ must be one of " + String.join(", ", FREQUENCIES)
                    + "; for several openings a day, use FREQ=DAILY;BYHOUR=0,6,12,18");
        }
        if (has(UNTIL) && has(COUNT)) {
            throw unreadable("use UNTIL or COUNT, not both");
        }
        if (values("BYHOUR").size() * values("BYMINUTE").size() > MAX_STARTS_A_DAY) {
            throw unreadable(
                    "it starts more than " + MAX_STARTS_A_DAY + " times a day; make the window longer instead");
        }
    }

    private void checkOpen() throws InvalidWindowException {
        if (has(BYSETPOS) && parts.keySet().stream().filter(CHOOSING::contains).count() == 1) {
            throw unreadable("BYSETPOS needs another part to select from, such as BYDAY");
        }
        boolean numbered = values(BYDAY).stream().anyMatch(day -> day.length() > 2);
        if (yearly() && numbered && has(BYMONTHDAY) && !has(BYMONTH)) {
            throw unreadable(
                    "a numbered weekday is ambiguous (of the year or of the month); add BYMONTH, or use FREQ=MONTHLY");
        }
    }

    private List<String> values(String name) {
        return List.of(parts.getOrDefault(name, "").split(",", -1));
    }

    private boolean has(String name) {
        return parts.containsKey(name);
    }

    private boolean yearly() {
        return YEARLY.equals(parts.get("FREQ"));
    }

    /** Whether the rule selects by position among a year's occurrences. */
    boolean placesOfYear() {
        return yearly() && has(BYSETPOS);
    }

    /** Whether a yearly rule names days of the month but no month, which implies every month. */
    boolean everyMonth() {
        return yearly() && has(BYMONTHDAY) && !has(BYMONTH);
    }

    String without(String... names) {
        Set<String> left = new TreeSet<>(parts.keySet());
        left.removeAll(List.of(names));
        return left.stream().map(name -> name + "=" + parts.get(name)).collect(Collectors.joining(";"));
    }

    /** The error to show to the rule's author. */
    InvalidWindowException unreadable(String why) {
        return unreadable(text, why);
    }

    private static InvalidWindowException unreadable(String text, String why) {
        return new InvalidWindowException("its rule '" + text + "' is invalid: " + why);
    }
}
