package dev.rota.coordinator.calendar.ics;

import java.time.ZoneId;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Maps the time zone names used by calendar applications to IANA names. */
final class ZoneNames {
    /** As Outlook and Exchange name them, each with the place whose clocks it means. */
    private static final Map<String, String> WINDOWS = Arrays.stream("""
                    AUS Central Standard Time=Australia/Darwin
                    AUS Eastern Standard Time=Australia/Sydney
                    Alaskan Standard Time=America/Anchorage
                    Arab Standard Time=Asia/Riyadh
                    Arabian Standard Time=Asia/Dubai
                    Arabic Standard Time=Asia/Baghdad
                    Argentina Standard Time=America/Argentina/Buenos_Aires
                    Atlantic Standard Time=America/Halifax
                    Azores Standard Time=Atlantic/Azores
                    Bangladesh Standard Time=Asia/Dhaka
                    Canada Central Standard Time=America/Regina
                    Cen. Australia Standard Time=Australia/Adelaide
                    Central America Standard Time=America/Guatemala
                    Central Europe Standard Time=Europe/Budapest
                    Central European Standard Time=Europe/Warsaw
                    Central Standard Time=America/Chicago
                    Central Standard Time (Mexico)=America/Mexico_City
                    China Standard Time=Asia/Shanghai
                    E. Africa Standard Time=Africa/Nairobi
                    E. Australia Standard Time=Australia/Brisbane
                    E. Europe Standard Time=Europe/Chisinau
                    E. South America Standard Time=America/Sao_Paulo
                    Eastern Standard Time=America/New_York
                    Egypt Standard Time=Africa/Cairo
                    FLE Standard Time=Europe/Kiev
                    GMT Standard Time=Europe/London
                    GTB Standard Time=Europe/Bucharest
                    Greenwich Standard Time=Atlantic/Reykjavik
                    Hawaiian Standard Time=Pacific/Honolulu
                    India Standard Time=Asia/Kolkata
                    Iran Standard Time=Asia/Tehran
                    Israel Standard Time=Asia/Jerusalem
                    Jordan Standard Time=Asia/Amman
                    Korea Standard Time=Asia/Seoul
                    Middle East Standard Time=Asia/Beirut
                    Morocco Standard Time=Africa/Casablanca
                    Mountain Standard Time=America/Denver
                    Nepal Standard Time=Asia/Kathmandu
                    New Zealand Standard Time=Pacific/Auckland
                    Newfoundland Standard Time=America/St_Johns
                    Pacific SA Standard Time=America/Santiago
                    Pacific Standard Time=America/Los_Angeles
                    Pakistan Standard Time=Asia/Karachi
                    Romance Standard Time=Europe/Paris
                    Russian Standard Time=Europe/Moscow
                    SA Pacific Standard Time=America/Bogota
                    SE Asia Standard Time=Asia/Bangkok
                    Singapore Standard Time=Asia/Singapore
                    South Africa Standard Time=Africa/Johannesburg
                    Sri Lanka Standard Time=Asia/Colombo
                    Taipei Standard Time=Asia/Taipei
                    Tasmania Standard Time=Australia/Hobart
                    Tokyo Standard Time=Asia/Tokyo
                    Turkey Standard Time=Europe/Istanbul
                    US Eastern Standard Time=America/Indiana/Indianapolis
                    US Mountain Standard Time=America/Phoenix
                    W. Australia Standard Time=Australia/Perth
                    W. Central Africa Standard Time=Africa/Lagos
                    W. Europe Standard Time=Europe/Berlin
                    tzone://Microsoft/Utc=Etc/UTC""".split("\n"))
            .map(line -> line.split("="))
            .collect(Collectors.toMap(line -> line[0], line -> line[1]));

    /** {@code (UTC+01:00) Amsterdam, Berlin, Bern}: places whose clocks agree. */
    private static final String PLACES = "\\((UTC|GMT).{0,7}\\) .+";

    private ZoneNames() {}

    /** The IANA's name for a zone; empty: nobody can tell. */
    static Optional<String> find(String name) {
        String plain = name.replace("\\", "").strip();
        String windows = WINDOWS.get(plain);
        if (windows != null) {
            return Optional.of(windows);
        }
        // Some put a path of their own before it: /freeassociation.sourceforge.net/Europe/Berlin.
        for (String rest = plain; !rest.isEmpty(); rest = rest.substring(rest.indexOf('/') + 1)) {
            if (ZoneId.getAvailableZoneIds().contains(rest)) {
                return Optional.of(rest);
            } else if (!rest.contains("/")) {
                break;
            }
        }
        return plain.matches(PLACES) ? place(plain.substring(plain.indexOf(')') + 1)) : Optional.empty();
    }

    private static Optional<String> place(String places) {
        return Arrays.stream(places.split(","))
                .map(place -> "/" + place.strip().replace(' ', '_'))
                .flatMap(place -> ZoneId.getAvailableZoneIds().stream()
                        .filter(zone -> zone.endsWith(place))
                        .sorted())
                .findFirst();
    }
}
