package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.StepContext;
import dev.rota.contract.text.Text;
import dev.rota.contract.version.Version;
import java.io.IOException;
import java.util.List;

/**
 * This node's rollback options, reported for planning within the limits of {@code agent.proto}.
 *
 * @param obstacle why the running release could not be installed again; empty if it could
 * @param versions the releases on the node's own disk
 * @param installed the installed release; empty if it is not certain
 */
public record RollbackSurvey(String obstacle, List<String> versions, String installed) {
    private static final int MAX_OBSTACLE = 500;
    private static final int MAX_VERSIONS = 64;

    /** Checks the node now. A check that fails is an obstacle. */
    public static RollbackSurvey of(StepContext context) throws InterruptedException {
        InstalledReleases releases = new InstalledReleases(context);
        try {
            releases.adopt();
            List<String> versions = releases.rollbackVersions();
            return new RollbackSurvey(
                    Text.shorten(releases.rollbackObstacle(), MAX_OBSTACLE),
                    versions.subList(Math.max(0, versions.size() - MAX_VERSIONS), versions.size()),
                    releases.installedVersion().map(Version::text).orElse(""));
        } catch (IOException | IllegalArgumentException e) {
            return new RollbackSurvey(
                    Text.shorten("cannot check the releases on this node: " + e.getMessage(), MAX_OBSTACLE),
                    List.of(),
                    "");
        }
    }
}
