package dev.rota.agent.app;

import dev.rota.agent.config.NodeFile;
import dev.rota.agent.config.Settings;
import dev.rota.agent.file.DataLock;
import dev.rota.agent.wiring.Wiring;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.internal.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The nodes of a configuration directory. Each has a thread that starts and reloads it, so that none waits for another. */
final class AgentGroup {
    private static final Logger LOG = LoggerFactory.getLogger(AgentGroup.class);

    /** The service manager cannot repeat the start of one node, as after a disk was mounted late. */
    private static final Duration RETRY = Duration.ofSeconds(15);

    private final Path directory;
    private final Logging logs;
    private final Map<Path, Member> members = new HashMap<>();
    private volatile boolean stopped;

    AgentGroup(Path directory, Logging logs) {
        this.directory = directory;
        this.logs = logs;
    }

    /** Starts the nodes of new files. The others reload, or end if their file is gone, as soon as none of their steps runs. */
    synchronized void reload() {
        members.values().forEach(member -> member.requests.release());
        try {
            for (Path file : NodeFile.in(directory)) {
                if (!members.containsKey(file)) {
                    Member member = new Member(file);
                    members.put(file, member);
                    DaemonThreads.start("node", member);
                }
            }
        } catch (IOException e) {
            LOG.error("cannot list {}", directory, e);
        }
    }

    /** Stops permanently. Running commands continue in the background. */
    synchronized void stop() {
        stopped = true;
        members.values().forEach(Member::stop);
    }

    private synchronized boolean forgetIfGone(Path file) {
        boolean gone = stopped || Files.notExists(file);
        if (gone) {
            members.remove(file);
        }
        return gone;
    }

    private final class Member implements Runnable {
        private final ConfigOption config;
        private final Semaphore requests = new Semaphore(0);
        private volatile @Nullable ReloadableAgent agent;

        Member(Path file) {
            this.config = new ConfigOption(file);
        }

        @Override
        public void run() {
            String reported = "";
            try {
                while (!forgetIfGone(config.file())) {
                    try {
                        serve(config.load());
                        reported = "";
                    } catch (IOException | RuntimeException e) {
                        String problem = e instanceof ConfigException ? "\n" + e.getMessage() : " " + e;
                        if (!problem.equals(reported)) {
                            LOG.error("the node of {} is not running:{}", config.file(), problem);
                        }
                        reported = problem;
                        var unused = requests.tryAcquire(RETRY.toMillis(), TimeUnit.MILLISECONDS);
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        /** Returns when the file was removed. */
        private void serve(Settings settings) throws IOException, InterruptedException {
            DataLock lock = DataLock.take(settings.data());
            try {
                logs.attach(settings.node(), settings.data());
                ReloadableAgent running = new ReloadableAgent(settings, config::load);
                agent = running;
                Thread renewal = Wiring.startRenewal(running::settings);
                try {
                    running.start();
                    follow(running);
                } finally {
                    renewal.interrupt();
                    stop();
                }
            } finally {
                logs.detach();
                lock.release();
            }
        }

        private void follow(ReloadableAgent running) throws IOException, InterruptedException {
            while (true) {
                requests.acquire();
                requests.drainPermits();
                if (Files.notExists(config.file())) {
                    LOG.info("{} was removed; the node ends when no step is running", config.file());
                    running.stopWhenIdle();
                    return;
                }
                running.reloadIfChanged();
            }
        }

        void stop() {
            ReloadableAgent running = agent;
            if (running != null) {
                running.stop();
            }
        }
    }
}
