package dev.rota.demo.standin;

import dev.rota.demo.LoadFigures;
import dev.rota.load.KeyValueLoad;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Clients of a stand-in that answers {@code /kv/KEY}. */
public final class Clients implements AutoCloseable {
    private static final Duration AT_MOST = Duration.ofMinutes(15);

    private final int count;
    private final int requestsPerSecond;
    private Optional<KeyValueLoad> load = Optional.empty();
    private Map<String, Object> failures = Map.of();

    /** The request rate is the total for all clients. */
    public Clients(int count, int requestsPerSecond) {
        this.count = count;
        this.requestsPerSecond = requestsPerSecond;
    }

    /** Starts the clients against a URL. */
    public void start(String url) throws IOException, InterruptedException {
        close();
        KeyValueLoad clients = new KeyValueLoad(url, new KeyValueLoad.Settings(count, requestsPerSecond, AT_MOST));
        load = Optional.of(clients);
        clients.start();
    }

    /** Stops the clients and verifies every accepted write. */
    public LoadFigures stop() throws InterruptedException {
        KeyValueLoad.Figures figures = load.orElseThrow(() -> new IllegalStateException("no load was started"))
                .stop();
        load = Optional.empty();
        failures = figures.tally().failed() > 0
                ? Map.of("failures", figures.tally().reasons())
                : Map.of();
        return LoadFigures.of(figures.tally(), figures.lostWrites());
    }

    /** The causes of failed requests, for the report. */
    public Map<String, Object> failures() {
        return failures;
    }

    /** Signals the clients to stop, without verifying writes. */
    @Override
    public void close() {
        load.ifPresent(KeyValueLoad::close);
    }
}
