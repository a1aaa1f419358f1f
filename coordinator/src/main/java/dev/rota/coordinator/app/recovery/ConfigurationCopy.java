package dev.rota.coordinator.app.recovery;

import com.google.protobuf.ByteString;
import dev.rota.contract.yaml.YamlDocument;
import dev.rota.coordinator.app.common.Ownership;
import dev.rota.coordinator.config.SharedSettings;
import dev.rota.input.InputFiles;
import dev.rota.input.UserPaths;
import dev.rota.wire.enrollment.v1.ConfigurationFile;
import dev.rota.wire.enrollment.v1.CoordinatorSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Carries the shared settings, with the recipes and secret files that they name, to a new coordinator. */
public final class ConfigurationCopy {
    /** The answer to a join is one message of at most 4 MB. */
    private static final long MAX_BYTES = 3 << 20;

    private static final int PERMISSIONS = 0b111_111_111;

    private ConfigurationCopy() {}

    /** Reads them on an existing coordinator. */
    public static CoordinatorSetup.Builder read(Path file) throws IOException {
        String shared = SharedSettings.without(InputFiles.text(file, (int) MAX_BYTES), SharedSettings.OWN);
        CoordinatorSetup.Builder setup = CoordinatorSetup.newBuilder().setConfiguration(shared);
        long bytes = shared.length();
        ConfigOutline outline =
                ConfigOutline.of(file, YamlDocument.parse("name: none\ndata: /dev/null\n" + shared, file.toString()));
        for (ConfigOutline.Reference reference : outline.references()) {
            for (Path path : SharedSettings.tree(reference.path())) {
                ConfigurationFile.Builder copy = setup.addFilesBuilder()
                        .setReference(reference.written())
                        .setPath(reference.path().relativize(path).toString())
                        .setDirectory(Files.isDirectory(path))
                        .setMode((Integer) Files.getAttribute(path, "unix:mode") & PERMISSIONS);
                if (!copy.getDirectory()) {
                    bytes += Files.size(path);
                    if (bytes > MAX_BYTES) {
                        throw new IOException("the configuration with its recipes exceeds 3 MB, at " + path);
                    }
                    copy.setContent(ByteString.copyFrom(Files.readAllBytes(path)));
                }
            }
        }
        return setup;
    }

    /**
     * Writes the recipes and secret files on the new coordinator, for the owner of its data directory.
     *
     * @return the files that exist with another content; they are left as they are
     */
    public static List<Path> write(CoordinatorSetup setup, Path config, Path data) throws IOException {
        PosixFileAttributes owner = Files.readAttributes(data, PosixFileAttributes.class);
        List<Path> kept = new ArrayList<>();
        for (ConfigurationFile file : setup.getFilesList()) {
            Path root = UserPaths.resolve(config.resolveSibling(""), file.getReference())
                    .normalize();
            Path target = root.resolve(file.getPath()).normalize();
            if (!target.startsWith(root)) {
                throw new IOException("the coordinator sent a file outside " + root);
            }
            if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
                if (!file.getDirectory()
                        && !Arrays.equals(
                                Files.readAllBytes(target), file.getContent().toByteArray())) {
                    kept.add(target);
                }
                continue;
            }
            Path directory = Files.createDirectories(target.resolveSibling(""));
            Path partial = file.getDirectory()
                    ? Files.createTempDirectory(directory, ".rota-join")
                    : Files.write(
                            Files.createTempFile(directory, ".rota-join", ".partial"),
                            file.getContent().toByteArray());
            Files.setAttribute(partial, "unix:mode", file.getMode() & PERMISSIONS);
            if (Ownership.isRoot()) {
                PosixFileAttributeView view =
                        Files.getFileAttributeView(partial, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
                view.setOwner(owner.owner());
                view.setGroup(owner.group());
            }
            Directories.publish(partial, target);
        }
        return kept;
    }
}
