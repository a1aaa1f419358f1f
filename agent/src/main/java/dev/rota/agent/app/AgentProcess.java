package dev.rota.agent.app;

import dev.rota.agent.action.account.AccountNames;
import dev.rota.agent.config.Settings;
import dev.rota.agent.copy.CopyStore;
import dev.rota.agent.job.BackupStore;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.job.JobManager;
import dev.rota.agent.job.SelfTest;
import dev.rota.agent.job.StepTargets;
import dev.rota.agent.job.rehearsal.BackupDrill;
import dev.rota.agent.job.rehearsal.RehearsalManager;
import dev.rota.agent.job.store.BackupDirectory;
import dev.rota.agent.job.store.TermStore;
import dev.rota.agent.link.AgentIdentity;
import dev.rota.agent.link.CoordinatorLink;
import dev.rota.agent.link.TestAccountRequests;
import dev.rota.agent.link.TlsChannels;
import dev.rota.agent.wiring.Wiring;
import dev.rota.file.DurableFiles;
import dev.rota.internal.DaemonThreads;
import dev.rota.internal.ProcessTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops the components of a running agent. */
final class AgentProcess {
    private static final Logger LOG = LoggerFactory.getLogger(AgentProcess.class);

    private final Settings settings;
    private final TlsChannels channels;
    private final ExecutorService pool = Wiring.pool();
    private final TermStore terms;
    private final CoordinatorLink link;
    private final ContextFactory contexts;
    private final JobManager jobs;

    /** Loads the state of an earlier run without connecting. The recipes of {@code replaced} settings stay available. */
    AgentProcess(Settings settings, List<Settings> replaced) throws IOException {
        this.settings = settings;
        this.channels = Wiring.channels(Wiring.identity(settings));
        AgentIdentity identity = new AgentIdentity(
                settings.node(),
                RotaAgent.Version.text(),
                settings.recipe().name(),
                settings.recipe().digest(),
                ProcessTable.bootId(),
                instance(settings.data()));
        this.terms = new TermStore(settings.data());
        this.link = new CoordinatorLink(
                identity,
                Wiring.coordinators(settings),
                channels,
                terms,
                Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("link")),
                new SplittableRandom());
        StepTargets subjects = Wiring.subjects(settings, link.artifacts());
        for (Settings before : replaced) {
            subjects = subjects.keeping(Wiring.subjects(before, link.artifacts()));
        }
        this.contexts = subjects.product();
        BackupDirectory.use(contexts.places(), settings.backupDirectory());
        this.jobs = new JobManager(
                subjects,
                terms,
                settings.limits().jobs(),
                new BackupStore(
                        contexts.places(),
                        settings.keepBackups(),
                        Optional.of(new CopyStore(
                                settings.node(),
                                contexts.observation(),
                                settings.copies(),
                                settings.tls().ca()))),
                link);
    }

    /** The instance id, which is generated once per data directory. */
    private static String instance(Path data) throws IOException {
        Path file = data.resolve("instance");
        Optional<String> known = DurableFiles.readText(file).map(String::strip).filter(text -> !text.isEmpty());
        if (known.isPresent()) {
            return known.get();
        }
        String made = UUID.randomUUID().toString();
        DurableFiles.write(file, made + "\n");
        return made;
    }

    /** Resumes unfinished steps, or runs the self-test if there are none, and then connects. */
    void start() throws IOException, InterruptedException {
        LOG.info(
                "node {} with recipe {} ({}), commands run as {}",
                settings.node(),
                settings.recipe().name(),
                settings.recipe().digest().substring(0, 12),
                contexts.user());
        jobs.drillIn(new BackupDrill(settings.rehearsal()));
        jobs.resume();
        if (jobs.open().isEmpty()) {
            selfTest();
        }
        link.start(
                jobs,
                contexts,
                sender -> new RehearsalManager(jobs, terms, settings.rehearsal(), sender),
                new TestAccountRequests(
                        contexts, new AccountNames(settings.tls().ca())),
                pool,
                Clock.systemUTC());
    }

    /** A failed self-test does not stop the agent: on a full disk, for example, it can still stop and start the product. */
    private void selfTest() throws InterruptedException {
        Instant begun = Instant.now();
        Optional<String> problem = SelfTest.run(contexts);
        if (problem.isPresent()) {
            LOG.error("self-test failed, so steps may fail too: {}", problem.get());
        } else {
            LOG.info(
                    "self-test passed in {} ms",
                    Duration.between(begun, Instant.now()).toMillis());
        }
    }

    boolean connected() {
        return link.connected();
    }

    boolean busy() {
        return jobs.busy();
    }

    /** Stops unless a step is running; returns whether it has stopped. */
    boolean stopIfIdle() {
        boolean idle = link.disconnectIfIdle().join();
        if (idle) {
            stop();
        }
        return idle;
    }

    /** Shuts down quickly. Running commands continue in the background. */
    void stop() {
        link.close();
        jobs.close();
        pool.shutdownNow();
        channels.close();
    }
}
