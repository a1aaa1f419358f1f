package dev.rota.agent.action.compose.host;

import static dev.rota.agent.action.compose.host.ComposeFailure.failed;

import dev.rota.agent.action.compose.model.HostMount;
import dev.rota.agent.action.compose.rule.InstalledOnce;
import dev.rota.agent.action.compose.rule.MountRules;
import java.util.List;
import java.util.Optional;

/**
 * The application that an image has copied into a mount, and that serves whatever the image is now.
 *
 * @param text the beginning of its version file
 */
public record InstalledCopy(InstalledOnce application, String text) {
    /** Empty if none of a container's mounts has it. */
    public static Optional<InstalledCopy> find(InstalledOnce application, List<HostMount> mounts) {
        String file = application.versionFile();
        return MountRules.innermost(mounts, file)
                .flatMap(mount -> HostFiles.beginning(mount.source(), MountRules.locate(mount, file)))
                .map(text -> new InstalledCopy(application, text));
    }

    public String version() {
        return application.version(text).orElseThrow(() -> failed(application.versionFile() + " states no version"));
    }
}
