package dev.rota.demo;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A release as it is given to {@code rota releases add}.
 *
 * @param soft whether its notes allow a soft upgrade; empty if they do not say
 * @param reason the justification for {@code soft}
 * @param follows the release it directly follows, where the recipe does not list it
 */
public record ReleaseFile(
        String version, Path artifact, Optional<Boolean> soft, String reason, Optional<String> follows) {
    /** A release that the recipe lists, without a verdict on soft upgrades. */
    public static ReleaseFile of(String version, Path artifact) {
        return new ReleaseFile(version, artifact, Optional.empty(), "", Optional.empty());
    }
}
