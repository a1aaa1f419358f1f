package dev.rota.load.etcd;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.rota.internal.DaemonThreads;
import dev.rota.load.Tally;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Writes new keys through every member, and reads the acknowledged ones back at the end. Like etcd's own client, it fails over. */
public final class EtcdLoad implements AutoCloseable {
    private static final Duration WRITE_WITHIN = Duration.ofSeconds(10);
    private static final long PAUSE_MS = 25;
    private static final int PAGE = 500;

    private final List<Gateway> members;
    private final String prefix = "/load/" + UUID.randomUUID() + "/";
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
    private final Tally tally = new Tally(System.nanoTime());
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final List<Thread> writers = new ArrayList<>();

    /** Creates one writer for each member. */
    public EtcdLoad(List<Gateway> members) {
        this.members = List.copyOf(members);
    }

    /** Returns when a write has been acknowledged. */
    public void start() throws IOException, InterruptedException {
        for (int i = 0; i < members.size(); i++) {
            int writer = i;
            Thread thread = DaemonThreads.thread("etcd-writer-" + i, () -> write(writer));
            writers.add(thread);
            thread.start();
        }
        if (!begun.await(WRITE_WITHIN.toSeconds(), TimeUnit.SECONDS)) {
            throw new IOException("etcd acknowledged no write within " + WRITE_WITHIN.toSeconds() + " s");
        }
    }

    /** Stops the writers and returns their counts. */
    public Tally stop() throws InterruptedException {
        stopping.countDown();
        for (Thread writer : writers) {
            writer.join();
        }
        tally.end(System.nanoTime());
        return tally;
    }

    /** The acknowledged writes that some answering member lacks; all of them if no member answers. */
    public long lost() throws InterruptedException {
        List<Map<String, String>> copies = new ArrayList<>();
        for (Gateway member : members) {
            read(member).ifPresent(copies::add);
        }
        return acknowledged.entrySet().stream()
                .filter(write -> copies.isEmpty()
                        || !copies.stream().allMatch(copy -> write.getValue().equals(copy.get(write.getKey()))))
                .count();
    }

    @Override
    public void close() {
        stopping.countDown();
    }

    private void write(int writer) {
        try {
            for (long n = 0; !stopping.await(PAUSE_MS, TimeUnit.MILLISECONDS); n++) {
                put(
                        writer,
                        encode(prefix + writer + "/" + n),
                        encode(UUID.randomUUID().toString()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void put(int firstMember, String key, String value) throws InterruptedException {
        long deadline = System.nanoTime() + WRITE_WITHIN.toNanos();
        for (int attempt = firstMember; System.nanoTime() - deadline < 0; attempt++) {
            Gateway member = members.get(attempt % members.size());
            if (member.call("kv/put", Map.of("key", key, "value", value)).isPresent()) {
                acknowledged.put(key, value);
                tally.success(System.nanoTime());
                begun.countDown();
                return;
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
        tally.failure("no member acknowledged a write");
    }

    private Optional<Map<String, String>> read(Gateway member) throws InterruptedException {
        Map<String, String> found = new HashMap<>();
        String from = encode(prefix);
        while (true) {
            Optional<JsonObject> page =
                    member.call("kv/range", Map.of("key", from, "range_end", encode(prefix + "~"), "limit", PAGE));
            if (page.isEmpty()) {
                return Optional.empty();
            }
            JsonArray pairs = page.get().has("kvs") ? page.get().getAsJsonArray("kvs") : new JsonArray();
            // The next page starts with the last key of this one.
            for (JsonElement pair : pairs) {
                from = pair.getAsJsonObject().get("key").getAsString();
                found.put(from, pair.getAsJsonObject().get("value").getAsString());
            }
            if (pairs.size() < PAGE) {
                return Optional.of(found);
            }
        }
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
