package dev.rota.cli.command.catalogue;

import java.util.concurrent.atomic.AtomicLong;
import dev.rota.file.Digests;
import dev.rota.cli.client.TransferListener;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The size and SHA-256 of a file, computed in one pass.
 *
 * @param size bytes
 * @param sha256 digest in hexadecimal
 */
public record FileDigest(long size, String sha256) {

    public static FileDigest read(Path file, TransferListener listener) throws IOException {
        AtomicLong size = new AtomicLong();
        String sha256 = Digests.of(file, piece -> listener.sent(size.addAndGet(piece)));
        return new FileDigest(size.get(), sha256);
    }

}
