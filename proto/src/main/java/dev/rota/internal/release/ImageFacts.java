package dev.rota.internal.release;

import dev.rota.contract.text.Digest;
import dev.rota.contract.version.Version;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an image says about itself, on a node or in a registry.
 *
 * @param digests those of its index, manifest and configuration that are known; images that share one are the same
 * @param built empty for a reproducible build, which has a fixed date
 */
public record ImageFacts(Set<String> digests, Optional<Instant> built, Map<String, String> labels) {
    private static final String LABEL = "org.opencontainers.image.";
    private static final Instant FIRST_IMAGE = Instant.parse("2013-01-01T00:00:00Z");
    private static final Duration MUCH_EARLIER = Duration.ofDays(180);
    private static final Pattern GITHUB =
            Pattern.compile("(?:https?://|git@)github\\.com[/:](\\w[\\w-]*/\\w[\\w.-]*?)(?:\\.git)?(?:[/#].*)?");

    /** {@code created} is a time of RFC 3339, or anything else if it is unknown. */
    public static ImageFacts of(Set<String> digests, String created, Map<String, String> labels) {
        try {
            return new ImageFacts(
                    digests,
                    Optional.of(OffsetDateTime.parse(created).toInstant()).filter(FIRST_IMAGE::isBefore),
                    labels);
        } catch (DateTimeParseException unknown) {
            return new ImageFacts(digests, Optional.empty(), labels);
        }
    }

    /**
     * A digest of an image's layers and build time; empty if it has no layers. The containerd store does not show the digest of the
     * configuration, and the digest that it shows changes whenever a publisher pushes a new index around the same image.
     */
    public static Optional<String> contentDigest(String created, List<String> layers) {
        String time =
                of(Set.of(), created, Map.of()).built().map(Instant::toString).orElse("");
        // Without a time, a change of the configuration alone would go unnoticed.
        return layers.isEmpty() || time.isEmpty()
                ? Optional.empty()
                : Optional.of("sha256:" + Digest.sha256(time + layers));
    }

    /** The version in its label, unless that is inherited from Ubuntu, repeats a channel's name, or contradicts the tag. */
    public Optional<Version> labelled(ImageTag tag) {
        String label = labels.getOrDefault(LABEL + "version", "");
        boolean ubuntu = label.matches("\\d\\d\\.(04|10)")
                && ("ubuntu".equalsIgnoreCase(labels.get(LABEL + "ref.name"))
                        || "ubuntu".equalsIgnoreCase(labels.get(LABEL + "title")));
        ImageTag parsed = ImageTag.of(label.replaceFirst("\\+.*", ""));
        return parsed.numbers()
                .filter(v -> !ubuntu && !parsed.isChannel(List.of()) && !label.equals(tag.text()))
                .filter(tag::covers);
    }

    /** The day of the build as a number, such as 20260104; 0 if it is unknown. */
    public int day() {
        return built.map(at -> Integer.parseInt(DateTimeFormatter.BASIC_ISO_DATE.format(
                        at.atOffset(ZoneOffset.UTC).toLocalDate())))
                .orElse(0);
    }

    public boolean builtBefore(ImageFacts other) {
        return precedes(other, Duration.ZERO);
    }

    public boolean builtLongBefore(ImageFacts other) {
        return precedes(other, MUCH_EARLIER);
    }

    private boolean precedes(ImageFacts other, Duration by) {
        return built.isPresent()
                && other.built.filter(built.get().plus(by)::isBefore).isPresent();
    }

    /** The GitHub repository that its label names as the source, as {@code OWNER/NAME}. */
    public Optional<String> github() {
        Matcher m = GITHUB.matcher(labels.getOrDefault(LABEL + "source", ""));
        return m.matches() ? Optional.of(m.group(1)) : Optional.empty();
    }
}
