package dev.rota.agent.link;

import com.google.protobuf.Timestamp;
import dev.rota.agent.action.configuration.ConfigurationMonitor;
import dev.rota.agent.action.observe.ErrorLog;
import dev.rota.agent.action.observe.HotFixQuery;
import dev.rota.agent.action.observe.ProjectFingerprint;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.job.store.StaleModules;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.Observe;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepId;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Coalesces observation requests. Requests that arrive during an observation share the next one, so no result predates
 * its request. Slow replica queries do not delay the others. Confined to the link thread.
 */
final class ObservationQueue {
    private static final Logger LOG = LoggerFactory.getLogger(ObservationQueue.class);
    private static final int MAX_WAITING = 64;
    private static final int MAX_STALE = 100;

    private final StaleModules stale;
    private final ConfigurationMonitor configuration;
    private final ErrorLog errors;
    private final HotFixQuery hotFixes = new HotFixQuery();
    private final ExecutorService pool;
    private final Executor linkThread;
    private final Consumer<Observation> send;
    private final Clock clock;
    private final Map<Observe, Lane> lanes = new HashMap<>();
    private final IdleObservation idle = new IdleObservation(System::nanoTime);
    private final ProjectFingerprint fingerprint = new ProjectFingerprint();
    private ContextFactory revision;

    /** The phase that follows a change of the modules in the latest step's rollout. After a restart, clients must not wait for the query. */
    private Phase modulesChanged = Phase.VERIFY;

    ObservationQueue(
            ContextFactory contexts,
            StaleModules stale,
            ConfigurationMonitor configuration,
            ErrorLog errors,
            ExecutorService pool,
            Executor linkThread,
            Consumer<Observation> send,
            Clock clock) {
        this.revision = contexts;
        this.stale = stale;
        this.configuration = configuration;
        this.errors = errors;
        this.pool = pool;
        this.linkThread = linkThread;
        this.send = send;
        this.clock = clock;
    }

    /** Sets the revision of the recipe for all observations that begin after this call. */
    void use(ContextFactory contexts) {
        revision = contexts;
    }

    /** Makes the next unsolicited observation a real one. */
    void invalidate() {
        idle.forget();
    }

    /** Call it when a step is requested. */
    void stepRequested(RunStep order) {
        boolean undrains = !order.getModules() && revision.recipe().phases().containsKey(Phase.UNDRAIN);
        modulesChanged = undrains ? Phase.UNDRAIN : Phase.VERIFY;
    }

    /** Call it when a step has ended.  */
    void stepEnded(StepId step) {
        invalidate();
        if (step.getPhase().equals(modulesChanged.label())) {
            hotFixes.invalidate();
        }
    }

    /** Requests an observation that starts after this call. The request id is 0 for an unsolicited one. */
    void request(Observe request) {
        // The leader repeats the smoke tests of an idle node without the census, and that announces no change.
        boolean retest = request.getSmoke() && !request.getCensus();
        if (request.getRequestId() != 0 && !retest) {
            invalidate();
        }
        Observe queries = request.toBuilder()
                .clearRequestId()
                .clearRecipeDigest()
                .clearRole()
                .build();
        lanes.computeIfAbsent(queries, Lane::new).request(request.getRequestId());
    }

    private final class Lane {
        private final Observe also;
        private final List<Long> waiting = new ArrayList<>();
        private boolean looking;

        Lane(Observe also) {
            this.also = also;
        }

        void request(long requestId) {
            if (waiting.size() < MAX_WAITING && !waiting.contains(requestId)) {
                waiting.add(requestId);
            }
            if (!looking) {
                look();
            }
        }

        private void look() {
            looking = true;
            List<Long> served = List.copyOf(waiting);
            waiting.clear();
            ContextFactory contexts = revision;
            pool.execute(() -> {
                try {
                    Observation seen = served.equals(List.of(0L)) && also.equals(Observe.getDefaultInstance())
                            ? unsolicited(contexts)
                            : observe(contexts, also);
                    linkThread.execute(() -> answer(served, seen));
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                } catch (ExecutionException | RuntimeException e) {
                    LOG.error("cannot observe the product", e);
                    linkThread.execute(this::next);
                }
            });
        }

        private void answer(List<Long> served, Observation seen) {
            Instant now = clock.instant();
            for (long requestId : served) {
                send.accept(message(seen, requestId, now));
            }
            next();
        }

        private void next() {
            looking = false;
            if (waiting.isEmpty()) {
                lanes.remove(also);
            } else {
                look();
            }
        }
    }

    /** The generic Compose recipe observes only the state of containers, which the engine can report without its many commands. */
    private Observation unsolicited(ContextFactory contexts) throws InterruptedException, ExecutionException {
        IdleObservation.Observer real = () -> observe(contexts, Observe.getDefaultInstance());
        if (!ComposeProducts.isGeneric(contexts.recipe().name()) || !Recipes.isBuiltIn(contexts.recipe())) {
            return real.observe();
        }
        Observation seen = idle.get(() -> fingerprint.of(contexts.observation()), real);
        try {
            return seen.toBuilder()
                    .setDiskFreeBytes(DiskSpace.free(contexts.places().data()))
                    .build();
        } catch (IOException e) {
            return real.observe();
        }
    }

    private Observation observe(ContextFactory contexts, Observe also) throws InterruptedException, ExecutionException {
        return new ObservationRun(contexts, also, configuration, errors, hotFixes, pool, clock).observe();
    }

    private Observation message(Observation seen, long requestId, Instant now) {
        return seen.toBuilder()
                .setRequestId(requestId)
                .setAt(Timestamp.newBuilder().setSeconds(now.getEpochSecond()).setNanos(now.getNano()))
                .addAllStaleModules(stale.names().stream().limit(MAX_STALE).toList())
                .build();
    }
}
