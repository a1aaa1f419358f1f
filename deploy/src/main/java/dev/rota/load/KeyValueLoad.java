package dev.rota.load;

import dev.rota.internal.DaemonThreads;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients of the sample product. Each writes increasing numbers to keys of its own and reads them back, at a bounded rate, until it is
 * stopped or its time limit expires. At the end every key is read again: it must hold at least the last number that was accepted.
 */
public final class KeyValueLoad implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final int KEYS_PER_CLIENT = 10;
    private static final int READS_PER_WRITE = 1;
    private static final int FINAL_READS_MAX = 5;

    /** Distinguishes this load's keys from those of an earlier load, whose last writes may still be in flight. */
    private final String run = Long.toString(System.nanoTime(), Character.MAX_RADIX);

    private final String url;
    private final Settings settings;
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(PATIENCE)
            .build();
    private final List<Key> keys = new ArrayList<>();
    private final List<Thread> clients = new ArrayList<>();
    private Tally tally = new Tally(0);
    private volatile boolean stopping;

    /**
     * The intensity of the load.
     *
     * @param clients the number of concurrent clients
     * @param requestsPerSecond the total for all clients
     * @param atMost the time after which the clients stop
     */
    public record Settings(int clients, int requestsPerSecond, Duration atMost) {}

    public record Figures(Tally tally, long lostWrites) {}

    /** Creates the clients for a URL without starting them. */
    public KeyValueLoad(String url, Settings settings) {
        this.url = url;
        this.settings = settings;
    }

    /** Writes every key once, so that the number of keys stays the same from here on, then starts the clients. */
    public void start() throws IOException, InterruptedException {
        createKeys();
        long now = System.nanoTime();
        tally = new Tally(now);
        for (int c = 0; c < settings.clients(); c++) {
            List<Key> own = keys.subList(c * KEYS_PER_CLIENT, (c + 1) * KEYS_PER_CLIENT);
            Thread client = DaemonThreads.thread("client-" + c, () -> work(own, now));
            client.start();
            clients.add(client);
        }
    }

    private void createKeys() throws IOException, InterruptedException {
        List<Callable<Integer>> writes = new ArrayList<>();
        for (int c = 0; c < settings.clients(); c++) {
            for (int k = 0; k < KEYS_PER_CLIENT; k++) {
                Key key = new Key(run + "-client-" + c + "-key-" + k);
                keys.add(key);
                writes.add(() -> put(key, key.next()));
            }
        }
        ExecutorService writers = Executors.newFixedThreadPool(settings.clients());
        try {
            List<Future<Integer>> answers = writers.invokeAll(writes);
            for (int i = 0; i < keys.size(); i++) {
                int status = answers.get(i).get();
                if (status != 200) {
                    throw new IOException("the first write of " + keys.get(i).name + " was answered with " + status);
                }
                keys.get(i).accepted();
            }
        } catch (ExecutionException e) {
            throw new IOException("a first write failed: " + e.getCause(), e);
        } finally {
            writers.shutdownNow();
        }
    }

    /** Stops the clients and verifies every accepted write. */
    public Figures stop() throws InterruptedException {
        close();
        for (Thread client : clients) {
            client.join();
        }
        tally.end(System.nanoTime());
        long lost = 0;
        for (Key key : keys) {
            if (!holds(key)) {
                lost++;
            }
        }
        return new Figures(tally, lost);
    }

    /** Signals the clients to stop, without verifying writes. */
    @Override
    public void close() {
        stopping = true;
    }

    private void work(List<Key> own, long begin) {
        long interval = Duration.ofSeconds(1).toNanos() * settings.clients() / settings.requestsPerSecond();
        long next = System.nanoTime();
        try {
            for (int i = 0;
                    !stopping && System.nanoTime() - begin < settings.atMost().toNanos();
                    i++) {
                Key key = own.get(i % own.size());
                if (i / own.size() % (READS_PER_WRITE + 1) == 0) {
                    write(key);
                } else {
                    read(key);
                }
                next = Math.max(next + interval, System.nanoTime());
                while (!stopping && System.nanoTime() < next) {
                    LockSupport.parkNanos(next - System.nanoTime());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(Key key) throws InterruptedException {
        try {
            int status = put(key, key.next());
            if (status == 200) {
                key.accepted();
                tally.success(System.nanoTime());
            } else {
                tally.failure("write answered with " + status);
            }
        } catch (IOException e) {
            tally.failure("write: " + e);
        }
    }

    private void read(Key key) throws InterruptedException {
        try {
            HttpResponse<String> answer = get(key);
            if (answer.statusCode() != 200) {
                tally.failure("read answered with " + answer.statusCode());
            } else if (!key.mayHold(answer.body())) {
                tally.failure("wrong value read");
            } else {
                tally.success(System.nanoTime());
            }
        } catch (IOException e) {
            tally.failure("read: " + e);
        }
    }

    private boolean holds(Key key) throws InterruptedException {
        for (int i = 0; i < FINAL_READS_MAX; i++) {
            try {
                HttpResponse<String> answer = get(key);
                if (answer.statusCode() == 200 || answer.statusCode() == 404) {
                    return answer.statusCode() == 200 && key.mayHold(answer.body());
                }
            } catch (IOException e) {
                tally.failure("final read: " + e);
            }
        }
        return false;
    }

    private int put(Key key, long value) throws IOException, InterruptedException {
        HttpRequest request = request(key)
                .PUT(HttpRequest.BodyPublishers.ofString(String.valueOf(value)))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private HttpResponse<String> get(Key key) throws IOException, InterruptedException {
        return http.send(request(key).build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(Key key) {
        return HttpRequest.newBuilder(URI.create(url + "/kv/" + key.name)).timeout(PATIENCE);
    }

    /** One key of one client; only that client writes it. */
    private static final class Key {
        private final String name;
        private long tried;
        private long accepted;

        Key(String name) {
            this.name = name;
        }

        long next() {
            return ++tried;
        }

        void accepted() {
            accepted = tried;
        }

        /** An unacknowledged write may still have been applied. */
        boolean mayHold(String value) {
            return value.matches("\\d{1,18}") && Long.parseLong(value) >= accepted && Long.parseLong(value) <= tried;
        }
    }
}
