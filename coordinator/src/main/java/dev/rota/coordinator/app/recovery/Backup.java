package dev.rota.coordinator.app.recovery;

import com.google.common.io.ByteStreams;
import dev.rota.contract.text.Digest;
import dev.rota.contract.yaml.YamlDocument;
import dev.rota.coordinator.codec.JournalState;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.config.MemberDirectory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.runtime.catalogue.ReferencedArtifacts;
import dev.rota.file.Digests;
import dev.rota.input.EncodedText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * A backup file that has been read completely and found intact.
 *
 * @param config the text of the configuration
 * @param files the SHA-256 of each file to restore, by entry name
 */
record Backup(Path file, BackupManifest manifest, JournalState state, String config, SortedMap<String, String> files) {
    private static final List<String> REQUIRED =
            List.of(BackupLayout.MANIFEST, BackupLayout.STATE, BackupLayout.CONFIG);

    /** Receives an entry and its content. */
    interface Visitor {
        void visit(TarArchiveEntry entry, InputStream content) throws IOException;
    }

    /** Verifies the checksum of the whole file, decodes the state and hashes every file in it. */
    static Backup verify(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException(file + " is not a file, or cannot be accessed");
        }
        try (InputStream in = Files.newInputStream(file)) {
            try {
                verifyChecksum(in, Files.size(file));
                return read(file);
            } catch (IOException | IllegalArgumentException e) {
                throw new IOException(file + " is not a usable backup: " + e.getMessage(), e);
            }
        }
    }

    private static void verifyChecksum(InputStream in, long size) throws IOException {
        String actual = Digests.of(ByteStreams.limit(in, Math.max(0, size - BackupLayout.TRAILER_BYTES)));
        byte[] trailer = in.readNBytes(BackupLayout.TRAILER_BYTES);
        if (!new String(trailer, StandardCharsets.ISO_8859_1).startsWith(BackupLayout.TRAILER_PREFIX)) {
            throw new IOException(
                    "the checksum at its end is missing; it is truncated, or not from 'rota-coordinator backup'");
        }
        if (!Arrays.equals(trailer, BackupLayout.trailer(HexFormat.of().parseHex(actual)))) {
            throw new IOException("it is damaged: its content does not match its checksum");
        }
    }

    private static Backup read(Path file) throws IOException {
        Map<String, byte[]> contents = new HashMap<>();
        SortedMap<String, String> files = new TreeMap<>();
        forEach(file, (entry, content) -> {
            String name = entry.getName();
            if (REQUIRED.contains(name)) {
                contents.put(name, content.readAllBytes());
                if (name.equals(BackupLayout.MANIFEST)) {
                    // It comes first, so a later format is named before its entries are refused.
                    BackupManifest.parse(part(contents, name));
                }
            } else if (!BackupLayout.isFile(name) || entry.isSymbolicLink() || entry.isLink()) {
                throw new IOException("it has the unexpected entry " + name);
            } else if (!entry.isDirectory()) {
                files.put(name, Digests.of(content));
            }
        });
        byte[] config = part(contents, BackupLayout.CONFIG);
        files.put(BackupLayout.CONFIG, Digest.sha256(config));
        return new Backup(
                file,
                BackupManifest.parse(part(contents, BackupLayout.MANIFEST)),
                JournalState.restore(part(contents, BackupLayout.STATE)),
                EncodedText.of(config).decodeLeniently(),
                files);
    }

    private static byte[] part(Map<String, byte[]> contents, String name) throws IOException {
        byte[] content = contents.get(name);
        if (content == null) {
            throw new IOException("it lacks the entry " + name);
        }
        return content;
    }

    static void forEach(Path file, Visitor visitor) throws IOException {
        try (TarArchiveInputStream tar = new TarArchiveInputStream(
                new BufferedInputStream(Files.newInputStream(file), Digests.BUFFER), "UTF-8")) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                visitor.visit(entry, tar);
            }
        }
    }

    /** The digests of the notes that a state refers to and, if {@code all}, of its release and module files. */
    static SortedSet<String> expectedArtifacts(CoordinatorState state, boolean all) {
        SortedSet<String> digests = new TreeSet<>();
        state.notes().values().forEach(notes -> notes.forEach(note -> digests.add(note.sha256())));
        if (all) {
            digests.addAll(ReferencedArtifacts.by(state).keySet());
        }
        return digests;
    }

    /** The digests of the artifacts that should be in this backup and are not. */
    List<String> missingArtifacts() {
        return expectedArtifacts(state.state(), manifest.artifacts()).stream()
                .filter(sha256 -> !Objects.equals(files.get(BackupLayout.artifact(sha256)), sha256))
                .toList();
    }

    /** The coordinators whose addresses the backed-up one had learned. */
    List<CoordinatorConfig.Member> learnedMembers() throws IOException {
        List<CoordinatorConfig.Member> members = new ArrayList<>();
        forEach(file, (entry, content) -> {
            if (entry.getName().equals(BackupLayout.MEMBERS)) {
                members.addAll(MemberDirectory.read(YamlDocument.parse(
                        new String(content.readAllBytes(), StandardCharsets.UTF_8), file + ":" + entry.getName())));
            }
        });
        return members;
    }

    /** This backup, after its file was renamed. */
    Backup at(Path moved) {
        return new Backup(moved, manifest, state, config, files);
    }

    boolean hasAuthority() {
        return files.containsKey(BackupLayout.AUTHORITY);
    }
}
