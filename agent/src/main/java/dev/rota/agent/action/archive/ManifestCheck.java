package dev.rota.agent.action.archive;

import dev.rota.archive.ArchiveEntry;
import dev.rota.archive.BadArchiveException;
import dev.rota.archive.EntrySink;
import dev.rota.archive.RawPath;
import dev.rota.contract.text.Digest;
import dev.rota.file.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Compares the entries of a backup with the manifest inside it. */
final class ManifestCheck implements EntrySink {
    private final Manifest found = new Manifest(OutputStream.nullOutputStream());
    private final MessageDigest digest = Digest.start();
    private final byte[] buffer = new byte[Digests.BUFFER];
    private String listed = "";
    private final List<Bulk> bulks = new ArrayList<>();
    private long bulkFiles;

    @Override
    public void accept(ArchiveEntry entry, InputStream content) throws IOException {
        switch (entry.kind()) {
            case DIRECTORY -> found.directory(entry.name());
            case SYMBOLIC_LINK -> found.symbolicLink(entry.name(), entry.target());
            case HARD_LINK -> found.hardLink(entry.name(), entry.target());
            case FILE -> file(entry.name(), content);
        }
    }

    private void file(RawPath name, InputStream content) throws IOException {
        Optional<Bulk> list = Bulk.listedBy(name);
        list.ifPresent(bulks::add);
        long size = 0;
        for (int n = content.read(buffer); n >= 0; n = content.read(buffer)) {
            Digests.update(digest, buffer, 0, n);
            size += n;
            if (list.isPresent()) {
                bulkFiles += IntStream.range(0, n).filter(i -> buffer[i] == 0).count();
            }
        }
        if (name.bytes().equals(Manifest.NAME)) {
            listed = Digest.hex(digest);
        } else {
            found.file(name, size, Digest.hex(digest));
        }
    }

    /** Returns the number of files, without those of stored trees, if everything matched. */
    long finish() throws BadArchiveException {
        if (!listed.equals(found.digest())) {
            throw new BadArchiveException("its content differs from its manifest");
        }
        return found.files() + bulkFiles;
    }

    List<Bulk> bulks() {
        return bulks;
    }
}
