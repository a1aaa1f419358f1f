package dev.rota.agent.action.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.agent.file.ExtendedAttributes;
import dev.rota.agent.file.FileShrunkException;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.file.Holes;
import dev.rota.archive.RawPath;
import dev.rota.contract.text.Digest;
import dev.rota.file.Digests;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Writes a tar with its manifest as the last entry. Files that a running server deletes meanwhile are left out. */
final class ArchiveWriter implements Closeable {

    /** Bounds the memory for files whose other names are outside the backup. Further hard links become copies. */
    private static final int MAX_OPEN_LINKS = 250_000;

    private final AttributeTarStream tar;
    private final FileTrees.Progress progress;
    private final Path listFile;
    private final OutputStream list;
    private final Manifest manifest;
    private final Map<Inode, FirstName> linked = new HashMap<>();
    private final MessageDigest digest = Digest.start();
    private final byte[] buffer = new byte[Digests.BUFFER];

    /** The size and modification time distinguish a file from a later one that reuses its inode number. */
    private record Inode(Object key, long size, FileTime modified) {}

    private record FirstName(RawPath name, int linksLeft) {}

    /** Writes to a stream, and collects the manifest in a scratch file because it can be long. */
    ArchiveWriter(OutputStream out, Path listFile, FileTrees.Progress progress) throws IOException {
        this.progress = progress;
        this.listFile = listFile;
        this.list = new BufferedOutputStream(Files.newOutputStream(listFile, StandardOpenOption.CREATE_NEW));
        this.manifest = new Manifest(list);
        this.tar = new AttributeTarStream(new BufferedOutputStream(out, Digests.BUFFER));
    }

    /** Adds one entry that was found with these attributes. Sockets, pipes and devices hold no data and are left out. */
    void addFound(Path file, RawPath name, BasicFileAttributes found) throws IOException {
        try {
            Map<String, Object> unix = Files.readAttributes(file, "unix:mode,uid,gid,nlink", NOFOLLOW_LINKS);
            ExtendedAttributes attributes = ExtendedAttributes.of(file);
            if (found.isDirectory()) {
                putEmpty(entry(name.bytes() + "/", TarConstants.LF_DIR, found, unix), new RawPath(""), attributes);
                manifest.directory(name);
            } else if (found.isSymbolicLink()) {
                RawPath target = RawPath.of(Files.readSymbolicLink(file));
                putEmpty(entry(name.bytes(), TarConstants.LF_SYMLINK, found, unix), target, attributes);
                manifest.symbolicLink(name, target);
            } else if (found.isRegularFile()) {
                addFile(file, name, found, unix, attributes);
            }
        } catch (NoSuchFileException deleted) {
            // The file is gone, and no part of its entry has been written.
        }
    }

    private void addFile(
            Path file, RawPath name, BasicFileAttributes found, Map<String, Object> unix, ExtendedAttributes attributes)
            throws IOException {
        Inode inode = new Inode(found.fileKey(), found.size(), found.lastModifiedTime());
        int links = number(unix, "nlink");
        FirstName first = links > 1 ? linked.remove(inode) : null;
        if (first == null) {
            try (InputStream in = Files.newInputStream(file, NOFOLLOW_LINKS)) {
                TarArchiveEntry entry = entry(name.bytes(), TarConstants.LF_NORMAL, found, unix);
                entry.setSize(found.size());
                if (!add(entry, in, Holes.mark(attributes, file, found.size()))) {
                    throw new FileShrunkException(file);
                }
            }
            first = new FirstName(name, links);
        } else {
            putEmpty(entry(name.bytes(), TarConstants.LF_LINK, found, unix), first.name(), attributes);
            manifest.hardLink(name, first.name());
        }
        if (first.linksLeft() > 1 && linked.size() < MAX_OPEN_LINKS) {
            linked.put(inode, new FirstName(first.name(), first.linksLeft() - 1));
        }
    }

    /** Adds the entry that stands for a stored tree. Its content is the tree's name in the backup. */
    void addReference(Bulk bulk, RawPath name) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(bulk.listName().bytes());
        entry.setSize(name.bytes().length());
        entry.setMode(0600);
        var unused = add(entry, new ByteArrayInputStream(name.bytes().getBytes(ISO_8859_1)), ExtendedAttributes.NONE);
    }

    /** Omits data that is appended during the read, as to a log file. Returns false if the file has shrunk. */
    private boolean add(TarArchiveEntry entry, InputStream in, ExtendedAttributes attributes) throws IOException {
        tar.putArchiveEntry(entry, attributes);
        boolean whole = true;
        for (long left = entry.getSize(); left > 0; ) {
            int wanted = (int) Math.min(buffer.length, left);
            int n = whole ? in.read(buffer, 0, wanted) : -1;
            if (n < 0) {
                // The stream cannot be closed with an incomplete entry.
                whole = false;
                n = wanted;
            }
            progress.before(n);
            Digests.update(digest, buffer, 0, n);
            tar.write(buffer, 0, n);
            left -= n;
        }
        tar.closeArchiveEntry();
        manifest.file(new RawPath(entry.getName()), entry.getSize(), Digest.hex(digest));
        return whole;
    }

    private void putEmpty(TarArchiveEntry entry, RawPath target, ExtendedAttributes attributes) throws IOException {
        entry.setLinkName(target.bytes());
        tar.putArchiveEntry(entry, attributes);
        tar.closeArchiveEntry();
    }

    private static TarArchiveEntry entry(String name, byte type, BasicFileAttributes found, Map<String, Object> unix) {
        TarArchiveEntry entry = new TarArchiveEntry(name, type);
        entry.setModTime(found.lastModifiedTime());
        entry.setMode(number(unix, "mode") & 07777);
        entry.setUserId(Integer.toUnsignedLong(number(unix, "uid")));
        entry.setGroupId(Integer.toUnsignedLong(number(unix, "gid")));
        return entry;
    }

    private static int number(Map<String, Object> attributes, String name) {
        return (int) Objects.requireNonNull(attributes.get(name));
    }

    void addManifest(boolean attributesRecorded) throws IOException {
        list.flush();
        TarArchiveEntry entry = new TarArchiveEntry(Manifest.NAME);
        entry.setSize(Files.size(listFile));
        entry.setMode(0600);
        tar.putArchiveEntry(entry, attributesRecorded ? Manifest.ATTRIBUTES : ExtendedAttributes.NONE);
        Files.copy(listFile, tar);
        tar.closeArchiveEntry();
    }

    @Override
    public void close() throws IOException {
        try (list;
                tar) {
            Files.deleteIfExists(listFile);
        }
    }
}
