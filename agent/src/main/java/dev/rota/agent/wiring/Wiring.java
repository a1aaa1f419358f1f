package dev.rota.agent.wiring;

import dev.rota.agent.action.api.ArtifactSource;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.config.Settings;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.DataLock;
import dev.rota.agent.file.JnaLibrary;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.job.NodeParameters;
import dev.rota.agent.job.StepTargets;
import dev.rota.agent.link.CertificateRenewal;
import dev.rota.agent.link.TlsChannels;
import dev.rota.contract.recipe.Recipe;
import dev.rota.enrollment.IdentityFiles;
import dev.rota.file.DurableFiles;
import dev.rota.internal.DaemonThreads;
import dev.rota.internal.KnownCoordinators;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Creates the agent's components from its settings. */
public final class Wiring {
    /** Enough threads for concurrent observations, each of which runs its queries in parallel. */
    private static final int MAX_POOL = 16;

    private static final long IDLE_SECONDS = 5;

    private Wiring() {}

    /** A pool for short tasks that keeps no idle threads. */
    public static ExecutorService pool() {
        return new ThreadPoolExecutor(
                0,
                MAX_POOL,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                DaemonThreads.factory("look"),
                new ThreadPoolExecutor.CallerRunsPolicy());
    }

    public static IdentityFiles identity(Settings settings) {
        return new IdentityFiles(
                settings.tls().ca(), settings.tls().cert(), settings.tls().key());
    }

    public static KnownCoordinators coordinators(Settings settings) {
        return new KnownCoordinators(settings.coordinators(), settings.data());
    }

    public static TlsChannels channels(IdentityFiles files) {
        return new TlsChannels(
                files.ca().toFile(), files.certificate().toFile(), files.key().toFile());
    }

    /** Renews the certificate in the background until the returned thread is interrupted. */
    public static Thread startRenewal(Supplier<Settings> settings) {
        Thread thread = DaemonThreads.thread(
                "renewal",
                new CertificateRenewal(
                        () -> identity(settings.get()),
                        () -> coordinators(settings.get()).all(),
                        Wiring::channels,
                        Clock.systemUTC()));
        thread.start();
        return thread;
    }

    /** Contexts for an agent that is not connected. */
    public static ContextFactory offline(Settings settings) throws IOException {
        return contexts(settings, (sha256, offset, limit, sink) -> {
            throw new ArtifactSource.UnavailableException("not connected");
        });
    }

    /**
     * Readies contexts for queries outside a running agent: writes the recipe's files and discovers its parameters.
     *
     * @return what failed; queries that depend on neither still work
     */
    public static Optional<String> prepareQueries(ContextFactory contexts) throws InterruptedException {
        try {
            if (needsFiles(contexts.recipe())) {
                DurableFiles.directories(contexts.places().data(), DataLock.MODE);
                contexts.writeFiles();
            }
        } catch (IOException e) {
            return Optional.of("cannot write the recipe's scripts: " + e);
        }
        return contexts.discover(true);
    }

    /** Whether queries may use the data directory. */
    public static boolean needsFiles(Recipe recipe) {
        return !recipe.execution().scripts().isEmpty()
                || recipe.installation().discover().isPresent();
    }

    /** Contexts for the product. */
    public static ContextFactory contexts(Settings settings, ArtifactSource source) throws IOException {
        return contexts(settings, new Settings.BoundRecipe(settings.recipe(), settings.configured()), source);
    }

    /** Contexts for the product and for the operating system. */
    public static StepTargets subjects(Settings settings, ArtifactSource source) throws IOException {
        List<ContextFactory> earlier = new ArrayList<>();
        for (Settings.BoundRecipe revision : settings.earlier()) {
            earlier.add(contexts(settings, revision, source));
        }
        return new StepTargets(
                contexts(settings, source),
                Optional.of(contexts(settings, settings.system(), source)),
                earlier,
                settings.commands());
    }

    private static ContextFactory contexts(Settings settings, Settings.BoundRecipe handling, ArtifactSource source)
            throws IOException {
        NodeParameters parameters = new NodeParameters(handling.recipe(), settings.node(), handling.parameters());
        RunAs user = RunAs.user(Settings.user(handling.recipe(), settings.node(), parameters.values()));
        parameters.load(settings.data());
        JnaLibrary.locate(settings.data());
        return new ContextFactory(
                settings.node(),
                handling.recipe(),
                parameters,
                user,
                new DataLayout(settings.data()),
                source,
                settings.limits().outputBytes(),
                settings.limits().diskFloorBytes(),
                Clock.systemUTC());
    }
}
