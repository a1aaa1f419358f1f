package dev.rota.coordinator.calendar.ics;

import dev.rota.input.EncodedText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An unfolded line, prepared for ical4j's parser. That parser reports no positions for properties, and a malformed line makes it
 * swallow the next one or reject the file. Unused properties are therefore dropped and malformed lines are wrapped.
 *
 * @param number where it starts in the file, from 1
 */
record SourceLine(int number, String text) {
    /** The property whose value is a line that could not be parsed. */
    static final String MALFORMED = "X-ROTA-MALFORMED";

    private static final Pattern USED = Pattern.compile(
            "(?is)(BEGIN|END|METHOD|UID|SUMMARY|STATUS|SEQUENCE|DTSTART|DTEND|DURATION|RRULE|RDATE|EXRULE|EXDATE"
                    + "|RECURRENCE-ID|TZID|TZOFFSETFROM|TZOFFSETTO|X-LIC-LOCATION|X-WR-TIMEZONE) *([;:].*)");
    private static final Pattern PARAMETERS = Pattern.compile("(?:;[\\w -]++=(?:\"[^\"]*+\"|[^\":;]*+))*+:");

    /** Lines are unfolded before they are decoded, because some programs fold in the middle of a character. */
    static List<SourceLine> of(byte[] file) {
        List<SourceLine> lines = new ArrayList<>();
        int number = 1;
        boolean ended = false;
        for (String folded : undecoded(file).replaceAll("\r++\n?", "\n").split("\n(?![ \t])", -1)) {
            String text = normalize(decode(folded.replaceAll("\n[ \t]", "")));
            if (!text.isEmpty() && (!ended || text.startsWith("BEGIN:"))) {
                lines.add(new SourceLine(number, text));
                ended = text.equals("END:VCALENDAR");
            }
            number += 1 + (int) folded.chars().filter(c -> c == '\n').count();
        }
        return lines;
    }

    /** One character per byte. UTF-16, which PowerShell writes, is converted to UTF-8 first. */
    private static String undecoded(byte[] file) {
        EncodedText text = EncodedText.of(file);
        boolean utf8 = text.charset().equals(StandardCharsets.UTF_8);
        return new String(
                utf8 ? file : text.decodeLeniently().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static String decode(String bytes) {
        String utf8 = new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        return (utf8.contains("\uFFFD") ? bytes : utf8)
                .replaceAll("[\\p{Cc}\uFEFF]", " ")
                .strip();
    }

    private static String normalize(String line) {
        Matcher used = USED.matcher(line);
        if (!used.matches()) {
            return line.isEmpty() || line.contains(":") ? "" : MALFORMED + ":" + line;
        }
        String name = used.group(1).toUpperCase(Locale.ROOT);
        // Some exporters omit the quotes around Outlook's "(UTC+01:00) Amsterdam, Berlin".
        String rest = used.group(2).replaceFirst("^;TZID=(\\((?:UTC|GMT)[+-]\\d\\d:\\d\\d\\)[^\":;]*)", ";TZID=\"$1\"");
        Matcher parameters = PARAMETERS.matcher(rest);
        if (!parameters.lookingAt()) {
            return MALFORMED + ":" + line;
        }
        String value = rest.substring(parameters.end()).strip();
        boolean delimiter = name.equals("BEGIN") || name.equals("END");
        return name + parameters.group().replace("\\", "") + (delimiter ? value.toUpperCase(Locale.ROOT) : value);
    }
}
