package dev.rota.cli.command.catalogue;

import dev.rota.cli.client.TransferListener;
import dev.rota.file.Digests;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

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
