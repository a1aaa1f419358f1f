package dev.rota.coordinator.calendar;

import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A window by its name, and when it opens next.
 *
 * @param last it does not open after these
 */
record OpeningCase(String name, Window window, Instant from, List<Opening> next, boolean last) {
    private static final String FILE = "/windows/openings.txt";
    /** Not looked at by what reads windows. */
    private static final Instant ADDED = Instant.parse("2010-01-01T00:00:00Z");

    /** All of them; {@code openings.txt} says at its top how they are written. */
    static Stream<OpeningCase> all() {
        try (InputStream in = Objects.requireNonNull(OpeningCase.class.getResourceAsStream(FILE))) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return Arrays.stream(text.split("\n\n"))
                    .filter(c -> !c.startsWith("#"))
                    .map(OpeningCase::read);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static OpeningCase read(String text) {
        List<String> lines = text.lines().map(String::strip).toList();
        String[] words = lines.get(1).split(" ", -1);
        LocalDateTime start = LocalDateTime.parse(words[1]);
        Instant from = start.toLocalDate().atStartOfDay(ZoneId.of(words[0])).toInstant();
        String rule = "";
        List<LocalDateTime> dates = new ArrayList<>();
        List<LocalDateTime> except = new ArrayList<>();
        for (String word : Arrays.asList(words).subList(3, words.length)) {
            switch (word.charAt(0)) {
                case '+' -> dates.add(LocalDateTime.parse(word.substring(1)));
                case '-' -> except.add(LocalDateTime.parse(word.substring(1)));
                case '@' -> from = instant(word.substring(1));
                default -> rule = word;
            }
        }
        Window window = new Window(
                "w", words[0], start, rule, dates, except, Duration.parse(words[2]), Scope.ALL, "ann", ADDED);
        boolean last = lines.get(lines.size() - 1).equals("none");
        List<Opening> next = lines.subList(2, lines.size() - (last ? 1 : 0)).stream()
                .map(OpeningCase::opening)
                .toList();
        return new OpeningCase(lines.get(0), window, from, next, last);
    }

    private static Opening opening(String line) {
        String[] ends = line.split(" ", -1);
        return new Opening(instant(ends[0]), instant(ends[1]));
    }

    private static Instant instant(String text) {
        return OffsetDateTime.parse(text).toInstant();
    }

    @Override
    public String toString() {
        return name;
    }
}
