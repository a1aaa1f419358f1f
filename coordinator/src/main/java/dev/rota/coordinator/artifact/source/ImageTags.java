package dev.rota.coordinator.artifact.source;

import dev.rota.contract.Version;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Selects the tags of a registry that are releases of the same variant as a running image, such as {@code 30.0.4-apache} for {@code 29-apache}. */
final class ImageTags {
    /** What precedes the variant: a version or a channel. */
    private static final Pattern RELEASE = Pattern.compile(
            "^(?:(?:release-|v)?\\d+(?:\\.\\d+)*(?:-(?:alpha|beta|rc)[.\\d]*)?|latest|stable|production)(?:-latest)?(?:-|$)");

    private ImageTags() {}

    /** A tag that another one extends, as 30.0.4 extends 30.0, moves with each patch and is left out. */
    static SortedMap<Version, String> releases(String running, List<String> tags) {
        String variant = RELEASE.matcher(running).replaceFirst("");
        Pattern form =
                Pattern.compile("v?(\\d+(?:\\.\\d+)+)" + (variant.isEmpty() ? "" : Pattern.quote("-" + variant)));
        List<Matcher> found =
                tags.stream().map(form::matcher).filter(Matcher::matches).toList();
        Set<String> moving =
                found.stream().map(m -> m.group(1).replaceFirst("\\.\\d+$", "")).collect(Collectors.toSet());
        SortedMap<Version, String> releases = new TreeMap<>();
        found.stream()
                .filter(m -> !moving.contains(m.group(1)))
                .forEach(m -> Version.tryParse(m.group(1)).ifPresent(v -> releases.putIfAbsent(v, m.group())));
        return releases;
    }
}
