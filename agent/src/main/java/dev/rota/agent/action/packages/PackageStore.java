package dev.rota.agent.action.packages;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.release.FetchedArtifact;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.artifact.ArtifactFormat;
import dev.rota.contract.artifact.BundleManifest;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.version.Version;
import dev.rota.file.Digests;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The package files and {@link PackageSet}s kept for one product. Only the agent can read them: a rebuilt package holds local configuration. */
public final class PackageStore {
    private static final String HEADER = "rota-packages 1";

    private final StepContext context;
    private final Path directory;

    public PackageStore(StepContext context, String name) throws ActionFailure {
        if (!BundleManifest.isPackageName(name)) {
            throw new ActionFailure(StepCode.BAD_REQUEST, "'" + name + "' is not a package name");
        }
        this.context = context;
        this.directory = context.places().packages().resolve(name).toAbsolutePath();
    }

    /** Where an operator can put the files of installed packages that no repository offers. */
    Path originals() {
        return directory.resolve("originals");
    }

    /** The directory that exists while an installation is in progress, and after one has failed. */
    Path installation() {
        return directory.resolve("installation");
    }

    boolean interrupted() {
        return Files.exists(installation());
    }

    /** A new directory that lasts until {@link #discardUnused}. */
    Path scratch() throws IOException {
        return Files.createTempDirectory(created("scratch"), "");
    }

    Path path(String file) {
        return directory.resolve("files").resolve(file);
    }

    /** Copies a package file into the store and returns its stored name, which begins with its digest. */
    String add(Path file) throws IOException {
        String name = Digests.of(file)
                + (file.toString().endsWith(".rebuilt.deb") ? ".rebuilt" : "")
                + (FetchedArtifact.format(file) == ArtifactFormat.DEB ? ".deb" : ".rpm");
        if (!isIntact(name)) {
            context.space(directory).require(Files.size(file));
            Path copy = Files.copy(file, scratch().resolve(name));
            DurableFiles.sync(copy);
            DurableFiles.move(copy, created("files").resolve(name));
        }
        return name;
    }

    /** The name of an intact file of this package version. */
    Optional<String> find(String name, String version) throws IOException {
        for (PackageSet set : sets()) {
            for (PackageSet.Entry entry : set.present()) {
                if (entry.name().equals(name) && entry.version().equals(version) && isIntact(entry.file())) {
                    return Optional.of(entry.file());
                }
            }
        }
        return Optional.empty();
    }

    /** The first package of a set whose file is missing or has changed. */
    public Optional<PackageSet.Entry> damaged(PackageSet set) throws IOException {
        for (PackageSet.Entry entry : set.present()) {
            if (!isIntact(entry.file())) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    /** The set of a release; fails unless all its files are intact. */
    PackageSet require(Version release) throws ActionFailure, IOException {
        PackageSet set = set(release)
                .orElseThrow(() -> new ActionFailure(
                        StepCode.NO_ARTIFACT,
                        "this node has no packages of release " + release
                                + "; add the release with 'rota releases add'"));
        Optional<PackageSet.Entry> damaged = damaged(set);
        if (damaged.isPresent()) {
            throw new ActionFailure(
                    StepCode.DIGEST_MISMATCH,
                    "the file of " + damaged.get().name() + " " + damaged.get().version() + " is missing or damaged: "
                            + path(damaged.get().file()));
        }
        return set;
    }

    private boolean isIntact(String file) throws IOException {
        return Files.isRegularFile(path(file)) && file.startsWith(Digests.of(path(file)));
    }

    public Optional<PackageSet> set(Version release) throws IOException {
        return sets().stream().filter(set -> set.release().equals(release)).findFirst();
    }

    /** All sets, the highest release first. */
    public List<PackageSet> sets() throws IOException {
        List<PackageSet> sets = new ArrayList<>();
        for (Path file : FileTrees.entriesIfAny(directory.resolve("releases"))) {
            Optional<Version> release = Version.tryParse(String.valueOf(file.getFileName()));
            if (release.isPresent() && file.endsWith(release.get().text())) {
                sets.add(read(release.get(), file));
            }
        }
        sets.sort(Comparator.comparing(PackageSet::release).reversed());
        return sets;
    }

    private static PackageSet read(Version release, Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        List<String[]> rows =
                lines.stream().skip(2).map(line -> line.split("\t", -1)).toList();
        if (rows.isEmpty() || !lines.get(0).equals(HEADER) || rows.stream().anyMatch(row -> row.length != 5)) {
            throw new IOException(file + " is not a valid package list; remove it and stage the release again");
        }
        return new PackageSet(
                release,
                lines.get(1),
                rows.stream()
                        .map(row -> new PackageSet.Entry(
                                row[0], row[1], row[2], row[3].equals("own"), row[4].equals("auto")))
                        .toList());
    }

    /** Atomically replaces the set of an equal release. */
    void save(PackageSet set) throws IOException {
        List<String> lines = new ArrayList<>(List.of(HEADER, set.artifact()));
        set.entries()
                .forEach(e -> lines.add(String.join(
                        "\t",
                        e.name(),
                        e.version(),
                        e.file(),
                        e.own() ? "own" : "dependency",
                        e.automatic() ? "auto" : "manual")));
        DurableFiles.write(
                created("releases")
                        .resolve(set(set.release()).orElse(set).release().text()),
                String.join("\n", lines) + "\n");
    }

    void remove(Version release) throws IOException {
        Optional<PackageSet> set = set(release);
        if (set.isPresent()) {
            Files.delete(
                    directory.resolve("releases").resolve(set.get().release().text()));
        }
    }

    /** Deletes the scratch directories and the files that no set refers to. */
    void discardUnused() throws IOException {
        FileTrees.delete(directory.resolve("scratch"));
        Set<Path> used = sets().stream()
                .flatMap(set -> set.present().stream())
                .map(e -> path(e.file()))
                .collect(Collectors.toSet());
        for (Path file : FileTrees.entriesIfAny(directory.resolve("files"))) {
            if (!used.contains(file)) {
                FileTrees.delete(file);
            }
        }
    }

    /** Records the rollback obstacle that was reported for planning; empty for none. */
    public void recordObstacle(String obstacle) throws IOException {
        if (obstacle.isEmpty()) {
            Files.deleteIfExists(directory.resolve("obstacle"));
        } else {
            DurableFiles.directories(directory);
            DurableFiles.write(directory.resolve("obstacle"), obstacle + "\n");
        }
    }

    boolean obstacleReported() {
        return Files.exists(directory.resolve("obstacle"));
    }

    private Path created(String name) throws IOException {
        DurableFiles.directories(directory.resolve(name));
        return directory.resolve(name);
    }
}
