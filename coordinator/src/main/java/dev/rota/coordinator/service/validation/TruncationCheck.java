package dev.rota.coordinator.service.validation;

import dev.rota.contract.artifact.ArtifactFormat;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds packages, binaries and installers that are shorter than their own headers say. Nodes check a package's content. */
final class TruncationCheck {
    private static final int AR_MAGIC = 8;
    private static final int AR_HEADER = 60;
    private static final Pattern AR_MEMBER = Pattern.compile("(?s).{48}(\\d{1,10}) *`\n");
    private static final int RPM_LEAD = 96;
    private static final int RPM_INDEX_ENTRY = 16;
    private static final int RPMSIGTAG_SIZE = 1000;
    private static final int HEAD = 256 << 10;
    private static final Pattern MAKESELF =
            Pattern.compile("(?ms)^filesizes=\"(\\d{1,18})\"$(?:.*?^skip=\"(\\d{1,6})\"$)?");

    private TruncationCheck() {}

    /** Reads a file that is not an archive, and says whether all of it is there. */
    static boolean isComplete(ArtifactFormat format, InputStream in) throws IOException {
        try {
            if (format == ArtifactFormat.DEB) {
                return hasDebData(in);
            }
            byte[] head = in.readNBytes(HEAD);
            long size = head.length + in.transferTo(OutputStream.nullOutputStream());
            if (format == ArtifactFormat.RPM) {
                return size >= rpmSize(ByteBuffer.wrap(head));
            }
            return size >= (head[0] == '#' ? makeselfSize(head) : elfSize(ByteBuffer.wrap(head)));
        } catch (EOFException | IndexOutOfBoundsException truncated) {
            return false;
        }
    }

    /** A .deb file is an ar archive that ends with {@code data.tar}; members begin at even offsets. */
    private static boolean hasDebData(InputStream in) throws IOException {
        in.skipNBytes(AR_MAGIC);
        while (true) {
            Matcher member = AR_MEMBER.matcher(new String(in.readNBytes(AR_HEADER), StandardCharsets.ISO_8859_1));
            if (!member.matches()) {
                return false;
            }
            long size = Long.parseLong(member.group(1));
            in.skipNBytes(size);
            if (member.group().startsWith("data.tar")) {
                return true;
            }
            in.skipNBytes(size % 2);
        }
    }

    /** The signature header, padded to 8 bytes, gives the size of what follows it. */
    private static long rpmSize(ByteBuffer head) {
        int index = RPM_LEAD + RPM_INDEX_ENTRY;
        int data = index + head.getInt(RPM_LEAD + 8) * RPM_INDEX_ENTRY;
        long end = (data + Integer.toUnsignedLong(head.getInt(RPM_LEAD + 12)) + 7) / 8 * 8;
        for (int at = index; at < data; at += RPM_INDEX_ENTRY) {
            int value = data + head.getInt(at + 8);
            if (head.getInt(at) == RPMSIGTAG_SIZE && value < HEAD - Integer.BYTES) {
                return end + Integer.toUnsignedLong(head.getInt(value));
            }
        }
        return end;
    }

    /** The end of the section header table: e_shoff + e_shentsize * e_shnum. */
    private static long elfSize(ByteBuffer head) {
        head.order(head.get(5) == 1 ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
        boolean is64Bit = head.get(4) == 2;
        return is64Bit
                ? head.getLong(40) + (long) head.getChar(58) * head.getChar(60)
                : Integer.toUnsignedLong(head.getInt(32)) + (long) head.getChar(46) * head.getChar(48);
    }

    /** A makeself installer states the bytes of its payload and the lines of its script. Other scripts state nothing. */
    private static long makeselfSize(byte[] head) {
        String text = new String(head, StandardCharsets.ISO_8859_1);
        Matcher sizes = MAKESELF.matcher(text);
        if (!sizes.find()) {
            return 0;
        }
        int lines = sizes.group(2) == null ? 0 : Integer.parseInt(sizes.group(2));
        return Long.parseLong(sizes.group(1))
                + text.lines()
                        .limit(lines)
                        .mapToLong(line -> line.length() + 1L)
                        .sum();
    }
}
