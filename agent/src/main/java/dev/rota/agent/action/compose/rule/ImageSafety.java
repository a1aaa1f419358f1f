package dev.rota.agent.action.compose.rule;

import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.Image;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Keeps what an image supplies from selecting a path of the host, forging a line of output, or controlling a terminal. */
public final class ImageSafety {
    /** Control characters, those that reorder text, and Unicode's own line breaks. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private ImageSafety() {}

    /** Why no container of this image may be managed. A container inherits its image's volumes and labels. */
    public static Optional<String> objection(Image image) {
        Optional<String> volume = image.volumes().stream()
                .filter(path -> !isListable(path))
                .findFirst()
                .map(path -> "the volume \"" + path + "\", whose path has a vertical bar or a control character");
        // project.* names files of the host, and oneoff makes any container pass for a service's. Compose's builds set
        // neither.
        Optional<String> label = image.labels().keySet().stream()
                .filter(name ->
                        name.startsWith(Container.LABEL + "project.") || name.equals(Container.LABEL + "oneoff"))
                .findFirst()
                .map(name -> "the label \"" + name + "\", which only Compose may set on a container");
        return volume.or(() -> label)
                .map(what -> printable("the image " + image.name() + " has " + what + "; use an image without it"));
    }

    /** Whether a path fits a backup's list of mounts, which has one on each line, with bars between its fields. */
    public static boolean isListable(String path) {
        return !path.contains("|")
                && path.chars().noneMatch(Character::isISOControl)
                && !path.matches("(?s).*[\\p{Zl}\\p{Zp}].*");
    }

    /** One line, with escapes in place of the characters that a terminal would act on. */
    public static String printable(String text) {
        return UNPRINTABLE
                .matcher(text)
                .replaceAll(found -> found.group().equals("\t")
                        ? " "
                        : String.format(Locale.ROOT, "\\\\u%04x", found.group().codePointAt(0)));
    }
}
