package dev.rota.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rota.archive.ArchiveEntry.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/** Adds to the library's tar reader what it lacks: names as bytes, header checksums and a limit on header size. */
final class TarReader extends TarArchiveInputStream {
    /** The library reads long names and extended headers into memory, recursively. */
    private static final int MAX_HEADER_BYTES = 1 << 20;

    private static final int MAX_HEADERS = 32;

    /** The library decodes pax values as UTF-8, but tar programs put any bytes there. */
    private final ByteArrayOutputStream pax = new ByteArrayOutputStream();

    private boolean inHeader;
    private long headerBytes;
    private int headers;
    private long number;

    TarReader(InputStream in) {
        super(in, ISO_8859_1.name());
    }

    void readEntries(EntryRules rules) throws IOException {
        byte[] unread = new byte[ArchiveReader.BUFFER];
        for (ArchiveEntry entry = next(); entry != null; entry = next()) {
            rules.accept(entry, this);
            while (read(unread) > 0) {
                // Only reading finds an entry that is cut short.
            }
        }
    }

    private @Nullable ArchiveEntry next() throws IOException {
        number++;
        pax.reset();
        headers = 0;
        headerBytes = 0;
        inHeader = true;
        try {
            TarArchiveEntry entry = getNextEntry();
            return entry == null ? null : convert(entry);
        } catch (BadArchiveException | UncheckedIOException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new BadArchiveException(headerProblem(), e);
        } finally {
            inHeader = false;
        }
    }

    private String headerProblem() {
        return number == 1
                ? "it is not a tar, tar.gz, tar.bz2, tar.xz, tar.zst or zip; repack it as one of these"
                : "entry " + number + " is damaged";
    }

    @Override
    public @Nullable TarArchiveEntry getNextEntry() throws IOException {
        if (++headers > MAX_HEADERS) {
            throw new BadArchiveException(headerProblem());
        }
        TarArchiveEntry entry = super.getNextEntry();
        if (entry == null ? headers > 1 : !entry.isCheckSumOK()) {
            throw new BadArchiveException(headerProblem());
        }
        return entry;
    }

    /** The library takes a partial header for the end of the archive. */
    @Override
    protected byte @Nullable [] readRecord() throws IOException {
        long before = getBytesRead();
        byte[] record = super.readRecord();
        headerBytes += getRecordSize();
        if (headerBytes > MAX_HEADER_BYTES || (record == null && !isAtEOF() && getBytesRead() > before)) {
            throw new BadArchiveException(headerProblem());
        }
        return record;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        int read;
        try {
            read = super.read(into, from, length);
        } catch (BadArchiveException e) {
            throw e;
        } catch (IOException e) {
            throw new BadArchiveException("it ends in the middle of entry " + name(getCurrentEntry(), paxValues()), e);
        }
        if (inHeader && read > 0) {
            headerBytes += read;
            if (headerBytes > MAX_HEADER_BYTES) {
                throw new BadArchiveException(headerProblem());
            }
            if (getCurrentEntry().isPaxHeader()) {
                pax.write(into, from, read);
            }
        }
        return read;
    }

    private ArchiveEntry convert(TarArchiveEntry entry) throws BadArchiveException {
        Map<String, String> values = paxValues();
        RawPath name = name(entry, values);
        return new ArchiveEntry(
                kind(entry, name),
                name,
                new RawPath(values.getOrDefault("linkpath", entry.getLinkName())),
                entry.getMode() & 07777,
                entry.getLastModifiedTime(),
                Optional.of(new ArchiveEntry.Owner((int) entry.getLongUserId(), (int) entry.getLongGroupId())),
                values.containsKey("path") || values.containsKey("linkpath"),
                PaxAttributes.in(values));
    }

    private static RawPath name(TarArchiveEntry entry, Map<String, String> values) {
        return new RawPath(values.getOrDefault("GNU.sparse.name", values.getOrDefault("path", entry.getName())));
    }

    private static Kind kind(TarArchiveEntry entry, RawPath name) throws BadArchiveException {
        if (entry.isCharacterDevice() || entry.isBlockDevice() || entry.isFIFO()) {
            throw new BadArchiveException("entry " + name + " is neither file, directory nor link");
        }
        if (entry.isDirectory()) {
            return Kind.DIRECTORY;
        }
        if (entry.isSymbolicLink()) {
            return Kind.SYMBOLIC_LINK;
        }
        return entry.isLink() ? Kind.HARD_LINK : Kind.FILE;
    }

    /** Each record is {@code LENGTH KEY=VALUE} and a newline; the length counts all of that. */
    private Map<String, String> paxValues() {
        Map<String, String> values = new HashMap<>();
        String text = pax.toString(ISO_8859_1);
        int at = 0;
        for (int space = text.indexOf(' '); space > 0; space = text.indexOf(' ', at)) {
            String length = text.substring(at, space).strip();
            at = space - length.length() + Integer.parseInt(length);
            int equals = text.indexOf('=', space);
            values.put(text.substring(space + 1, equals), text.substring(equals + 1, at - 1));
        }
        return values;
    }
}
