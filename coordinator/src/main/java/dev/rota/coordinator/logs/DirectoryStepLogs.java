package dev.rota.coordinator.logs;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.port.StepLogs;
import dev.rota.wire.operator.v1.LogChunk;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores step output as length-delimited messages, one file per rollout. Thread-safe. */
public final class DirectoryStepLogs implements StepLogs, AutoCloseable {
    static final int MAX_STEP_CHARS = 1 << 20;
    static final int MAX_ROLLOUT_CHARS = 16 << 20;

    /** The maximum number of open files, and of rollouts whose output is cached. */
    private static final int MAX_FILES = 8;
    /** The maximum number of rollouts whose size is cached. The size of another is recomputed from its file. */
    private static final int MAX_COUNTED = 64;

    private static final String CUT = "... (more output, not kept)\n";
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryStepLogs.class);

    private final Path directory;
    // In each map, the least recently used entry comes first.
    private final Map<String, OutputStream> files = new LinkedHashMap<>(MAX_FILES, 0.75f, true);
    private final Map<String, Size> sizes = new LinkedHashMap<>(MAX_COUNTED, 0.75f, true);
    /** Caches only logs that were read, because a followed log is read on every change. */
    private final Map<String, List<Chunk>> cache = new LinkedHashMap<>(MAX_FILES, 0.75f, true);

    /** Creates the directory if it does not exist. */
    public DirectoryStepLogs(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
    }

    /** The number of stored characters of a rollout. */
    private static final class Size {
        private final Map<StepKey, Integer> kept = new HashMap<>();
        private long total;

        void add(Chunk c) {
            kept.merge(c.key(), c.text().length(), Integer::sum);
            total += c.text().length();
        }
    }

    @Override
    public synchronized void append(StepKey key, Instant at, String text) {
        Size size = size(key.rolloutId());
        int kept = size.kept.getOrDefault(key, 0);
        if (kept >= MAX_STEP_CHARS || size.total >= MAX_ROLLOUT_CHARS) {
            return;
        }
        boolean fits = kept + text.length() < MAX_STEP_CHARS && size.total + text.length() < MAX_ROLLOUT_CHARS;
        String part = fits ? text : text.substring(0, Math.min(text.length(), MAX_STEP_CHARS - kept)) + CUT;
        Chunk chunk = new Chunk(key, at, part);
        size.add(chunk);
        List<Chunk> cached = cache.get(key.rolloutId());
        if (cached != null) {
            cached.add(chunk);
        }
        try {
            message(chunk).writeDelimitedTo(file(key.rolloutId()));
        } catch (IOException e) {
            LOG.warn("cannot save the output of {}: {}", key, e.toString());
        }
    }

    private Size size(String rolloutId) {
        Size size = sizes.computeIfAbsent(rolloutId, id -> {
            Size counted = new Size();
            load(id).forEach(counted::add);
            return counted;
        });
        if (sizes.size() > MAX_COUNTED) {
            sizes.remove(sizes.keySet().iterator().next());
        }
        return size;
    }

    /** Deletes the log of a rollout. */
    synchronized void delete(String rolloutId) throws IOException {
        sizes.remove(rolloutId);
        cache.remove(rolloutId);
        OutputStream open = files.remove(rolloutId);
        if (open != null) {
            open.close();
        }
        Files.deleteIfExists(path(rolloutId));
    }

    /** Opens a rollout's file for appending. */
    private OutputStream file(String rolloutId) throws IOException {
        OutputStream known = files.get(rolloutId);
        if (known != null) {
            return known;
        }
        OutputStream opened =
                Files.newOutputStream(path(rolloutId), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        files.put(rolloutId, opened);
        if (files.size() > MAX_FILES) {
            String longestUnused = files.keySet().iterator().next();
            Objects.requireNonNull(files.remove(longestUnused)).close();
        }
        return opened;
    }

    /** Closes the files. A later append reopens its file. */
    @Override
    public synchronized void close() throws IOException {
        for (OutputStream file : files.values()) {
            file.close();
        }
        files.clear();
    }

    @Override
    public synchronized List<Chunk> read(String rolloutId) {
        List<Chunk> chunks = cache.get(rolloutId);
        if (chunks == null) {
            chunks = load(rolloutId);
            cache.put(rolloutId, chunks);
            while (cache.size() > MAX_FILES || (cache.size() > 1 && cachedChars() > MAX_ROLLOUT_CHARS)) {
                cache.remove(cache.keySet().iterator().next());
            }
        }
        return List.copyOf(chunks);
    }

    private long cachedChars() {
        return cache.values().stream()
                .flatMap(List::stream)
                .mapToLong(c -> c.text().length())
                .sum();
    }

    private List<Chunk> load(String rolloutId) {
        List<Chunk> log = new ArrayList<>();
        Path file = path(rolloutId);
        if (!Files.exists(file)) {
            return log;
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            LogChunk m = LogChunk.parseDelimitedFrom(in);
            while (m != null) {
                log.add(chunk(rolloutId, m));
                m = LogChunk.parseDelimitedFrom(in);
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("the log {} is truncated: {}", file, e.toString());
        }
        return log;
    }

    private Path path(String rolloutId) {
        return directory.resolve(rolloutId.replaceAll("[^A-Za-z0-9_.-]", "_") + ".log");
    }

    private static LogChunk message(Chunk c) {
        return LogChunk.newBuilder()
                .setNode(c.key().node())
                .setPhase(c.key().phase().label())
                .setAttempt(c.key().attempt())
                .setAt(TimeCodec.timestamp(c.at()))
                .setText(c.text())
                .build();
    }

    private static Chunk chunk(String rolloutId, LogChunk m) {
        Phase phase = Phase.of(m.getPhase())
                .orElseThrow(() -> new IllegalArgumentException("unknown phase '" + m.getPhase() + "'"));
        Instant at = Instant.ofEpochSecond(m.getAt().getSeconds(), m.getAt().getNanos());
        return new Chunk(new StepKey(rolloutId, m.getNode(), phase, m.getAttempt()), at, m.getText());
    }
}
