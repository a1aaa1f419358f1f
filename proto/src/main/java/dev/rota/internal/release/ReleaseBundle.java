package dev.rota.internal.release;

import dev.rota.contract.artifact.Architecture;
import dev.rota.contract.artifact.ArtifactFormat;
import dev.rota.contract.artifact.BundleManifest;
import dev.rota.contract.recipe.Compose;
import dev.rota.input.UserPaths;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Packs several files, or the names of repository packages, into one artifact. The same input gives the same bytes, in any order. */
public final class ReleaseBundle {
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    private final BundleManifest manifest;
    private final SortedMap<String, Path> entries;

    private ReleaseBundle(BundleManifest manifest, SortedMap<String, Path> entries) {
        this.manifest = manifest;
        this.entries = entries;
    }

    /** The value of one {@code --file}. */
    public record Input(Path path, Optional<Architecture> architecture) {
        /** Reads {@code [ARCH=]FILE}; an existing file with such a name takes precedence. */
        public static Input parse(String text) {
            int equals = text.indexOf('=');
            Optional<Architecture> architecture = equals < 0 || Files.exists(Path.of(text))
                    ? Optional.empty()
                    : Architecture.named(text.substring(0, equals));
            return new Input(UserPaths.of(architecture.isPresent() ? text.substring(equals + 1) : text), architecture);
        }
    }

    public static ReleaseBundle ofPackages(List<String> specs) {
        Map<String, String> versions = new TreeMap<>();
        for (String spec : specs) {
            String[] parts = spec.split("=", 2);
            if (parts.length != 2) {
                throw new IllegalArgumentException("--package takes NAME=VERSION, found '" + spec + "'");
            }
            if (versions.put(parts[0], parts[1]) != null) {
                throw new IllegalArgumentException("--package names " + parts[0] + " twice");
            }
        }
        try {
            return new ReleaseBundle(new BundleManifest(versions, List.of(), Map.of()), new TreeMap<>());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--package: " + e.getMessage(), e);
        }
    }

    /** Package files of any format, by their names in the bundle. */
    public static ReleaseBundle ofPackageFiles(SortedMap<String, Path> entries) {
        return new ReleaseBundle(new BundleManifest(Map.of(), List.copyOf(entries.keySet()), Map.of()), entries);
    }

    public static ReleaseBundle ofFiles(List<Input> inputs) throws IOException {
        Path first = inputs.get(0).path();
        ArtifactFormat format = ArtifactFormat.of(head(first));
        SortedMap<String, Path> entries = new TreeMap<>();
        Map<Architecture, String> files = new TreeMap<>();
        for (Input input : inputs) {
            ArtifactFormat own = ArtifactFormat.of(head(input.path()));
            if (own != format) {
                throw new IllegalArgumentException(
                        "a release has one format, but " + first + " is " + format.description() + " and "
                                + input.path() + " is " + (own == ArtifactFormat.OTHER ? "not" : own.description()));
            }
            String name = plain(String.valueOf(input.path().getFileName()));
            if (!format.isPackage()) {
                Architecture architecture = architecture(input);
                name = architecture.label() + "-" + name;
                if (files.put(architecture, name) != null) {
                    throw new IllegalArgumentException(input.path() + " is the second file for " + architecture.label()
                            + "; a release has one per architecture");
                }
            } else if (input.architecture().isPresent()) {
                throw new IllegalArgumentException(
                        input.path() + " is a package and states its own architecture; omit ARCH=");
            }
            if (entries.put(name, input.path()) != null) {
                throw new IllegalArgumentException("two files are called " + name);
            }
        }
        return new ReleaseBundle(
                new BundleManifest(Map.of(), format.isPackage() ? List.copyOf(entries.keySet()) : List.of(), files),
                entries);
    }

    private static Architecture architecture(Input input) throws IOException {
        Optional<Architecture> built = Architecture.ofBinary(head(input.path()));
        if (built.isPresent() && input.architecture().isPresent() && !built.equals(input.architecture())) {
            throw new IllegalArgumentException(
                    input.path() + " is built for " + built.get().label() + ", not "
                            + input.architecture().get().label());
        }
        return built.or(input::architecture)
                .or(() -> Architecture.inFileName(String.valueOf(input.path().getFileName())))
                .orElseThrow(() -> new IllegalArgumentException(
                        "cannot determine the architecture of " + input.path() + "; write --file ARCH=FILE with one of "
                                + Arrays.stream(Architecture.values())
                                        .map(Architecture::label)
                                        .collect(Collectors.joining(", "))));
    }

    /** The artifact's file name. */
    public static String fileName(String release) {
        return plain(release) + BundleManifest.SUFFIX;
    }

    /** A file name that agents accept; apt, for one, writes an epoch as {@code 1%3a}. */
    public static String plain(String name) {
        return name.replaceAll("^\\W|[^\\w.+~-]", "_");
    }

    public void write(Path to) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(to)))) {
            byte[] text = manifest.text().getBytes(StandardCharsets.UTF_8);
            zip.putNextEntry(entry(BundleManifest.ENTRY, new ByteArrayInputStream(text)));
            zip.write(text);
            for (Map.Entry<String, Path> file : entries.entrySet()) {
                zip.putNextEntry(entry(file.getKey(), Files.newInputStream(file.getValue())));
                Files.copy(file.getValue(), zip);
            }
        }
    }

    /** Entries are not compressed, so that the bytes do not depend on the zlib version. */
    private static ZipEntry entry(String name, InputStream content) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(content, new CRC32())) {
            ZipEntry entry = new ZipEntry(name);
            entry.setMethod(ZipEntry.STORED);
            entry.setTimeLocal(ENTRY_TIME);
            entry.setSize(in.transferTo(OutputStream.nullOutputStream()));
            entry.setCrc(in.getChecksum().getValue());
            return entry;
        }
    }

    /** Enough of a file to recognise its format and architecture. */
    public static byte[] head(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(ArtifactFormat.HEAD_BYTES);
        }
    }

    /** Writes the artifact of an image: a tar, because nodes can read that without further programs. The same reference gives the same bytes. */
    public static void writeImage(String pinned, Path to) throws IOException {
        byte[] text = (pinned + "\n").getBytes(StandardCharsets.UTF_8);
        TarArchiveEntry entry = new TarArchiveEntry(Compose.IMAGE_ENTRY);
        entry.setModTime(0);
        entry.setUserName("");
        entry.setSize(text.length);
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(Files.newOutputStream(to))) {
            tar.putArchiveEntry(entry);
            tar.write(text);
            tar.closeArchiveEntry();
        }
    }
}
