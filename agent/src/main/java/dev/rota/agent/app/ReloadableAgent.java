package dev.rota.agent.app;

import dev.rota.agent.config.Settings;
import dev.rota.contract.yaml.ConfigException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running agent that can take a changed configuration. A reload replaces all components, as a restart would, at a moment when no step
 * runs.
 */
final class ReloadableAgent {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadableAgent.class);
    private static final String UNCHANGED = "the configuration was not reloaded, and the previous one stays in force:";

    /** How many replaced recipes stay available to rollouts that were planned with them. */
    private static final int MAX_REPLACED = 4;

    private static final Duration POLL = Duration.ofMillis(100);

    private final Supplier<Settings> loader;
    private volatile Settings settings;
    private List<Settings> replaced = List.of();
    private volatile AgentProcess process;
    private boolean stopped;

    /** {@code loader} reads the configuration again. Only {@link #stop} and {@link #settings} may be called from another thread. */
    ReloadableAgent(Settings settings, Supplier<Settings> loader) throws IOException {
        this.settings = settings;
        this.loader = loader;
        this.process = new AgentProcess(settings, replaced);
    }

    Settings settings() {
        return settings;
    }

    void start() throws IOException, InterruptedException {
        process.start();
    }

    /**
     * Reloads, after waiting for the running steps. An invalid file is logged and changes nothing.
     *
     * @throws IOException if the agent can continue with neither configuration
     */
    void reload() throws IOException, InterruptedException {
        for (Optional<Settings> next = load(); next.isPresent(); next = load()) {
            if (switchIfIdle(next.get())) {
                return;
            }
            LOG.info("the configuration will be reloaded when no step is running");
            while (process.busy()) {
                Thread.sleep(POLL.toMillis());
            }
        }
    }

    /** Like {@link #reload}, but a working connection is not interrupted for a change of another node's file. */
    void reloadIfChanged() throws IOException, InterruptedException {
        if (load().filter(next -> !next.equals(settings) || !process.connected())
                .isPresent()) {
            reload();
        }
    }

    /** Stops permanently, after waiting for the running steps. */
    void stopWhenIdle() throws InterruptedException {
        while (!stopIfIdle()) {
            Thread.sleep(POLL.toMillis());
        }
    }

    private synchronized boolean stopIfIdle() {
        stopped = stopped || process.stopIfIdle();
        return stopped;
    }

    private Optional<Settings> load() {
        try {
            Settings next = loader.get();
            if (next.node().equals(settings.node()) && next.data().equals(settings.data())) {
                return Optional.of(next);
            }
            LOG.error("{} a change of node or data needs a restart", UNCHANGED);
        } catch (ConfigException e) {
            LOG.error("{}\n{}", UNCHANGED, e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("{} internal error", UNCHANGED, e);
        }
        return Optional.empty();
    }

    private boolean switchIfIdle(Settings next) throws IOException, InterruptedException {
        synchronized (this) {
            if (stopped) {
                return true;
            }
            if (!process.stopIfIdle()) {
                return false;
            }
            List<Settings> kept = keptFor(next);
            try {
                process = new AgentProcess(next, kept);
                settings = next;
                replaced = kept;
                LOG.info("reloaded the configuration");
            } catch (IOException | RuntimeException e) {
                LOG.error("{} {}", UNCHANGED, e.toString());
                process = new AgentProcess(settings, replaced);
            }
        }
        process.start();
        return true;
    }

    /** Newest first. */
    private List<Settings> keptFor(Settings next) {
        return Stream.concat(Stream.of(settings), replaced.stream())
                .filter(before -> !digests(before).equals(digests(next)))
                .limit(MAX_REPLACED)
                .toList();
    }

    private static List<String> digests(Settings settings) {
        return List.of(settings.recipe().digest(), settings.system().recipe().digest());
    }

    /** Stops permanently. Running commands continue in the background. */
    synchronized void stop() {
        stopped = true;
        process.stop();
    }
}
