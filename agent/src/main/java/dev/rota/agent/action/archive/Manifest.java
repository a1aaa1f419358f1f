package dev.rota.agent.action.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rota.agent.file.ExtendedAttributes;
import dev.rota.archive.RawPath;
import dev.rota.contract.text.Digest;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.Map;

/** Writes the list of a backup's entries, one {@code sha256 size name} line each, and hashes it. */
final class Manifest {
    /** The manifest's entry name in the archive. */
    static final String NAME = ".rota-manifest";

    /** Those of the manifest's entry. They tell a backup of files without attributes from one that did not record any. */
    static final ExtendedAttributes ATTRIBUTES = new ExtendedAttributes(Map.of("user.rota.attributes", "recorded"));

    private final OutputStream out;
    private final MessageDigest digest = Digest.start();
    private long files;

    Manifest(OutputStream out) {
        this.out = out;
    }

    /** Whether a manifest with these attributes belongs to a backup that has recorded those of its files. */
    static boolean tellsOfAttributes(Map<String, String> attributes) {
        return attributes.entrySet().containsAll(ATTRIBUTES.values().entrySet());
    }

    void directory(RawPath name) throws IOException {
        line("directory 0 " + name.bytes());
    }

    void symbolicLink(RawPath name, RawPath target) throws IOException {
        line("link 0 " + name.bytes() + " -> " + target.bytes());
    }

    void hardLink(RawPath name, RawPath target) throws IOException {
        files++;
        line("hardlink 0 " + name.bytes() + " -> " + target.bytes());
    }

    void file(RawPath name, long size, String sha256) throws IOException {
        // The list of a bulk is no file of the product.
        if (Bulk.listedBy(name).isPresent()) {
            line("bulk " + sha256 + " " + size + " " + name.bytes());
            return;
        }
        files++;
        line(sha256 + " " + size + " " + name.bytes());
    }

    private void line(String text) throws IOException {
        byte[] line = (text.replace("\\", "\\\\").replace("\n", "\\n") + "\n").getBytes(ISO_8859_1);
        digest.update(line);
        out.write(line);
    }

    long files() {
        return files;
    }

    /** SHA-256 of all lines; call it once, after the last. */
    String digest() {
        return Digest.hex(digest);
    }
}
