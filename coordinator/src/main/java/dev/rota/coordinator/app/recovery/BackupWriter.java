package dev.rota.coordinator.app.recovery;

import dev.rota.contract.text.Digest;
import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.codec.JournalState;
import dev.rota.coordinator.config.MemberDirectory;
import dev.rota.file.Digests;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.security.DigestOutputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Writes a backup in the {@link BackupLayout}. */
final class BackupWriter {
    private static final int PRIVATE = 0b110_000_000;
    private static final int PERMISSIONS = 0b111_111_111;

    private final ConfigOutline config;
    private final TarArchiveOutputStream tar;
    private final Set<Path> added = new HashSet<>();

    private BackupWriter(ConfigOutline config, TarArchiveOutputStream tar) {
        this.config = config;
        this.tar = tar;
    }

    /** Writes to an existing file. An artifact that is missing or damaged is left out; {@link Backup} reports it. */
    static void write(Path file, ConfigOutline config, BackupManifest manifest, JournalState state) throws IOException {
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), Digests.BUFFER)) {
            DigestOutputStream hashed = new DigestOutputStream(out, Digest.start());
            TarArchiveOutputStream tar = new TarArchiveOutputStream(hashed, "UTF-8");
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            tar.setAddPaxHeadersForNonAsciiNames(true);
            new BackupWriter(config, tar).addAll(manifest, state);
            tar.finish();
            out.write(BackupLayout.trailer(hashed.getMessageDigest().digest()));
        }
    }

    private void addAll(BackupManifest manifest, JournalState state) throws IOException {
        add(new TarArchiveEntry(BackupLayout.MANIFEST), PRIVATE, manifest.toBytes());
        add(new TarArchiveEntry(BackupLayout.STATE), PRIVATE, state.snapshot());
        addFile(BackupLayout.CONFIG, config.file());
        added.add(config.file());
        for (Path directory : List.of(
                DataLayout.authority(config.data()),
                DataLayout.tls(config.data()),
                config.data().resolve(MemberDirectory.FILE))) {
            if (!Files.notExists(directory)) {
                addTree(directory, false);
            }
        }
        for (ConfigOutline.Reference reference : config.references()) {
            if (Files.notExists(reference.path())) {
                throw new IOException(config.file() + " names " + reference.path() + ", which does not exist");
            }
            addTree(reference.path(), reference.relative());
        }
        for (String sha256 : Backup.expectedArtifacts(state.state(), manifest.artifacts())) {
            addArtifact(sha256);
        }
    }

    /** Follows links, because certificates are often links into a directory that is not backed up. */
    private void addTree(Path path, boolean relative) throws IOException {
        boolean skipped = path.endsWith(".git")
                || path.equals(DataLayout.journal(config.data()))
                || path.equals(DataLayout.artifacts(config.data()));
        if (skipped || !added.add(path)) {
            return;
        }
        String name = BackupLayout.name(config, path, relative);
        if (Files.isDirectory(path)) {
            add(entry(name.endsWith("/") ? name : name + "/", path), mode(path), new byte[0]);
            for (Path child : Directories.list(path)) {
                addTree(child, relative);
            }
        } else if (Files.isRegularFile(path) || !(Files.exists(path) || Files.notExists(path))) {
            // A file that cannot be examined fails here with the reason.
            addFile(name, path);
        }
    }

    private void addFile(String name, Path file) throws IOException {
        add(entry(name, file), mode(file), Files.readAllBytes(file));
    }

    private void addArtifact(String sha256) throws IOException {
        FileChannel opened;
        try {
            opened = FileChannel.open(BackupLayout.artifact(config.data(), sha256));
        } catch (NoSuchFileException e) {
            return;
        }
        try (FileChannel channel = opened) {
            InputStream in = Channels.newInputStream(channel);
            if (Digests.of(in).equals(sha256)) {
                TarArchiveEntry entry = new TarArchiveEntry(BackupLayout.artifact(sha256));
                entry.setMode(PRIVATE);
                entry.setSize(channel.size());
                tar.putArchiveEntry(entry);
                channel.position(0);
                in.transferTo(tar);
                tar.closeArchiveEntry();
            }
        }
    }

    private void add(TarArchiveEntry entry, int mode, byte[] content) throws IOException {
        entry.setMode(mode);
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
    }

    private static TarArchiveEntry entry(String name, Path file) throws IOException {
        PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setUserName(attributes.owner().getName());
        entry.setGroupName(attributes.group().getName());
        return entry;
    }

    private static int mode(Path file) throws IOException {
        return (Integer) Files.getAttribute(file, "unix:mode") & PERMISSIONS;
    }
}
