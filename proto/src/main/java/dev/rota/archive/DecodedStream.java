package dev.rota.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.apache.commons.io.function.IOSupplier;
import org.tukaani.xz.MemoryLimitException;

/** Reports the failures of a decoder as {@link BadArchiveException}. */
final class DecodedStream extends InputStream {
    private final InputStream decoder;

    DecodedStream(InputStream decoder) {
        this.decoder = decoder;
    }

    /** Calls a decoder. Some of them throw unchecked exceptions for damaged input. */
    static <T> T decode(IOSupplier<T> call) throws BadArchiveException {
        try {
            return call.get();
        } catch (BadArchiveException | UncheckedIOException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            String cause = Objects.requireNonNullElse(e.getMessage(), "unexpected end");
            throw new BadArchiveException(
                    e instanceof MemoryLimitException || cause.contains("too much memory")
                            ? "decompressing it needs too much memory (" + cause + "); repack it with default settings"
                            : "it is damaged or truncated: " + cause,
                    e);
        }
    }

    @Override
    public int read() throws IOException {
        return decode(decoder::read);
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        return decode(() -> decoder.read(into, from, length));
    }

    @Override
    public void close() throws IOException {
        decoder.close();
    }
}
