package dev.rota.coordinator.logs;

import com.google.protobuf.ByteString;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.port.StepLogs;
import dev.rota.coordinator.port.audit.StepLogFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The step logs that this coordinator received, together with copies of those of others. Thread-safe.
 *
 * <p>Each file has one writer, its origin, and only grows, so a copy is continued from its size. The origin is a random id that is
 * stored with the copies: a coordinator that is rebuilt or restored under its old name continues no file of its predecessor.
 */
public final class ReplicatedStepLogs implements StepLogs, StepLogFiles, AutoCloseable {
    private static final int MAX_REPLY_BYTES = 1 << 20;
    private static final Pattern ORIGIN = Pattern.compile("[0-9a-f]{16}");
    private static final Pattern ROLLOUT = Pattern.compile("[A-Za-z0-9_.-]+");
    private static final String SUFFIX = ".log";
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedStepLogs.class);

    private final DirectoryStepLogs own;
    private final Path ownDirectory;
    private final Path copies;
    private final String origin;
    private final Set<String> otherOrigins = new ConcurrentSkipListSet<>();

    /** The parsed copies of the rollout that was read last, which a followed log reads with every change. */
    private String cachedRollout = "";

    private List<Chunk> cached = List.of();

    /** Keeps its own logs in {@code directory} and the copies in {@code copies}; creates both if necessary. */
    public ReplicatedStepLogs(Path directory, Path copies) throws IOException {
        this.own = new DirectoryStepLogs(directory);
        this.ownDirectory = directory;
        this.copies = Files.createDirectories(copies);
        Path id = copies.resolve("origin");
        String stored = Files.exists(id) ? Files.readString(id, StandardCharsets.ISO_8859_1) : "";
        if (ORIGIN.matcher(stored).matches()) {
            this.origin = stored;
        } else {
            this.origin = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
            Files.writeString(id, origin);
        }
        try (Stream<Path> entries = Files.list(copies)) {
            entries.map(entry -> String.valueOf(entry.getFileName()))
                    .filter(ORIGIN.asMatchPredicate())
                    .forEach(otherOrigins::add);
        }
    }

    @Override
    public void append(StepKey key, Instant at, String text) {
        own.append(key, at, text);
    }

    @Override
    public List<Chunk> read(String rolloutId) {
        return merge(copied(rolloutId), own.read(rolloutId));
    }

    /**
     * Merges by time, and keeps the order within each list: a step's last line has the time at which its result arrived, not the later
     * one at which it was written. A restored coordinator also gets its own output back as a copy, which is dropped.
     */
    private static List<Chunk> merge(List<Chunk> first, List<Chunk> second) {
        if (first.isEmpty()) {
            return second;
        }
        Set<Chunk> merged = new LinkedHashSet<>();
        int next = 0;
        for (Chunk chunk : second) {
            while (next < first.size() && !first.get(next).at().isAfter(chunk.at())) {
                merged.add(first.get(next++));
            }
            merged.add(chunk);
        }
        merged.addAll(first.subList(next, first.size()));
        return List.copyOf(merged);
    }

    private synchronized List<Chunk> copied(String rolloutId) {
        if (!rolloutId.equals(cachedRollout)) {
            List<Chunk> chunks = List.of();
            for (String other : otherOrigins) {
                try (DirectoryStepLogs copy = new DirectoryStepLogs(copies.resolve(other))) {
                    chunks = merge(chunks, copy.read(rolloutId));
                } catch (IOException e) {
                    LOG.warn("cannot read the copied output of {}: {}", rolloutId, e.toString());
                }
            }
            cached = chunks;
            cachedRollout = rolloutId;
        }
        return cached;
    }

    @Override
    public Map<String, Long> sizes(Collection<String> rollouts) throws IOException {
        Set<String> wanted = Set.copyOf(rollouts);
        Map<String, Long> sizes = new TreeMap<>();
        for (String from :
                Stream.concat(Stream.of(origin), otherOrigins.stream()).toList()) {
            for (String rollout : rolloutsOf(from)) {
                if (wanted.contains(rollout)) {
                    sizes.put(from + "/" + rollout, Files.size(directoryOf(from).resolve(rollout + SUFFIX)));
                }
            }
        }
        return sizes;
    }

    @Override
    public List<Piece> beyond(Collection<String> rollouts, Map<String, Long> sizes) throws IOException {
        List<Piece> pieces = new ArrayList<>();
        int room = MAX_REPLY_BYTES;
        for (Map.Entry<String, Long> file : sizes(rollouts).entrySet()) {
            long offset = sizes.getOrDefault(file.getKey(), 0L);
            if (room > 0 && offset >= 0 && offset < file.getValue()) {
                try (InputStream in = Files.newInputStream(path(file.getKey()))) {
                    in.skipNBytes(offset);
                    byte[] data = in.readNBytes((int) Math.min(room, file.getValue() - offset));
                    pieces.add(new Piece(file.getKey(), offset, ByteString.copyFrom(data)));
                    room -= data.length;
                }
            }
        }
        return pieces;
    }

    @Override
    public synchronized boolean extend(Piece piece) throws IOException {
        Path file = path(piece.name());
        String from = piece.name().substring(0, piece.name().indexOf('/'));
        long size = Files.exists(file) ? Files.size(file) : 0;
        if (from.equals(origin) || piece.offset() != size || piece.data().isEmpty()) {
            return false;
        }
        Files.createDirectories(directoryOf(from));
        otherOrigins.add(from);
        cachedRollout = "";
        Files.write(file, piece.data().toByteArray(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return true;
    }

    @Override
    public synchronized void retain(Collection<String> rollouts) throws IOException {
        cachedRollout = "";
        for (String rollout : rolloutsOf(origin)) {
            if (!rollouts.contains(rollout)) {
                own.delete(rollout);
            }
        }
        for (String other : otherOrigins) {
            for (String rollout : rolloutsOf(other)) {
                if (!rollouts.contains(rollout)) {
                    Files.delete(directoryOf(other).resolve(rollout + SUFFIX));
                }
            }
        }
    }

    private List<String> rolloutsOf(String from) throws IOException {
        try (Stream<Path> files = Files.list(directoryOf(from))) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(SUFFIX))
                    .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                    .toList();
        }
    }

    private Path directoryOf(String from) {
        return from.equals(origin) ? ownDirectory : copies.resolve(from);
    }

    private Path path(String name) throws IOException {
        String[] parts = name.split("/", -1);
        if (parts.length != 2
                || !ORIGIN.matcher(parts[0]).matches()
                || !ROLLOUT.matcher(parts[1]).matches()) {
            throw new IOException("'" + name + "' is not the name of a step log");
        }
        return directoryOf(parts[0]).resolve(parts[1] + SUFFIX);
    }

    @Override
    public void close() throws IOException {
        own.close();
    }
}
