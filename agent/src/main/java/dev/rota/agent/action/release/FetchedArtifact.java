package dev.rota.agent.action.release;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ArtifactRef;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.artifact.Architecture;
import dev.rota.contract.artifact.ArtifactFormat;
import dev.rota.contract.artifact.BundleManifest;
import dev.rota.contract.protocol.StepCode;
import dev.rota.file.DurableFiles;
import dev.rota.internal.release.ReleaseBundle;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Reads a downloaded artifact, which is a single file or a bundle. */
public final class FetchedArtifact {
    private final ArtifactRef artifact;
    private final StepContext context;
    private final Path download;

    public FetchedArtifact(ArtifactRef artifact, StepContext context) {
        this.artifact = artifact;
        this.context = context;
        this.download = context.places().download(artifact);
    }

    /** The packages of a release: files, or versions in the node's repositories by name. */
    public record Packages(List<Path> files, Map<String, String> versions) {}

    /** Puts the file for this node's architecture at {@code ${artifact.file}}, and makes a program executable. */
    void select() throws ActionFailure, IOException {
        Path file = context.places().artifact(artifact);
        if (artifact.isBundle()) {
            Map<Architecture, String> files = manifest().files();
            if (files.isEmpty()) {
                return;
            }
            String entry = Architecture.named(architecture())
                    .map(files::get)
                    .orElseThrow(() -> new ActionFailure(
                            StepCode.NO_ARTIFACT,
                            "the release has no file for this node's architecture " + architecture() + ", only for "
                                    + files.keySet().stream()
                                            .map(Architecture::label)
                                            .collect(Collectors.joining(", "))));
            FileTrees.sweep(file);
            Path fresh = FileTrees.beside(file);
            extract(entry, fresh);
            DurableFiles.sync(fresh);
            DurableFiles.move(fresh, file);
        }
        // 64-bit hosts usually run the 32-bit binaries of their family.
        Optional<Architecture> built = Architecture.ofBinary(ReleaseBundle.head(file))
                .filter(a -> a != Architecture.I386 && a != Architecture.ARMHF);
        if (built.isPresent() && !built.equals(Architecture.named(architecture()))) {
            throw new ActionFailure(
                    StepCode.NO_ARTIFACT,
                    artifact.fileName() + " is built for " + built.get().label() + ", but this node's architecture is "
                            + architecture());
        }
        Files.setPosixFilePermissions(
                file, FileModes.permissions(format(file) == ArtifactFormat.EXECUTABLE ? 0755 : 0644));
    }

    /** The release's packages; files in a bundle are extracted to a directory. */
    public Packages packages(Path directory) throws ActionFailure, IOException {
        if (!holdsPackages()) {
            throw new ActionFailure(
                    StepCode.BAD_ARCHIVE,
                    "the product is installed as a package on this node, but " + artifact.fileName()
                            + " contains no packages; add the release with .deb or .rpm files, or with --package");
        }
        if (!artifact.isBundle()) {
            return new Packages(List.of(download), Map.of());
        }
        BundleManifest manifest = manifest();
        for (String entry : manifest.packageFiles()) {
            extract(entry, directory.resolve(entry));
        }
        return new Packages(
                manifest.packageFiles().stream().map(directory::resolve).toList(), manifest.repositoryPackages());
    }

    public boolean holdsPackages() throws ActionFailure, IOException {
        return Files.exists(download)
                && (artifact.isBundle()
                        ? manifest().files().isEmpty()
                        : format(download).isPackage());
    }

    /** Whether {@code ${artifact.file}} has been fetched and is an installer or a binary. */
    public boolean isExecutable() throws IOException {
        Path file = context.places().artifact(artifact);
        return Files.exists(file) && format(file) == ArtifactFormat.EXECUTABLE;
    }

    public static String architecture() {
        return System.getProperty("os.arch", "unknown");
    }

    public static ArtifactFormat format(Path file) throws IOException {
        return ArtifactFormat.of(ReleaseBundle.head(file));
    }

    private BundleManifest manifest() throws ActionFailure, IOException {
        try (ZipFile zip = new ZipFile(download.toFile());
                InputStream in = zip.getInputStream(entry(zip, BundleManifest.ENTRY))) {
            return BundleManifest.parse(new String(in.readNBytes(BundleManifest.MAX_BYTES), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException | ZipException e) {
            throw new ActionFailure(
                    StepCode.BAD_ARCHIVE, artifact.fileName() + " is not a valid bundle: " + e.getMessage());
        }
    }

    private void extract(String name, Path to) throws IOException {
        try (ZipFile zip = new ZipFile(download.toFile());
                InputStream in = zip.getInputStream(entry(zip, name))) {
            context.space(to).require(entry(zip, name).getSize());
            Files.copy(in, to);
        }
    }

    private static ZipEntry entry(ZipFile zip, String name) throws ZipException {
        return Optional.ofNullable(zip.getEntry(name)).orElseThrow(() -> new ZipException("no entry " + name));
    }
}
