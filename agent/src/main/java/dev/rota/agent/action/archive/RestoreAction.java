package dev.rota.agent.action.archive;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.agent.action.api.Action;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.exec.BundledScripts;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.FileSystemSync;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Restores a backup archive. Extracts each path on the file system of its destination and checks the digest, and only then
 * replaces it with {@code lib/replace.sh}, which keeps what was there. If a destination is a symbolic link, replaces the link's target.
 */
public final class RestoreAction implements Action<Work.Restore> {
    private static final String STAGING = "restore";
    private static final String LIBRARY = BundledScripts.load(Work.class, "/dev/rota/recipes/lib/replace.sh");
    private static final Duration DISCARD_LIMIT = Duration.ofHours(1);

    private static final String REDIRECT = """
            for name; do unpack_beside "$(readlink -e "$to/$name")" "$fresh/$name" || exit 1; done
            """;
    private static final String NOTE = "for note; do restore_note \"$note\" || exit 1; done";
    private static final String REPLACE = """
            for entry in "$fresh"/* "$fresh"/.[!.]* "$fresh"/..?*; do
              if [ -L "$entry" ] && ! is_unpacked "$entry"; then
                set_aside "$to/${entry##*/}" && move_into "$to" "$entry" || exit 1
              elif [ -e "$entry" ]; then
                replace_path "$entry" "$to/${entry##*/}" || exit 1
              fi
            done
            """;

    @Override
    public ActionResult perform(Work.Restore work, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        Path from = locate(Path.of(work.from()));
        Path to = Path.of(work.to()).toAbsolutePath().normalize();
        String sha256 = recordedDigest(from);
        makeRoom(to, task.context().user());
        Path place = to.resolve(STAGING);
        FileTrees.sweep(place);
        Path fresh = FileTrees.beside(place);
        try {
            DurableFiles.directory(fresh);
            restore(work, from, sha256, new Staging(fresh, to, task));
        } catch (IOException e) {
            if (DiskSpace.isFull(e)) {
                throw new ActionFailure(StepCode.DISK_FULL, "restoring " + from + ": " + e.getMessage());
            }
            throw e;
        } finally {
            new Staging(fresh, to, task).discard();
        }
        return ActionResult.at(task.context().clock().instant());
    }

    private static void restore(Work.Restore work, Path from, String sha256, Staging staging)
            throws ActionFailure, IOException, InterruptedException {
        ActionTask task = staging.task();
        Path to = staging.to();
        Path fresh = staging.fresh();
        RestoreLayout layout = new RestoreLayout(task.context());
        boolean scratch = layout.isScratch(to);
        List<Path> omitted = new ArrayList<>(List.of(Path.of(Manifest.NAME)));
        if (layout.holdsMounts(to)) {
            omitted.addAll(layout.omittedMounts(Optional.of(fresh), task.deadline()));
        } else if (!scratch) {
            staging.redirect(layout.origins());
        }
        ArchiveJob.Result unpacked = ArchiveRunner.run(
                ArchiveJob.of(
                                ArchiveJob.Operation.RESTORE,
                                from,
                                ArchiveJob.into(fresh, omitted),
                                sha256,
                                task.context())
                        .with(layout.replacedBy(work, to)),
                task.progress());
        if (!unpacked.attributes().recorded()) {
            staging.adoptAccessRules(layout.origins());
        }
        if (!unpacked.attributes().notes().isEmpty()) {
            staging.run(NOTE, unpacked.attributes().notes(), task.deadline());
        }
        FileSystemSync.sync(fresh);
        for (Path entry : FileTrees.entries(fresh)) {
            Path target = to.resolve(entry.getFileName());
            boolean linked = Files.isSymbolicLink(entry);
            if (linked && Files.isDirectory(entry)) {
                FileSystemSync.sync(entry);
            }
            if (scratch && (linked || !Files.isSymbolicLink(target))) {
                FileTrees.delete(target);
            }
            if (!FileTrees.exists(target) && (scratch || !linked)) {
                FileTrees.move(entry, target);
            }
        }
        if (!FileTrees.entries(fresh).isEmpty()) {
            staging.run(REPLACE, List.of(), task.deadline());
        }
        DurableFiles.sync(to);
    }

    /** The private directory {@code fresh}, whose entries are to replace those of {@code to}. */
    private record Staging(Path fresh, Path to, ActionTask task) {
        /** Lets the directories that the recipe archives be unpacked on their own file systems. */
        void redirect(List<Path> origins) throws ActionFailure, IOException, InterruptedException {
            List<String> names = new ArrayList<>();
            Set<Path> targets = new HashSet<>();
            for (Path origin : origins) {
                Path target = to.resolve(origin.getFileName());
                if (Files.isDirectory(target) && targets.add(target.toRealPath())) {
                    names.add(String.valueOf(origin.getFileName()));
                }
            }
            if (!names.isEmpty()) {
                run(REDIRECT, names, task.deadline());
            }
        }

        /** An entry replaces the path that the recipe archives under its name, or else that of {@code to}. */
        void adoptAccessRules(List<Path> origins) throws IOException {
            for (Path entry : FileTrees.entries(fresh)) {
                Path current = origins.stream()
                        .filter(origin -> origin.endsWith(entry.getFileName()))
                        .findFirst()
                        .orElse(to.resolve(entry.getFileName()));
                if (Files.exists(current)) {
                    CurrentAccessRules.adopt(isRedirected(entry) ? entry.toRealPath() : entry, current.toRealPath());
                }
            }
        }

        /** As {@code is_unpacked} in the script: any other link is content of the backup. */
        private static boolean isRedirected(Path entry) throws IOException {
            return Files.isSymbolicLink(entry)
                    && Files.readSymbolicLink(entry).toString().matches("(?s)/.*\\.rota-replaced-.*/\\.unpacked-[^/]*");
        }

        void discard() throws ActionFailure, IOException, InterruptedException {
            if (Files.isDirectory(fresh) && FileTrees.entries(fresh).stream().anyMatch(Files::isSymbolicLink)) {
                run(
                        "discard_unpacked \"$fresh\"",
                        List.of(),
                        Deadline.in(DISCARD_LIMIT, task.context().clock()));
            }
            FileTrees.delete(fresh);
        }

        /** The lock waits for a script that has outlived a killed agent. */
        void run(String script, List<String> arguments, Deadline deadline)
                throws ActionFailure, IOException, InterruptedException {
            Path lock =
                    Files.createDirectories(task.directory().resolveSibling("")).resolve("restore.lock");
            List<String> words =
                    new ArrayList<>(List.of("flock", lock.toString(), "sh", "-c", LIBRARY + "\n" + script, "restore"));
            words.addAll(arguments);
            Map<String, String> variables = Map.of(
                    "fresh",
                    fresh.toString(),
                    "to",
                    to.toString(),
                    StepContext.MERGE_PROGRAM,
                    StepContext.mergeProgram(),
                    "ROTA_REPLACED_DIR",
                    task.context().replaced().map(Path::toString).orElse(""));
            task.output()
                    .accept(RestoreLayout.run(
                            new CommandLine(words, variables, Optional.empty(), Optional.empty(), RunAs.self()),
                            deadline));
        }
    }

    @Override
    public List<String> preview(Work.Restore work) {
        return List.of("restore " + work.from(), "to " + work.to());
    }

    /** Creates a missing destination as a private directory of the recipe's user, so that restored files are not exposed to other users. */
    private static void makeRoom(Path to, RunAs user) throws IOException {
        if (Files.isDirectory(to)) {
            return;
        }
        createParents(to.toAbsolutePath());
        DurableFiles.directory(to);
        user.give(to);
    }

    /** Another revision of the recipe may have made the backup with the other compression. */
    static Path locate(Path archive) {
        return Stream.of(archive.toString(), stem(archive) + ArchiveAction.ZSTD, stem(archive) + ArchiveAction.GZIP)
                .map(Path::of)
                .filter(FileTrees::exists)
                .findFirst()
                .orElse(archive);
    }

    static String stem(Path archive) {
        return archive.toString().replaceFirst("\\.tar\\.(zst|gz)$", "");
    }

    private static String recordedDigest(Path from) throws IOException, ActionFailure {
        if (!Files.isRegularFile(from)) {
            throw new ActionFailure(StepCode.BAD_PATH, "backup " + from + " does not exist");
        }
        Path sidecar = ArchiveAction.sidecar(from);
        return DurableFiles.readText(sidecar)
                .orElseThrow(
                        () -> new ActionFailure(StepCode.BAD_PATH, "backup " + from + " has no digest file " + sidecar))
                .split("\\s", 2)[0];
    }

    /** Each gets the owner of the directory above it. One of root's would lock the product's user out of its own directory. */
    private static void createParents(Path path) throws IOException {
        Path parent = path.resolveSibling("");
        if (Files.isDirectory(parent)) {
            return;
        }
        createParents(parent);
        Files.createDirectory(parent);
        UserPrincipal owner = Files.getOwner(parent.resolveSibling(""));
        if (!Files.getOwner(parent).equals(owner)) {
            Files.getFileAttributeView(parent, FileOwnerAttributeView.class, NOFOLLOW_LINKS)
                    .setOwner(owner);
        }
    }
}
