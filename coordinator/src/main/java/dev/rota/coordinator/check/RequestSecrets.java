package dev.rota.coordinator.check;

import dev.rota.secret.Redactor;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The secrets of an outgoing request. Error pages and programs repeat what they were sent, and viewers see their answers. */
final class RequestSecrets {
    /** Shorter values, such as the path {@code /}, are no secrets and would match everywhere. */
    private static final int MIN_LENGTH = 6;

    private static final Set<String> PUBLIC_HEADERS = Set.of("host", "accept");

    private RequestSecrets() {}

    /** Masks the values of the headers, and the other texts. */
    static Redactor of(Map<String, String> headers, List<String> others) {
        Stream<String> values = headers.entrySet().stream()
                .filter(header -> !PUBLIC_HEADERS.contains(header.getKey().toLowerCase(Locale.ROOT)))
                .map(Map.Entry::getValue);
        return new Redactor(Stream.concat(values, others.stream())
                .filter(secret -> secret.length() >= MIN_LENGTH)
                .toList());
    }
}
