package dev.rota.cli.command.catalogue;

import dev.rota.archive.ZstdLibrary;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.contract.artifact.ArtifactFormat;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorInputStream;
import org.apache.commons.compress.compressors.zstandard.ZstdCompressorInputStream;

/**
 * What the header of a .deb or .rpm file says.
 *
 * @param version without epoch and revision, and with a pre-release written as {@code 1.1.0-rc1}
 * @param platform the format and the package manager's name for the architecture, such as {@code deb amd64}
 */
record PackageFile(Path path, String name, String version, String platform) {
    private static final int MAX_HEADER = 16 << 20;
    private static final int RPM_LEAD = 96;
    private static final int RPM_ENTRY = 16;
    private static final int RPM_NAME = 1000;
    private static final int RPM_VERSION = 1001;
    private static final int RPM_ARCH = 1022;

    /** Reads a header; fails with a usage error if the file is not a package. */
    static PackageFile read(Path path) throws IOException {
        try (BufferedInputStream in = new BufferedInputStream(Files.newInputStream(path))) {
            in.mark(ArtifactFormat.HEAD_BYTES);
            ArtifactFormat format = ArtifactFormat.of(in.readNBytes(ArtifactFormat.HEAD_BYTES));
            in.reset();
            if (!format.isPackage()) {
                throw CommandFailure.of(ExitCode.USAGE, path + " is not a .deb or .rpm package");
            }
            try {
                return format == ArtifactFormat.DEB ? deb(path, in) : rpm(path, new DataInputStream(in));
            } catch (IOException | IndexOutOfBoundsException e) {
                throw CommandFailure.of(
                        ExitCode.USAGE,
                        "cannot read the package " + path + ": "
                                + Objects.requireNonNullElse(e.getMessage(), "it is truncated"));
            }
        }
    }

    private static PackageFile deb(Path path, InputStream in) throws IOException {
        String control = control(new ArArchiveInputStream(in));
        String version = field(control, "Version").replaceAll("^\\d+:|-[^-]*$", "");
        return new PackageFile(
                path, field(control, "Package"), version.replace('~', '-'), "deb " + field(control, "Architecture"));
    }

    private static String control(ArArchiveInputStream deb) throws IOException {
        for (ArArchiveEntry member = deb.getNextEntry(); member != null; member = deb.getNextEntry()) {
            if (member.getName().startsWith("control.tar")) {
                try (TarArchiveInputStream tar = new TarArchiveInputStream(decompress(member.getName(), deb))) {
                    for (TarArchiveEntry file = tar.getNextEntry(); file != null; file = tar.getNextEntry()) {
                        if (file.getName().matches("(\\./)?control")) {
                            return new String(tar.readNBytes(MAX_HEADER), StandardCharsets.UTF_8);
                        }
                    }
                }
                break;
            }
        }
        throw new IOException("it has no control file");
    }

    private static InputStream decompress(String name, InputStream in) throws IOException {
        if (name.endsWith(".zst")) {
            ZstdLibrary.load();
            return new ZstdCompressorInputStream(in);
        }
        if (name.endsWith(".xz")) {
            return new XZCompressorInputStream(in);
        }
        return name.endsWith(".gz") ? new GZIPInputStream(in) : in;
    }

    private static String field(String control, String name) throws IOException {
        Matcher line = Pattern.compile("(?im)^" + name + ":[ \\t]*(\\S+)").matcher(control);
        if (!line.find()) {
            throw new IOException("its control file has no field " + name);
        }
        return line.group(1);
    }

    private static PackageFile rpm(Path path, DataInputStream in) throws IOException {
        in.skipNBytes(RPM_LEAD);
        // The signature header is padded to 8 bytes.
        in.skipNBytes(Math.floorMod(-RpmHeader.read(in).data.length, 8));
        RpmHeader header = RpmHeader.read(in);
        return new PackageFile(
                path,
                header.text(RPM_NAME),
                header.text(RPM_VERSION).replace('~', '-'),
                "rpm " + header.text(RPM_ARCH));
    }

    /** An index of tag, type, offset and count, and the data that the offsets point into. */
    private static final class RpmHeader {
        private final byte[] index;
        private final byte[] data;

        private RpmHeader(byte[] index, byte[] data) {
            this.index = index;
            this.data = data;
        }

        static RpmHeader read(DataInputStream in) throws IOException {
            in.skipNBytes(8);
            long indexBytes = Integer.toUnsignedLong(in.readInt()) * RPM_ENTRY;
            long dataBytes = Integer.toUnsignedLong(in.readInt());
            if (indexBytes + dataBytes > MAX_HEADER) {
                throw new IOException("its header is damaged");
            }
            RpmHeader header = new RpmHeader(new byte[(int) indexBytes], new byte[(int) dataBytes]);
            in.readFully(header.index);
            in.readFully(header.data);
            return header;
        }

        String text(int tag) throws IOException {
            ByteBuffer entries = ByteBuffer.wrap(index);
            for (int at = 0; at < index.length; at += RPM_ENTRY) {
                if (entries.getInt(at) == tag) {
                    int start = entries.getInt(at + 8);
                    int end = start;
                    while (data[end] != 0) {
                        end++;
                    }
                    return new String(data, start, end - start, StandardCharsets.UTF_8);
                }
            }
            throw new IOException("its header has no tag " + tag);
        }
    }
}
