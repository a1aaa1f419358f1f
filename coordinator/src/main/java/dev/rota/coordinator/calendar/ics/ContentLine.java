package dev.rota.coordinator.calendar.ics;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A line of a calendar file: {@code NAME;PARAMETER=VALUE:VALUE}.
 *
 * @param number of the first line it is written on, from 1
 * @param name in capitals; empty: it is no such line, and {@code value} is all of it
 * @param parameters by their names in capitals, without quotation marks
 */
record ContentLine(int number, String name, SortedMap<String, String> parameters, String value) {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** All lines of a file. They are put together before they are decoded: some programs break them in the middle of a character. */
    static List<ContentLine> read(byte[] file) {
        List<ContentLine> lines = new ArrayList<>();
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int number = 1;
        int first = 1;
        for (int i = 0; i < file.length; i++) {
            if (file[i] != '\n') {
                if (file[i] != '\r') {
                    line.write(file[i]);
                }
                continue;
            }
            number++;
            if (i + 1 < file.length && (file[i + 1] == ' ' || file[i + 1] == '\t')) {
                i++;
            } else {
                add(lines, first, line);
                first = number;
            }
        }
        add(lines, first, line);
        return lines;
    }

    private static void add(List<ContentLine> lines, int number, ByteArrayOutputStream line) {
        String text = line.toString(StandardCharsets.UTF_8);
        line.reset();
        String plain = number == 1 && text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
        if (!plain.isBlank()) {
            lines.add(of(number, plain));
        }
    }

    private static ContentLine of(int number, String text) {
        List<String> parts = new ArrayList<>();
        boolean quoted = false;
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"') {
                quoted = !quoted;
            } else if (!quoted && (c == ';' || c == ':')) {
                parts.add(text.substring(from, i));
                from = i + 1;
                if (c == ':') {
                    return new ContentLine(number, name(parts), parameters(parts), text.substring(from));
                }
            }
        }
        return new ContentLine(number, "", new TreeMap<>(), text);
    }

    private static String name(List<String> parts) {
        return parts.get(0).strip().toUpperCase(Locale.ROOT);
    }

    private static SortedMap<String, String> parameters(List<String> parts) {
        SortedMap<String, String> parameters = new TreeMap<>();
        for (String part : parts.subList(1, parts.size())) {
            int equals = part.indexOf('=');
            if (equals > 0) {
                parameters.put(
                        part.substring(0, equals).toUpperCase(Locale.ROOT),
                        part.substring(equals + 1).replace("\"", ""));
            }
        }
        return parameters;
    }

    /** What a parameter says; empty: it is not there. */
    String parameter(String wanted) {
        return parameters.getOrDefault(wanted, "");
    }

    /** The value as a person reads it, on one line. */
    String text() {
        return value.replaceAll("\\\\[nN]", " ")
                .replaceAll("\\\\(.)", "$1")
                .replaceAll("[\\s\\p{Cntrl}]+", " ")
                .strip();
    }
}
