package dev.rota.coordinator.calendar;

import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Resolves IANA time zone names. */
final class Zones {
    private static final Set<String> KNOWN = Set.copyOf(ZoneId.getAvailableZoneIds());

    private Zones() {}

    static ZoneId named(String name) throws InvalidWindowException {
        if (KNOWN.contains(name)) {
            return ZoneId.of(name);
        }
        if (name.isBlank()) {
            throw new InvalidWindowException("it has no time zone; name one, such as Europe/Berlin or UTC");
        }
        if (name.matches("(?i)(UTC|GMT|UT)?[+-][0-9:]{1,9}|Z")) {
            throw new InvalidWindowException(
                    "its zone '" + name
                            + "' is an offset, which ignores daylight-saving time; use a zone name such as Europe/Berlin, or UTC");
        }
        throw new InvalidWindowException("there is no time zone '" + name + "'; "
                + meant(name)
                        .map(zone -> "did you mean " + zone + "?")
                        .orElse("use an IANA name such as Europe/Berlin or UTC"));
    }

    /** Suggests a zone whose name equals or ends with the given one, ignoring case and spaces. */
    private static Optional<String> meant(String name) {
        String wanted = name.strip().replace(' ', '_').toLowerCase(Locale.ROOT);
        return KNOWN.stream()
                .sorted()
                .filter(zone -> {
                    String known = zone.toLowerCase(Locale.ROOT);
                    return known.equals(wanted) || known.endsWith("/" + wanted);
                })
                .findFirst();
    }
}
