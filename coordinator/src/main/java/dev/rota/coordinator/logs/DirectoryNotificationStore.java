package dev.rota.coordinator.logs;

import dev.rota.coordinator.codec.notification.NotificationCodec;
import dev.rota.coordinator.domain.notification.NotificationBacklog;
import dev.rota.coordinator.port.notification.NotificationStore;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the notification backlog in {@code backlog} and one line per delivery attempt in {@code deliveries.log},
 * rotated to {@code deliveries.log.1}. Thread-safe.
 */
public final class DirectoryNotificationStore implements NotificationStore {
    /** The size limit of each of the two log files, in bytes. */
    static final long MAX_LOG = 1 << 20;
    /** The number of latest attempts kept in memory. */
    static final int MAX_REMEMBERED = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryNotificationStore.class);

    private final Path backlog;
    private final Path log;
    private final Path older;
    private final Map<String, Delivery> remembered = new LinkedHashMap<>();
    private long size;

    /** Creates the directory if it does not exist. */
    public DirectoryNotificationStore(Path directory) throws IOException {
        Files.createDirectories(directory);
        backlog = directory.resolve("backlog");
        log = directory.resolve("deliveries.log");
        older = directory.resolve("deliveries.log.1");
        for (Path file : List.of(older, log)) {
            if (Files.exists(file)) {
                // Decoded leniently, because a crash of the host may have left arbitrary bytes.
                String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
                text.lines().forEach(line -> DeliveryLine.parse(line).ifPresent(this::remember));
            }
        }
        size = Files.exists(log) ? Files.size(log) : 0;
    }

    @Override
    public Optional<NotificationBacklog> load() {
        try {
            return Files.exists(backlog)
                    ? Optional.of(NotificationCodec.decode(Files.readAllBytes(backlog)))
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("cannot read {}; its pending notifications will not be sent: {}", backlog, e.toString());
            return Optional.empty();
        }
    }

    @Override
    public void keep(NotificationBacklog now) {
        Path fresh = backlog.resolveSibling("backlog.new");
        try {
            DurableFiles.sync(Files.write(fresh, NotificationCodec.encode(now)));
            Files.move(fresh, backlog, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            LOG.warn("cannot save pending notifications: {}", e.toString());
        }
    }

    @Override
    public synchronized void add(Delivery d) {
        remember(d);
        byte[] line = (DeliveryLine.of(d) + "\n").getBytes(StandardCharsets.UTF_8);
        try {
            if (size + line.length > MAX_LOG && Files.exists(log)) {
                Files.move(log, older, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
                size = 0;
            }
            Files.write(log, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            size += line.length;
        } catch (IOException e) {
            LOG.warn("cannot log an attempt to notify {}: {}", d.target(), e.toString());
        }
    }

    private void remember(Delivery d) {
        String key = d.target() + " " + d.notice().id();
        remembered.remove(key);
        remembered.put(key, d);
        if (remembered.size() > MAX_REMEMBERED) {
            remembered.remove(remembered.keySet().iterator().next());
        }
    }

    @Override
    public synchronized List<Delivery> deliveries() {
        return List.copyOf(remembered.values());
    }
}
