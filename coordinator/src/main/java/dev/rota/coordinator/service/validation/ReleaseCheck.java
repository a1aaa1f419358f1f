package dev.rota.coordinator.service.validation;

import dev.rota.contract.ArtifactFormat;
import dev.rota.contract.BundleManifest;
import dev.rota.contract.Recipe;
import dev.rota.contract.Work;
import dev.rota.coordinator.port.ArtifactStore;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;

/** Checks that an uploaded release is complete and has a format that its product's recipe can stage. */
public final class ReleaseCheck {
    private final boolean unpacks;
    private final boolean takesPackages;
    private final boolean needsArchive;
    private final boolean needsPackages;

    /** Checks for a recipe with these actions in its stage phase. */
    public ReleaseCheck(List<Recipe.Action> stage) {
        unpacks = stage.stream().anyMatch(a -> a.work() instanceof Work.Unpack);
        takesPackages = stage.stream().anyMatch(a -> a.work() instanceof Work.Packages);
        needsArchive = stage.stream()
                .anyMatch(a -> a.work() instanceof Work.Unpack && a.when().isEmpty());
        needsPackages = stage.stream()
                .anyMatch(a -> a.work() instanceof Work.Packages && a.when().isEmpty());
    }

    /**
     * A sentence that names the file and its problem; empty if there is none.
     *
     * @throws IOException when the store cannot be read
     */
    public Optional<String> problem(String name, ArtifactStore.Content content) throws IOException {
        InputStream in = new ArchiveCheck.ContentStream(content);
        if (!name.endsWith(BundleManifest.SUFFIX)) {
            return fileProblem(name, in);
        }
        try (ZipInputStream zip = new ZipInputStream(new BufferedInputStream(in))) {
            return bundleProblem(zip);
        } catch (EOFException | ZipException | IllegalArgumentException e) {
            return Optional.of(name + " is not a valid bundle: " + e.getMessage());
        }
    }

    private Optional<String> bundleProblem(ZipInputStream zip) throws IOException {
        ZipEntry first = zip.getNextEntry();
        if (first == null || !first.getName().equals(BundleManifest.ENTRY)) {
            throw new ZipException("it has no manifest");
        }
        BundleManifest manifest =
                BundleManifest.parse(new String(zip.readNBytes(BundleManifest.MAX_BYTES), StandardCharsets.UTF_8));
        if (manifest.files().isEmpty() && !takesPackages) {
            return Optional.of("the release consists of packages, but the recipe's stage phase has no package action");
        }
        Set<String> missing = new TreeSet<>(manifest.entries());
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            missing.remove(entry.getName());
            Optional<String> problem = fileProblem(entry.getName(), new FilterInputStream(zip) {
                @Override
                public void close() {
                    // The next entry is read from the same stream.
                }
            });
            if (problem.isPresent()) {
                return problem;
            }
        }
        return missing.stream().findFirst().map(name -> name + " is missing from the bundle");
    }

    private Optional<String> fileProblem(String name, InputStream file) throws IOException {
        InputStream in = new BufferedInputStream(file);
        in.mark(ArtifactFormat.HEAD_BYTES);
        ArtifactFormat format = ArtifactFormat.of(in.readNBytes(ArtifactFormat.HEAD_BYTES));
        in.reset();
        if (!format.isPackage() && (needsPackages || (takesPackages && name.matches(".*\\.(deb|rpm)")))) {
            return Optional.of(name + " is not a .deb or .rpm package");
        }
        if (format == ArtifactFormat.OTHER) {
            return unpacks
                    ? ArchiveCheck.problem(in).map(why -> name + " cannot be unpacked by the nodes: " + why)
                    : Optional.empty();
        }
        if (needsArchive) {
            return Optional.of(name + " cannot be unpacked by the nodes: it is " + format.description()
                    + ", and the recipe needs a tar, tar.gz or zip");
        }
        return TruncationCheck.isComplete(format, in)
                ? Optional.empty()
                : Optional.of(name + " is truncated or damaged");
    }
}
