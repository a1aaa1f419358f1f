package dev.rota.coordinator.calendar.ics;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.fortuna.ical4j.model.Recur;

/** Finds the IANA zones that a TZID may mean, using the JDK's zones and ical4j's list of Windows names. */
final class ZoneCandidates {
    private static final String WINDOWS_NAMES = "/net/fortuna/ical4j/transform/compliance/msTimezones";
    private static final Set<String> IANA = new TreeSet<>(ZoneId.getAvailableZoneIds());
    private static final Pattern DISPLAY_NAME =
            Pattern.compile("\\((?:UTC|GMT) ?(?:([+-]\\d\\d)[:.]?(\\d\\d))?\\)(.*)");

    /** Entries for which ical4j 4.4.0 names a zone with other offsets, or one that follows another country's laws. */
    private static final Map<String, String> CORRECTIONS = Map.ofEntries(
            Map.entry("Bangladesh", "Asia/Dhaka"),
            Map.entry("Central", "America/Chicago"),
            Map.entry("Central America", "America/Guatemala"),
            Map.entry("Central Asia", "Asia/Bishkek"),
            Map.entry("E. Europe", "Europe/Chisinau"),
            Map.entry("GMT", "Europe/London"),
            Map.entry("Greenland", "America/Nuuk"),
            Map.entry("Morocco", "Africa/Casablanca"),
            Map.entry("Mountain (Mexico)", "America/Mazatlan"),
            Map.entry("Pacific", "America/Los_Angeles"),
            Map.entry("Samoa", "Pacific/Apia"),
            Map.entry("US Eastern", "America/Indiana/Indianapolis"),
            Map.entry("UTC+12", "Etc/GMT-12"),
            Map.entry("UTC-11", "Etc/GMT+11"),
            Map.entry("W. Europe", "Europe/Berlin"));

    private static final Map<String, String> WINDOWS = windowsNames();

    private ZoneCandidates() {}

    /** The IANA name in a TZID such as {@code Europe/Berlin} or {@code /mozilla.org/20050126_1/Europe/Berlin}. */
    static Optional<String> iana(String name) {
        String path = "/" + name.toLowerCase(Locale.ROOT);
        return IANA.stream()
                .filter(zone -> path.endsWith("/" + zone.toLowerCase(Locale.ROOT)))
                .max(Comparator.comparingInt(String::length));
    }

    /** The zones that a name suggests, best first. A display name's offset must match: there are two cities called La Paz. */
    static Stream<String> forName(String tzid, Instant now) {
        String name = tzid.replaceAll("\\h+", " ");
        Stream<String> windows = Stream.ofNullable(WINDOWS.get(name.replace("&", "and")));
        Matcher display = DISPLAY_NAME.matcher(name);
        if (!display.matches()) {
            return Stream.concat(iana(name).stream(), windows);
        }
        String offset = display.group(1) == null ? "+00:00" : display.group(1) + ":" + display.group(2);
        Stream<String> cities = Arrays.stream(display.group(3).split(","))
                .map(city -> "/" + city.strip().replace(' ', '_'))
                .flatMap(city -> IANA.stream().filter(zone -> zone.endsWith(city)));
        return Stream.concat(cities, windows)
                .filter(zone -> offset.equals(ZoneId.of(zone)
                        .getRules()
                        .getStandardOffset(now)
                        .getId()
                        .replace("Z", "+00:00")));
    }

    /** Every zone: first fixed offsets, which no law changes, then the well-known ones. */
    static Stream<String> all() {
        return Stream.of(
                        IANA.stream().filter(zone -> zone.startsWith("Etc/GMT")),
                        WINDOWS.values().stream(),
                        IANA.stream())
                .flatMap(zones -> zones);
    }

    /** Each line is {@code NAME;DISPLAY NAME=ZONE}. */
    private static Map<String, String> windowsNames() {
        Map<String, String> names = new LinkedHashMap<>();
        try (InputStream in = Objects.requireNonNull(Recur.class.getResourceAsStream(WINDOWS_NAMES), WINDOWS_NAMES)) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(line -> {
                String[] fields = line.strip().split("[;=]", -1);
                String zone =
                        CORRECTIONS.getOrDefault(fields[0].replace(" Standard Time", ""), fields[fields.length - 1]);
                if (IANA.contains(zone)) {
                    names.put(fields[0], zone);
                    names.put(fields[1], zone);
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return names;
    }
}
