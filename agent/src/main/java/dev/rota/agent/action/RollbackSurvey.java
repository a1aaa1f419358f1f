package dev.rota.agent.action;

import java.io.IOException;
import java.util.List;

/**
 * What a plan needs to know about rolling this node back, within the bounds of {@code agent.proto}.
 *
 * @param obstacle why the running release could not be installed again; empty if it could
 * @param versions the releases on the node's own disk
 */
public record RollbackSurvey(String obstacle, List<String> versions) {
    private static final int MAX_OBSTACLE = 500;
    private static final int MAX_VERSIONS = 64;

    /** Checks the node now. A check that fails is an obstacle. */
    public static RollbackSurvey of(Context context) throws InterruptedException {
        InstalledReleases releases = new InstalledReleases(context);
        try {
            List<String> versions = releases.rollbackVersions();
            return new RollbackSurvey(
                    Observer.cut(releases.rollbackObstacle(), MAX_OBSTACLE),
                    versions.subList(Math.max(0, versions.size() - MAX_VERSIONS), versions.size()));
        } catch (IOException | IllegalArgumentException e) {
            return new RollbackSurvey(
                    Observer.cut("cannot check the releases on this node: " + e.getMessage(), MAX_OBSTACLE), List.of());
        }
    }
}
