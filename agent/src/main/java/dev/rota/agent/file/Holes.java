package dev.rota.agent.file;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.rota.file.Digests;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Keeps sparse files sparse. A backup marks them with an attribute that holds their size without holes. Other files get their zeros
 * written, because databases preallocate theirs.
 */
public final class Holes {
    private static final String ATTRIBUTE = "user.rota.sparse";
    private static final int BLOCK = 4096;
    private static final byte[] ZEROS = new byte[BLOCK];

    private Holes() {}

    /** Adds the mark to the attributes of a file that has holes. */
    public static ExtendedAttributes mark(ExtendedAttributes attributes, Path file, long size) {
        long data = PinnedFile.dataBytes(file, size);
        Map<String, String> values = new TreeMap<>(attributes.values());
        if (data < size) {
            values.put(ATTRIBUTE, Long.toString(data));
        }
        return new ExtendedAttributes(values);
    }

    /** Sets the mark on the sparse files of a tree, for a program that saves attributes but no holes. */
    public static void markAll(Path tree) throws IOException {
        FileTrees.visit(tree, (file, found) -> {
            if (found.isRegularFile() && PinnedFile.dataBytes(file, found.size()) < found.size()) {
                var unused =
                        mark(ExtendedAttributes.of(file), file, found.size()).applyTo(file);
            }
            return true;
        });
    }

    public static Map<String, String> unmarked(Map<String, String> attributes) {
        Map<String, String> values = new TreeMap<>(attributes);
        values.remove(ATTRIBUTE);
        return values;
    }

    /** The size without holes, if the attributes have the mark. */
    public static OptionalLong dataBytes(Map<String, String> attributes) {
        String bytes = attributes.get(ATTRIBUTE);
        return bytes != null && bytes.matches("\\d{1,18}")
                ? OptionalLong.of(Long.parseLong(bytes))
                : OptionalLong.empty();
    }

    /** Creates a file whose blocks of zeros are holes. */
    public static void write(InputStream content, Path file, DiskSpace space) throws IOException {
        byte[] block = new byte[BLOCK];
        InputStream in = new BufferedInputStream(content, Digests.BUFFER);
        try (FileChannel channel = FileChannel.open(file, CREATE_NEW, WRITE)) {
            OutputStream out = space.guard(Channels.newOutputStream(channel));
            long size = 0;
            for (int n = in.readNBytes(block, 0, BLOCK); n > 0; n = in.readNBytes(block, 0, BLOCK)) {
                if (!Arrays.equals(block, 0, n, ZEROS, 0, n)) {
                    channel.position(size);
                    out.write(block, 0, n);
                }
                size += n;
            }
            if (channel.size() < size) {
                channel.position(size - 1);
                out.write(0);
            }
        }
    }
}
