package dev.rota.agent.job.store;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.file.FileTrees;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies {@code backups.directory} by making {@link DataLayout#backups} a link. No backup is moved: each hop in an earlier directory
 * gets a link in the current one, so all recorded paths stay valid. An interrupted change is completed by the next call.
 */
public final class BackupDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(BackupDirectory.class);

    /** The list of the places where backups have clones on other file systems. */
    private static final String CLONES = ".clones";

    private final DataLayout places;

    /** The agent's own directory of backups, while the link has its name. */
    private final Path local;

    /** The file that lists every directory that the link has led to. */
    private final Path record;

    private final Set<Path> known = new LinkedHashSet<>();

    private BackupDirectory(DataLayout places) throws IOException {
        this.places = places;
        this.local = places.data().toAbsolutePath().resolve("backups.local");
        this.record = places.data().resolve("backup-directories");
        DurableFiles.readText(record).orElse("").lines().map(Path::of).forEach(known::add);
    }

    /**
     * Call it while no step runs.
     *
     * @param chosen this node's own directory; empty for the one in the data directory
     */
    public static void use(DataLayout places, Optional<Path> chosen) throws IOException {
        BackupDirectory directory = new BackupDirectory(places);
        if (chosen.isPresent()) {
            directory.linkTo(chosen.get().toAbsolutePath());
        } else {
            directory.unlink();
        }
        try {
            directory.linkEarlierHops();
        } catch (IOException e) {
            LOG.error("the backups in earlier directories cannot be linked: {}", e.toString());
        }
    }

    /** Deletes a hop's directory if nothing is left in it, and then the link to it. */
    public static void removeIfEmpty(Path hop) throws IOException {
        if (Files.isDirectory(hop) && FileTrees.entries(hop).isEmpty()) {
            Files.deleteIfExists(hop.toRealPath());
            Files.deleteIfExists(hop);
        }
    }

    private void linkTo(Path chosen) throws IOException {
        Optional<Path> before = target();
        if (!known.contains(chosen)) {
            createIfMounted(chosen);
        }
        if (known.addAll(Stream.concat(before.stream(), Stream.of(chosen)).toList())) {
            DurableFiles.write(record, known.stream().map(path -> path + "\n").collect(Collectors.joining()));
        }
        if (Files.isDirectory(places.backups(), NOFOLLOW_LINKS)) {
            DurableFiles.move(places.backups(), local);
        }
        if (!before.equals(Optional.of(chosen))) {
            Path link = places.backups().resolveSibling("backups.new");
            Files.deleteIfExists(link);
            DurableFiles.move(Files.createSymbolicLink(link, chosen), places.backups());
        }
        places.missingBackups().ifPresent(LOG::error);
    }

    /** The directory's absence is what shows that its disk is not mounted, so it is never created on the system disk. */
    private void createIfMounted(Path chosen) {
        try {
            Object disk = device(chosen.resolveSibling(""));
            if (!disk.equals(device(Path.of("/"))) && !disk.equals(device(places.data()))) {
                DurableFiles.directories(chosen, DataLayout.BACKUPS_OF_A_HOP);
            }
        } catch (IOException e) {
            LOG.warn("{} cannot be created: {}", chosen, e.toString());
        }
    }

    private static Object device(Path path) throws IOException {
        return Files.getAttribute(path, "unix:dev");
    }

    /** A link that the operator has made stays. */
    private void unlink() throws IOException {
        if (target().filter(known::contains).isPresent()) {
            Files.delete(places.backups());
        }
        if (known.isEmpty() || FileTrees.exists(places.backups())) {
            return;
        }
        DurableFiles.directories(local, DataLayout.BACKUPS_OF_A_HOP);
        DurableFiles.move(local, places.backups());
    }

    private Optional<Path> target() throws IOException {
        return places.backupsArePlaced()
                ? Optional.of(local.resolveSibling(Files.readSymbolicLink(places.backups())))
                : Optional.empty();
    }

    private void linkEarlierHops() throws IOException {
        Set<Path> directories = new LinkedHashSet<>(known);
        directories.add(local);
        for (Path earlier : directories) {
            if (Files.isDirectory(earlier)
                    && Files.isDirectory(places.backups())
                    && !Files.isSameFile(earlier, places.backups())) {
                linkHops(earlier);
            }
        }
    }

    private void linkHops(Path earlier) throws IOException {
        for (Path link : FileTrees.entries(places.backups())) {
            // Its hop was removed while another directory was in use.
            if (Files.notExists(link) && Files.readSymbolicLink(link).startsWith(earlier)) {
                Files.delete(link);
            }
        }
        for (Path hop : FileTrees.entries(earlier)) {
            if (!String.valueOf(hop.getFileName()).startsWith(".")) {
                link(hop);
            }
        }
        // Last, because the clones that no visible backup uses are deleted.
        link(earlier.resolve(CLONES));
        FileTrees.delete(earlier.resolve(String.valueOf(places.precopy().getFileName())));
    }

    private void link(Path directory) throws IOException {
        Path link = places.backups().resolve(String.valueOf(directory.getFileName()));
        if (Files.isDirectory(directory, NOFOLLOW_LINKS) && !Files.exists(link)) {
            Files.deleteIfExists(link);
            DurableFiles.syncParent(Files.createSymbolicLink(link, directory));
        }
    }
}
