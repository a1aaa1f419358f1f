package dev.rota.internal.release;

import dev.rota.contract.version.Version;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What an image's tag means: an exact release, or a channel that its publisher moves.
 *
 * @param prefix the variant before the numbers, such as {@code amd64-}
 * @param suffix the variant after them, such as {@code -alpine3.20}
 */
public record ImageTag(String text, String prefix, Optional<Version> numbers, boolean prerelease, String suffix) {
    private static final Pattern NUMBERED = Pattern.compile("(?<prefix>(?:[A-Za-z]\\w*-)*?|RELEASE\\.)v?"
            + "(?<numbers>20\\d\\d-\\d\\d-\\d\\d(?:T\\d\\d-\\d\\d-\\d\\dZ)?|\\d+(?:\\.\\d+)*)"
            + "(?<stage>-?(?:alpha|beta|rc)[.\\d]*)?(?:-latest)?(?<suffix>[-_].*)?");
    private static final Pattern NAMED =
            Pattern.compile("(?<prefix>.*?-)??(?:latest|stable|production|release|lts)(?<suffix>-.*)?");
    private static final String COMMIT = "(?<![A-Za-z0-9])g?(?=[a-f]*\\d)[0-9a-f]{7,}(?![A-Za-z0-9])";
    private static final Pattern HAS_COMMIT = Pattern.compile(COMMIT);

    /** The numbers of a database or an architecture are part of the variant. Others, and commits, change between releases. */
    private static final Pattern BUILD =
            Pattern.compile("(?<kept>(?:pg|postgres(?:ql)?|mysql|mariadb|mongo|arm|amd|x86_)-?\\d[\\d.v]*)|" + COMMIT
                    + "|\\d+(?:\\.\\d+)*");

    /** A date or a build's number, but not a year. */
    private static final Pattern BUILD_NUMBER = Pattern.compile("(?!20\\d\\d$)\\d{4,}");

    private static final Pattern HOT_FIX = Pattern.compile("-\\d{1,2}");

    /** The tag of {@code NAME[:TAG][@DIGEST]}. */
    public static ImageTag in(String reference) {
        String tagged = reference.replaceFirst("@.*", "");
        return of(tagged.matches(".*:[^/]+") ? tagged.substring(tagged.lastIndexOf(':') + 1) : "latest");
    }

    public static ImageTag of(String text) {
        Matcher m = NUMBERED.matcher(text);
        if (m.matches()) {
            return new ImageTag(
                    text,
                    m.group("prefix"),
                    Version.tryParse(m.group("numbers").replace("Z", "").replaceAll("[-T]", ".")),
                    m.group("stage") != null,
                    group(m, "suffix"));
        }
        m = NAMED.matcher(text);
        return m.matches()
                ? new ImageTag(text, group(m, "prefix"), Optional.empty(), false, group(m, "suffix"))
                : new ImageTag(text, "", Optional.empty(), false, "-" + text);
    }

    private static String group(Matcher m, String name) {
        return Optional.ofNullable(m.group(name)).orElse("");
    }

    /** Whether the publisher moves this tag. One of two numbers does if another of {@code tags} extends it, as 30.0.4 extends 30.0. */
    public boolean isChannel(List<String> tags) {
        if (numbers.isEmpty()) {
            return !HAS_COMMIT.matcher(text).find();
        }
        return text.contains("-latest")
                || (size() == 1 && !isBuild())
                || (size() == 2 && !prerelease && series(variants(tags)).contains(numbers.get()));
    }

    /** Whether the tag is exact, whatever other tags exist. */
    public boolean isExact() {
        return size() != 2 && !isChannel(List.of());
    }

    /** Whether a release belongs under this tag's numbers. */
    public boolean covers(Version release) {
        return numbers.map(release::beginsWith).orElse(true);
    }

    /** The exact tags of this tag's variant. Of several for one release, it is the one that is most like this, or else the latest build. */
    public NavigableMap<Version, String> releases(List<String> tags) {
        List<ImageTag> variants = variants(tags);
        Set<Version> series = series(variants);
        NavigableMap<Version, String> releases = new TreeMap<>();
        variants.stream()
                .filter(t -> t.size() != 2 || !series.contains(t.numbers.orElseThrow()))
                .sorted(Comparator.comparingInt(ImageTag::hotFix)
                        .thenComparing(t -> t.suffix.equals(suffix))
                        .thenComparing(t -> t.prefix.equals(prefix))
                        .thenComparing(t -> t.suffix.length())
                        .thenComparing(ImageTag::suffix)
                        .thenComparing(t -> t.text.startsWith("v") == text.startsWith("v"))
                        .reversed())
                .forEach(t -> releases.putIfAbsent(versionOf(t), t.text));
        return releases;
    }

    /** Whether the other tag differs only in its release and build. */
    public boolean sameVariant(ImageTag other) {
        // Some publishers have only tags such as version-6.1.0 beside latest.
        String optional = numbers.isEmpty() ? "^(release|version)-" : "^release-";
        return prefix.replaceFirst(optional, "").equals(other.prefix.replaceFirst(optional, ""))
                && form().equals(other.form());
    }

    /** A later hot fix of this tag's own build must count as newer. */
    private Version versionOf(ImageTag other) {
        Version release = other.numbers.orElseThrow();
        return other.numbers.equals(numbers) && other.hotFix() > hotFix()
                ? Version.parse(release.text() + "." + other.hotFix())
                : release;
    }

    /** The number after that of a build, as in {@code stable-11248-3}; otherwise 0. */
    private int hotFix() {
        return isBuild() && HOT_FIX.matcher(suffix).matches() ? Integer.parseInt(suffix.substring(1)) : 0;
    }

    private List<ImageTag> variants(List<String> tags) {
        return tags.stream()
                .map(ImageTag::of)
                .filter(t -> !t.prerelease && !t.text.contains("-latest") && (isBuild() ? t.isBuild() : t.size() > 1))
                .filter(t -> !t.prefix.equals("release-") || t.size() > 2)
                .filter(this::sameVariant)
                .toList();
    }

    private static Set<Version> series(List<ImageTag> tags) {
        return tags.stream()
                .filter(t -> t.size() > 2)
                .map(t -> t.numbers.orElseThrow().series(2))
                .collect(Collectors.toSet());
    }

    private String form() {
        return hotFix() > 0 ? "" : BUILD.matcher(suffix).replaceAll(m -> m.group(1) == null ? "#" : "$1");
    }

    private int size() {
        return numbers.map(v -> v.parts().size()).orElse(0);
    }

    private boolean isBuild() {
        return numbers.filter(v -> BUILD_NUMBER.matcher(v.text()).matches()).isPresent();
    }
}
