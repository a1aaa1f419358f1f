package dev.rota.agent.action.compose.rule;

import dev.rota.agent.action.compose.model.Container;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The official images that copy their application into a mount only while it is empty. A new image does not change that copy. */
public final class InstalledOnce {
    private static final Pattern IMAGE =
            Pattern.compile("(?:docker\\.io/)?(?:library/)?(matomo|wordpress|joomla|yourls|backdrop)(?:[:@].*)?");
    private static final String APPLICATION = "/var/www/html";

    private InstalledOnce() {}

    /** Says what an upgrade of this container leaves as it is; empty for other images. */
    public static Optional<String> warning(Container container) {
        Matcher image = IMAGE.matcher(container.reference());
        boolean keepsCopy =
                container.mounts().stream().anyMatch(mount -> mount.path().equals(APPLICATION));
        if (!image.matches() || !keepsCopy) {
            return Optional.empty();
        }
        return Optional.of("a new image updates only PHP and the web server: " + image.group(1)
                + " itself is in the mount " + APPLICATION + ", and keeps its version until you run its own updater");
    }
}
