package dev.rota.agent.job.rehearsal;

import dev.rota.agent.action.api.ArtifactRef;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.exec.sandbox.RehearsalSettings;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.text.Digest;
import dev.rota.file.DurableFiles;
import dev.rota.internal.ProcessTable;
import dev.rota.wire.agent.v1.Artifact;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of one rehearsal. Its name identifies the agent process, so that abandoned ones can be distinguished from those of a
 * concurrent {@code rota-agent rehearse}. Its own mode keeps other users out; the sandbox sees only {@link #shared}.
 */
record Scratch(Path path) {
    private static final Logger LOG = LoggerFactory.getLogger(Scratch.class);
    private static final Pattern NAME = Pattern.compile("(\\d{1,9})-(\\p{XDigit}{8})-\\p{XDigit}{4}");

    /** The directory that holds all scratch directories. */
    static Path parent(RehearsalSettings settings, DataLayout places) {
        return settings.directory().orElse(places.data()).resolve("rehearsals");
    }

    /** Chooses a name; creates only the parent. */
    static Scratch in(Path parent) throws IOException {
        DurableFiles.directories(parent, FileModes.permissions(0711));
        long pid = ProcessHandle.current().pid();
        String name = pid + "-" + life(pid) + "-" + UUID.randomUUID().toString().substring(0, 4);
        return new Scratch(parent.toRealPath().resolve(name));
    }

    /** Distinguishes processes that have had the same PID, also across reboots. */
    private static String life(long pid) {
        String life = ProcessTable.bootId() + ProcessTable.started(pid).orElse(-1);
        return Digest.sha256(life.getBytes(StandardCharsets.UTF_8)).substring(0, 8);
    }

    /** Deletes the directories of processes that have ended, as after a power failure. */
    static void sweep(Path parent) {
        if (!Files.isDirectory(parent)) {
            return;
        }
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(parent)) {
            for (Path entry : entries) {
                Matcher name = NAME.matcher(String.valueOf(entry.getFileName()));
                if (name.matches() && !name.group(2).equals(life(Long.parseLong(name.group(1))))) {
                    LOG.info("deleting the abandoned rehearsal {}", entry);
                    FileTrees.delete(entry);
                }
            }
        } catch (IOException e) {
            LOG.warn("cannot delete the abandoned rehearsals in {}", parent, e);
        }
    }

    /** The data directory of a hop, which holds its artifact. */
    static DataLayout layout(Path shared, int hop) {
        return new DataLayout(shared.resolve("hop" + hop));
    }

    static Optional<ArtifactRef> artifact(Artifact wire) {
        return wire.getSha256().isEmpty()
                ? Optional.empty()
                : Optional.of(new ArtifactRef(wire.getSha256(), wire.getSizeBytes(), wire.getFileName()));
    }

    Path shared() {
        return path.resolve("s");
    }

    /** The value of {@code ${rehearsal.dir}}. */
    Path work() {
        return shared().resolve("work");
    }

    Path backup() {
        return work().resolve("backup");
    }

    /** Creates the directories. Production's own processes may have to write the backup, so they can traverse them until {@link #seal}. */
    void create(RunAs user) throws IOException {
        DurableFiles.directory(path);
        Optional<RunAs.Ids> ids = user.ids().filter(own -> own.uid() != 0);
        if (ids.isPresent()) {
            FileTrees.chown(path, 0, ids.get().gid());
            FileModes.set(path, 0710);
        } else if (RunAs.agentIsRoot()) {
            FileModes.set(path, 0711);
        }
        DurableFiles.directories(shared(), FileModes.permissions(0711));
        DurableFiles.directories(work(), FileModes.permissions(0755));
        DurableFiles.directory(backup());
        user.give(backup());
        user.give(work());
    }

    void seal() throws IOException {
        FileModes.set(path, 0700);
    }

    /** A file in {@link #shared} that also has a name elsewhere, so that writing to it would change that one. */
    Optional<Path> foreignLink() throws IOException {
        Map<Object, Integer> missing = new HashMap<>();
        Map<Object, Path> examples = new HashMap<>();
        FileTrees.visit(shared(), (file, attributes) -> {
            int links = (int) Files.getAttribute(file, "unix:nlink", LinkOption.NOFOLLOW_LINKS);
            if (!attributes.isDirectory() && links > 1) {
                Object inode = attributes.fileKey();
                examples.put(inode, file);
                if (missing.merge(inode, links - 1, (left, unused) -> left - 1) == 0) {
                    missing.remove(inode);
                    examples.remove(inode);
                }
            }
            return true;
        });
        return examples.values().stream().findAny();
    }
}
