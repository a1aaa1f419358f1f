package dev.rota.coordinator.service.validation;

import dev.rota.archive.ArchiveSource;
import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Work;
import dev.rota.contract.artifact.ArtifactFormat;
import dev.rota.contract.artifact.BundleManifest;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.port.ArtifactStore;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import org.apache.commons.io.function.IOSupplier;
import org.apache.commons.io.input.BoundedInputStream;

/** Checks that an uploaded release is complete and has a format that its product's recipe can stage. */
public final class ReleaseCheck {
    private final boolean unpacks;
    private final boolean takesPackages;
    private final boolean needsArchive;
    private final boolean needsPackages;

    private ReleaseCheck(List<ActionSpec> stage) {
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
    public static Optional<String> problem(Recipe recipe, String name, ArtifactStore.Content content)
            throws IOException {
        return new ReleaseCheck(
                        recipe.phase(Phase.STAGE, false).map(PhaseSpec::actions).orElse(List.of()))
                .problem(name, content);
    }

    private Optional<String> problem(String name, ArtifactStore.Content content) throws IOException {
        ArchiveSource source = content::read;
        try (InputStream in = new BufferedInputStream(source.stream(content.sizeBytes()))) {
            return name.endsWith(BundleManifest.SUFFIX)
                    ? bundleProblem(name, in, source)
                    : fileProblem(name, in, () -> ArchiveCheck.problem(content));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Optional<String> bundleProblem(String name, InputStream in, ArchiveSource source) throws IOException {
        BoundedInputStream counted =
                BoundedInputStream.builder().setInputStream(in).get();
        try (ZipInputStream zip = new ZipInputStream(counted)) {
            return bundleProblem(zip, counted::getCount, source);
        } catch (EOFException | ZipException | IllegalArgumentException e) {
            return Optional.of(name + " is not a valid bundle: " + e.getMessage());
        }
    }

    private Optional<String> bundleProblem(ZipInputStream zip, LongSupplier position, ArchiveSource source)
            throws IOException {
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
        boolean stored = first.getMethod() == ZipEntry.STORED;
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            missing.remove(entry.getName());
            // An archive needs random access. The CLI does not compress bundles, so it can be read in place.
            stored &= entry.getMethod() == ZipEntry.STORED;
            long start = position.getAsLong();
            long size = entry.getSize();
            IOSupplier<Optional<String>> archiveProblem = stored
                    ? () -> ArchiveCheck.problem((into, offset) -> source.read(into, start + offset), size)
                    : () -> Optional.of("its bundle is compressed; pass the files to 'rota releases add' instead");
            Optional<String> problem = fileProblem(entry.getName(), new BufferedInputStream(zip), archiveProblem);
            if (problem.isPresent()) {
                return problem;
            }
        }
        return missing.stream().findFirst().map(name -> name + " is missing from the bundle");
    }

    private Optional<String> fileProblem(String name, InputStream in, IOSupplier<Optional<String>> archiveProblem)
            throws IOException {
        in.mark(ArtifactFormat.HEAD_BYTES);
        ArtifactFormat format = ArtifactFormat.of(in.readNBytes(ArtifactFormat.HEAD_BYTES));
        in.reset();
        if (!format.isPackage() && (needsPackages || (takesPackages && name.matches(".*\\.(deb|rpm)")))) {
            return Optional.of(name + " is not a .deb or .rpm package");
        }
        if (format == ArtifactFormat.OTHER) {
            return unpacks
                    ? archiveProblem.get().map(why -> name + " cannot be unpacked by the nodes: " + why)
                    : Optional.empty();
        }
        if (needsArchive) {
            return Optional.of(name + " cannot be unpacked by the nodes: it is " + format.description()
                    + ", and the recipe needs a tar or zip archive");
        }
        return TruncationCheck.isComplete(format, in)
                ? Optional.empty()
                : Optional.of(name + " is truncated or damaged");
    }
}
