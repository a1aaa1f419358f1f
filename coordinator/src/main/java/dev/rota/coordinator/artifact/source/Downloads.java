package dev.rota.coordinator.artifact.source;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.protobuf.ByteString;
import dev.rota.contract.artifact.BundleManifest;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.text.Digest;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.artifact.FileContent;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.port.release.ReleaseSettings;
import dev.rota.coordinator.port.release.ReleaseSources.FormatCheck;
import dev.rota.coordinator.port.release.ReleaseSources.Stored;
import dev.rota.coordinator.port.release.ReleaseSources.VerificationException;
import dev.rota.coordinator.security.PinnedKeys;
import dev.rota.file.Digests;
import dev.rota.input.EncodedText;
import dev.rota.internal.release.Checksums;
import dev.rota.internal.release.Download;
import dev.rota.internal.release.ReleaseBundle;
import dev.rota.net.ProxySettings;
import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipInputStream;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.function.IOFunction;

/** Downloads from HTTP and file URLs, and puts only verified files into the artifact store. Thread-safe. */
final class Downloads {
    /** For indexes, checksums and signatures. */
    static final int MAX_METADATA = 1 << 20;

    /** A release is on the disk up to three times, and the journal needs room too. */
    private static final int DISK_SHARE = 4;

    private final ArtifactStore store;
    private final Path scratch;
    private final FormatCheck formats;
    private final ProxySettings proxies;

    /** Deletes what an earlier process left in {@code scratch}. */
    Downloads(ArtifactStore store, Path scratch, FormatCheck formats, ProxySettings proxies) throws IOException {
        this.formats = formats;
        this.store = store;
        this.scratch = scratch;
        this.proxies = proxies;
        if (Files.exists(scratch)) {
            MoreFiles.deleteRecursively(scratch, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    /** A small file; empty if it does not exist. */
    Optional<byte[]> read(URI url, int maxBytes) throws IOException {
        return inScratch(directory -> {
            Path file = directory.resolve("file");
            return copy(url, file, maxBytes) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
        });
    }

    /** Stores one file as it is, and several as a bundle. */
    Stored files(ReleaseSettings settings, Recipe recipe, Version version, List<PublishedFile> files)
            throws IOException {
        return inScratch(directory -> {
            List<ReleaseBundle.Input> inputs = new ArrayList<>();
            Set<String> verified = new LinkedHashSet<>();
            for (PublishedFile file : files) {
                Path local = directory.resolve(ReleaseBundle.plain(Download.fileName(file.url())));
                if (!copy(
                        file.url(),
                        local,
                        Math.min(
                                Download.MAX_BYTES,
                                Files.getFileStore(directory).getUsableSpace() / DISK_SHARE))) {
                    throw new IOException(shown(file.url()) + " does not exist");
                }
                verified.add(
                        verify(file, local, Optional.ofNullable(settings.keys().get(recipe.name()))));
                inputs.add(new ReleaseBundle.Input(local, Optional.empty()));
            }
            return new Stored(
                    inputs.size() == 1
                            ? release(recipe, inputs.get(0).path())
                            : packed(
                                    recipe,
                                    ReleaseBundle.fileName(recipe.name() + "-" + version),
                                    ReleaseBundle.ofFiles(inputs)::write),
                    String.join("; ", verified));
        });
    }

    /** Stores an artifact that {@code writer} generates locally. */
    Release.ArtifactRef packed(Recipe recipe, String name, IOConsumer<Path> writer) throws IOException {
        return inScratch(directory -> {
            writer.accept(directory.resolve(name));
            return release(recipe, directory.resolve(name));
        });
    }

    /** Whether a stored artifact is, or bundles, these files. Their checksums decide, or else their signatures. */
    boolean contains(Release.ArtifactRef artifact, List<PublishedFile> files, Optional<ByteString> keys)
            throws IOException {
        for (PublishedFile file : files) {
            String name = Download.fileName(file.url());
            List<String> sums = expected(file, checksums(file));
            boolean found;
            if (!sums.isEmpty()) {
                found = sums.stream().allMatch(artifact.sha256()::equalsIgnoreCase)
                        || (isBundle(artifact)
                                && anyPart(
                                        artifact, part -> sums.stream().allMatch(Digests.of(part)::equalsIgnoreCase)));
            } else if (keys.isPresent() && file.signature().isPresent()) {
                byte[] signature = required(file.signature().get());
                found = anyPart(artifact, part -> {
                    try (InputStream in = Files.newInputStream(part)) {
                        return !new PinnedKeys(keys.get())
                                .verify(name, in, signature)
                                .isEmpty();
                    } catch (VerificationException otherContent) {
                        return false;
                    }
                });
            } else {
                throw new IOException(name + " has neither a checksum nor a signature by a pinned key");
            }
            if (!found) {
                return false;
            }
        }
        return true;
    }

    private static boolean isBundle(Release.ArtifactRef artifact) {
        return artifact.fileName().endsWith(BundleManifest.SUFFIX);
    }

    private boolean anyPart(Release.ArtifactRef artifact, IOFunction<Path, Boolean> test) throws IOException {
        return inScratch(directory -> {
            Path copy = directory.resolve("artifact");
            try (ArtifactStore.Content content = store.open(artifact.sha256());
                    FileChannel out = FileChannel.open(copy, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                ByteBuffer piece = ByteBuffer.allocate(1 << 18);
                while (content.read(piece.clear(), out.position()) > 0) {
                    out.write(piece.flip());
                }
            }
            if (!isBundle(artifact)) {
                return test.apply(copy);
            }
            try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(copy))) {
                Path part = directory.resolve("part");
                while (zip.getNextEntry() != null) {
                    Files.copy(zip, part, StandardCopyOption.REPLACE_EXISTING);
                    if (test.apply(part)) {
                        return true;
                    }
                }
                return false;
            }
        });
    }

    private byte[] checksums(PublishedFile file) throws IOException {
        return file.checksums().isPresent() ? required(file.checksums().get()) : new byte[0];
    }

    private static List<String> expected(PublishedFile file, byte[] checksums) throws VerificationException {
        List<String> expected = new ArrayList<>(file.sha256().isEmpty() ? List.of() : List.of(file.sha256()));
        if (file.checksums().isPresent()) {
            try {
                expected.add(Checksums.of(
                                file.url().getPath(), EncodedText.of(checksums).decodeLeniently())
                        .orElseThrow(() -> new VerificationException(
                                "the published checksums have no SHA-256 for " + Download.fileName(file.url()))));
            } catch (IllegalArgumentException e) {
                throw new VerificationException(String.valueOf(e.getMessage()), e);
            }
        }
        return expected;
    }

    private String verify(PublishedFile file, Path local, Optional<ByteString> keys) throws IOException {
        String name = Download.fileName(file.url());
        String actual = Digests.of(local);
        byte[] checksums = checksums(file);
        List<String> expected = expected(file, checksums);
        for (String sum : expected) {
            if (!sum.equalsIgnoreCase(actual)) {
                throw new VerificationException(name + ": expected SHA-256 " + sum + ", found " + actual);
            }
        }
        if (keys.isEmpty()) {
            if (expected.isEmpty()) {
                throw new VerificationException(
                        name + " has no published checksum, and no key for its signature is pinned in releases.keys");
            }
            return "checksum verified; signature not verified, because no key is pinned";
        }
        URI signature = file.signature()
                .orElseThrow(() -> new VerificationException("a key is pinned, but " + name + " has no signature"));
        boolean indirect = file.checksums()
                .filter(c -> Download.fileName(signature).startsWith(Download.fileName(c) + "."))
                .isPresent();
        try (InputStream signed = indirect ? new ByteArrayInputStream(checksums) : Files.newInputStream(local)) {
            return (expected.isEmpty() ? "" : "checksum verified; ") + "signed by "
                    + new PinnedKeys(keys.get()).verify(name, signed, required(signature));
        }
    }

    private byte[] required(URI url) throws IOException {
        return read(url, MAX_METADATA).orElseThrow(() -> new VerificationException(shown(url) + " does not exist"));
    }

    private Release.ArtifactRef release(Recipe recipe, Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        String sha256 = Digests.of(file);
        try (ArtifactStore.Content content = FileContent.open(file)) {
            Optional<String> problem =
                    content.sizeBytes() == 0 ? Optional.of(name + " is empty") : formats.problem(recipe, name, content);
            if (problem.isPresent()) {
                throw new VerificationException(problem.get());
            }
        }
        store(Files.newInputStream(file), Files.size(file), sha256);
        return new Release.ArtifactRef(sha256, Files.size(file), name);
    }

    NoteRef note(String path, byte[] content) throws IOException {
        NoteRef note = new NoteRef(path, Digest.sha256(content), content.length);
        store(new ByteArrayInputStream(content), content.length, note.sha256());
        return note;
    }

    private void store(InputStream in, long size, String sha256) throws IOException {
        try (in;
                ArtifactStore.Upload upload = store.begin(size, sha256)) {
            byte[] piece = new byte[1 << 18];
            for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
                upload.write(ByteBuffer.wrap(piece, 0, length));
            }
            upload.finish();
        }
    }

    /** Returns whether the file exists. */
    private boolean copy(URI url, Path into, long maxBytes) throws IOException {
        try {
            if (!url.getScheme().equals("file")) {
                Download.fetch(url, into, proxies, maxBytes, size -> received -> {});
            } else if (Files.size(Path.of(url)) > maxBytes || !Files.isRegularFile(Path.of(url))) {
                throw new IOException("expected a file of at most " + maxBytes + " bytes");
            } else {
                Files.copy(Path.of(url), into);
            }
            return true;
        } catch (FileNotFoundException | NoSuchFileException absent) {
            return false;
        } catch (IOException e) {
            throw new IOException(
                    "cannot read " + shown(url) + ": "
                            + (e instanceof AccessDeniedException
                                    ? "permission denied for the coordinator's user"
                                    : e.getMessage()),
                    e);
        }
    }

    static String shown(URI url) {
        return url.getScheme().equals("file") ? url.getPath() : url.toString();
    }

    private <T> T inScratch(IOFunction<Path, T> work) throws IOException {
        Path directory = Files.createTempDirectory(Files.createDirectories(scratch), "");
        try {
            return work.apply(directory);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }
}
