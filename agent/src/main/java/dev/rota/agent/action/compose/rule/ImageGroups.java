package dev.rota.agent.action.compose.rule;

import static dev.rota.agent.action.compose.rule.ServiceSets.except;
import static dev.rota.agent.action.compose.rule.ServiceSets.union;
import static dev.rota.agent.action.compose.rule.ServiceSets.where;

import dev.rota.agent.action.compose.model.ProjectConfig;
import dev.rota.internal.release.ImageNames;
import dev.rota.internal.release.ImageTag;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Decides which images of a project belong to one release. */
public final class ImageGroups {
    private static final Pattern REGISTRY_ALONE = Pattern.compile("localhost|[^/]*[.:][^/]*|.*/library");

    private ImageGroups() {}

    /**
     * The services whose images change with this one's.
     *
     * @param sameVariable those that take their tag from the same variable
     * @param versionLabel of a service's current image
     */
    public static SortedSet<String> moving(
            ProjectGraph graph, String main, Set<String> sameVariable, UnaryOperator<String> versionLabel) {
        ProjectConfig config = graph.config();
        String own = config.image(main);
        boolean numbered = tag(own).matches(".*\\d\\.\\d.*");
        Set<String> sameOwnerAndTag = where(
                config.names(),
                other -> !graph.kind(other).isStore()
                        && sameOwner(own, config.image(other))
                        && tag(own).equals(tag(config.image(other))));
        // A tag such as "latest" is shared by unrelated applications of one publisher. Their labels tell them apart.
        Set<String> sameRelease = where(
                except(sameOwnerAndTag, config.sharingImage(main)),
                other -> numbered || versionLabel.apply(other).equals(versionLabel.apply(main)));
        return union(Set.of(main), config.sharingImage(main), sameVariable, sameRelease);
    }

    private static boolean sameOwner(String one, String other) {
        return !owner(one).isEmpty() && owner(one).equals(owner(other));
    }

    /** The registry and the namespace. Docker's official images have none, and a registry alone may hold anybody's images. */
    static String owner(String reference) {
        String repository = ImageNames.repository(reference);
        String owner = repository.substring(0, Math.max(0, repository.lastIndexOf('/')));
        return REGISTRY_ALONE.matcher(owner).matches() ? "" : owner;
    }

    public static String tag(String reference) {
        return ImageTag.in(reference).text();
    }

    public static boolean sameRepository(String one, String other) {
        return ImageNames.repository(one).equals(ImageNames.repository(other));
    }

    /** Whether two references differ only in their spelling. */
    public static boolean sameImage(String one, String other) {
        return sameRepository(one, other)
                && tag(one).equals(tag(other))
                && one.replaceFirst("[^@]*", "").equals(other.replaceFirst("[^@]*", ""));
    }

    /** Whether the tag names one release, so that its publisher does not move it to another. */
    public static boolean isExact(String reference) {
        return tag(reference).matches(".*\\d.*\\d\\.\\d.*");
    }
}
