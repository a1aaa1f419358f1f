package dev.rota.agent.action.configuration;

import dev.rota.agent.file.ExtendedAttributes;
import dev.rota.contract.version.Version;
import dev.rota.file.DurableFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * All configuration files at one time.
 *
 * @param rollout the one that gave them to the product; empty if none did
 * @param unproven the files that were newer than the product's process, which may therefore never have read them
 */
record Snapshot(
        String release, String rollout, Instant taken, Set<String> unproven, SortedMap<String, FileCopy> files) {
    static final String ADDED = "added";

    private static final int FORMAT = 1;

    boolean isOf(String other) {
        return Version.tryParse(release).equals(Version.tryParse(other));
    }

    /** How each of the current files differs. A file that is merely no longer included has not changed. */
    SortedMap<String, String> changes(Map<String, FileCopy> current, Predicate<String> maintained) {
        SortedMap<String, String> changes = new TreeMap<>();
        files.forEach((path, old) -> {
            if (old.exists() && !Files.exists(Path.of(path))) {
                changes.put(path, "removed");
            }
        });
        current.forEach((path, now) -> {
            FileCopy old = files.get(path);
            if (old == null || (!old.exists() && now.exists())) {
                changes.put(path, now.exists() ? ADDED : "missing");
            } else if (!old.edited(maintained).equals(now.edited(maintained))) {
                changes.putIfAbsent(path, "modified");
            } else if (!old.permissions().equals(now.permissions())) {
                changes.putIfAbsent(path, "new owner or mode");
            } else if (unproven.contains(path)) {
                changes.put(path, "newer than the process");
            }
        });
        return changes;
    }

    /** Whether any of these files has a state here with which the product ran. */
    boolean restores(Collection<String> changed) {
        return !unproven.containsAll(changed);
    }

    void write(Path file) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(FORMAT);
        out.writeUTF(release);
        out.writeUTF(rollout);
        out.writeLong(taken.toEpochMilli());
        out.writeInt(files.size());
        for (Map.Entry<String, FileCopy> entry : files.entrySet()) {
            FileCopy copy = entry.getValue();
            out.writeUTF(entry.getKey());
            out.writeBoolean(unproven.contains(entry.getKey()));
            out.writeUTF(copy.link());
            out.writeUTF(copy.real());
            out.writeInt(copy.uid());
            out.writeInt(copy.gid());
            out.writeInt(copy.mode());
            out.writeInt(copy.content().map(String::length).orElse(-1));
            out.writeBytes(copy.content().orElse(""));
        }
        // They come last, where a reader that does not know them ignores them.
        for (FileCopy copy : files.values()) {
            out.writeInt(copy.attributes().values().size());
            for (Map.Entry<String, String> attribute :
                    copy.attributes().values().entrySet()) {
                out.writeUTF(attribute.getKey());
                out.writeInt(attribute.getValue().length());
                out.writeBytes(attribute.getValue());
            }
        }
        out.writeLong(checksum(bytes.toByteArray(), bytes.size()));
        DurableFiles.write(file, bytes.toByteArray());
    }

    static Optional<Snapshot> read(Path file) throws IOException {
        byte[] bytes = DurableFiles.read(file).orElse(null);
        if (bytes == null) {
            return Optional.empty();
        }
        int end = bytes.length - Long.BYTES;
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        if (end < 0 || ByteBuffer.wrap(bytes).getLong(end) != checksum(bytes, end) || in.readInt() != FORMAT) {
            throw new IOException(file + " is damaged; remove it, and the agent takes a new copy");
        }
        Snapshot all = new Snapshot(
                in.readUTF(), in.readUTF(), Instant.ofEpochMilli(in.readLong()), new TreeSet<>(), new TreeMap<>());
        for (int left = in.readInt(); left > 0; left--) {
            String path = in.readUTF();
            if (in.readBoolean()) {
                all.unproven.add(path);
            }
            all.files.put(
                    path,
                    new FileCopy(
                            in.readUTF(),
                            in.readUTF(),
                            in.readInt(),
                            in.readInt(),
                            in.readInt(),
                            content(in),
                            ExtendedAttributes.NONE));
        }
        if (in.available() > Long.BYTES) {
            for (Map.Entry<String, FileCopy> entry : all.files.entrySet()) {
                entry.setValue(entry.getValue().withAttributes(attributes(in)));
            }
        }
        return Optional.of(all);
    }

    private static ExtendedAttributes attributes(DataInputStream in) throws IOException {
        Map<String, String> values = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            values.put(in.readUTF(), content(in).orElse(""));
        }
        return new ExtendedAttributes(values);
    }

    private static Optional<String> content(DataInputStream in) throws IOException {
        int length = in.readInt();
        return length < 0
                ? Optional.empty()
                : Optional.of(new String(in.readNBytes(length), StandardCharsets.ISO_8859_1));
    }

    private static long checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return crc.getValue();
    }
}
