package dev.rota.agent.action.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rota.agent.file.ExtendedAttributes;
import dev.rota.archive.PaxAttributes;
import java.io.IOException;
import java.io.OutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Adds extended attributes to the library's pax headers. The library would encode their bytes as UTF-8, and GNU tar reads only one pax
 * header for an entry.
 */
final class AttributeTarStream extends TarArchiveOutputStream {
    private byte[] records = new byte[0];

    AttributeTarStream(OutputStream out) {
        // Latin-1 and GNU long names carry any bytes; the library writes pax names as UTF-8.
        super(out, ISO_8859_1.name());
        setLongFileMode(LONGFILE_GNU);
        setBigNumberMode(BIGNUMBER_POSIX);
    }

    void putArchiveEntry(TarArchiveEntry entry, ExtendedAttributes attributes) throws IOException {
        records = PaxAttributes.records(attributes.values());
        if (records.length > 0) {
            // Makes the library write a pax header. Readers ignore this key.
            entry.addPaxHeader("comment", "rota");
        }
        putArchiveEntry(entry);
    }

    /** The library also calls this for the pax header that it writes before an entry. */
    @Override
    public void putArchiveEntry(TarArchiveEntry entry) throws IOException {
        if (entry.isPaxHeader()) {
            entry.setSize(entry.getSize() + records.length);
            super.putArchiveEntry(entry);
            write(records);
        } else {
            super.putArchiveEntry(entry);
        }
    }
}
