package dev.rota.agent.link;

import com.google.protobuf.Timestamp;
import dev.rota.agent.action.account.TestAccount;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.configuration.ConfigurationMonitor;
import dev.rota.agent.action.observe.CensusRun;
import dev.rota.agent.action.observe.EarlyChecks;
import dev.rota.agent.action.observe.ErrorLog;
import dev.rota.agent.action.observe.HotFixQuery;
import dev.rota.agent.action.observe.InstalledReleases;
import dev.rota.agent.action.observe.ProductLog;
import dev.rota.agent.action.observe.ProductObserver;
import dev.rota.agent.action.observe.ProductQueries;
import dev.rota.agent.action.observe.ProjectFingerprint;
import dev.rota.agent.action.observe.RollbackSurvey;
import dev.rota.agent.action.observe.SmokeRun;
import dev.rota.agent.action.observe.StopChecks;
import dev.rota.agent.action.observe.Survey;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.job.BackupStore;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.job.StaleModules;
import dev.rota.contract.Phase;
import dev.rota.contract.Recipes;
import dev.rota.contract.Version;
import dev.rota.contract.internal.ComposeProducts;
import dev.rota.wire.agent.v1.ConfigurationReport;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.Observe;
import dev.rota.wire.agent.v1.StepId;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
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
    private static final int MAX_PROBLEMS = 20;
    private static final int MAX_ERROR = 500;
    /** The coordinator waits 25 s for a survey, and any extra minutes for the doctor's checks. */
    private static final Duration CHECKS_END = Duration.ofSeconds(23);

    /** The coordinator waits 12 s for an observation. */
    private static final Duration DISCOVERY_WAIT = Duration.ofSeconds(5);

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

    /** Call it when a step has ended. The phase {@code verify} follows every change of the modules. */
    void stepEnded(StepId step) {
        invalidate();
        if (step.getPhase().equals(Phase.VERIFY.label())) {
            hotFixes.invalidate();
        }
    }

    /** Requests an observation that starts after this call. The request id is 0 for an unsolicited one. */
    void request(Observe request) {
        if (request.getRequestId() != 0) {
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
        Deadline checksEnd = Deadline.in(CHECKS_END.plusMinutes(also.getExtraMinutes()), clock);
        if (also.hasVerifiedRollout()) {
            configuration.verified(also.getVerifiedRollout());
        }
        Optional<String> undiscovered = contexts.discover(also.getSurvey(), DISCOVERY_WAIT)
                .filter(failure -> contexts.parameters().discovered().isEmpty());
        StepContext context = contexts.observation();
        Optional<Future<List<String>>> log =
                also.getLog() ? Optional.of(pool.submit(() -> ProductLog.tail(context))) : Optional.empty();
        Optional<Future<Survey>> pending =
                also.getSurvey() ? Optional.of(pool.submit(() -> Survey.of(context))) : Optional.empty();
        Optional<Future<RollbackSurvey>> rollback =
                also.getSurvey() ? Optional.of(pool.submit(() -> RollbackSurvey.of(context))) : Optional.empty();
        Optional<Future<String>> data =
                also.getSurvey() ? Optional.of(pool.submit(() -> dataVersion(context))) : Optional.empty();
        Optional<Future<StopChecks.Voters>> voters =
                also.getVoters() ? Optional.of(pool.submit(() -> StopChecks.voters(context))) : Optional.empty();
        Optional<Future<StopChecks.Objection>> objection =
                also.getOkToStop() ? Optional.of(pool.submit(() -> StopChecks.objection(context))) : Optional.empty();
        Optional<Future<Optional<String>>> fixes = also.getSurvey() || hotFixes.due(clock.instant())
                ? Optional.of(pool.submit(() -> hotFixes.refresh(context)))
                : Optional.empty();
        Observation.Builder b =
                encode(new ProductObserver(context, pool).observe(also.getReplicas(), also.getMaster()));
        b.setExited(b.hasNotStopped() && b.getNotStopped().isEmpty() && StopChecks.provesExit(context));
        if (also.getStopped() && (b.getHealthy() || !b.getRunningVersion().isEmpty())) {
            StopChecks.notStopped(context).ifPresent(b::setNotStopped);
            try {
                b.setUptimeMs(StopChecks.hostUptime().toMillis());
            } catch (IOException e) {
                LOG.debug("cannot read the uptime", e);
            }
        }
        if (rollback.isEmpty() && b.getArtifactSha256().isEmpty() && !context.isComposeService()) {
            installed(context).ifPresent(b::setInstalledVersion);
        }
        if (log.isPresent()) {
            b.addAllLog(log.get().get());
        } else if (b.getExited() && also.getMaster()) {
            b.addAllLog(ProductLog.tail(context));
        }
        Optional<Future<ConfigurationReport>> files =
                ConfigurationMonitor.applies(context) ? configuration(contexts, also, b) : Optional.empty();
        boolean answers = b.getHealthy() || !b.getRunningVersion().isEmpty();
        Optional<CensusRun> counting =
                also.getCensus() && answers ? Optional.of(new CensusRun(context, pool)) : Optional.empty();
        if (also.getSmoke()) {
            if (answers) {
                new TestAccount(contexts::observation).renewAfterRestore();
            }
            SmokeRun smoke = SmokeRun.of(contexts.observation(), pool, answers);
            b.getSmokeBuilder().addAllTests(smoke.tests()).putAllFailures(smoke.failures());
            errors.addTo(b.getSmokeBuilder(), context);
            b.getSmokeBuilder().setWithoutLogins(TestAccount.isExempt(context));
        } else {
            var unused = errors.follow(context);
        }
        Optional<String> fixesUnknown = fixes.isPresent() ? fixes.get().get().filter(any -> answers) : Optional.empty();
        b.addAllHotFixes(hotFixes.last());
        if (counting.isPresent()) {
            CensusRun.Result census = counting.get().await();
            census.found().forEach((title, found) -> b.putCensus(title, found.text()));
            if (also.getSmoke()) {
                census.failures()
                        .forEach((title, cause) ->
                                b.getSmokeBuilder().putFailures("census " + title + "/no result", cause));
            }
        }
        if (also.getSmoke()) {
            String version = b.getRunningVersion();
            // Beside the smoke tests, their load could make those miss their shorter limit.
            if (also.getChecks() && !version.isEmpty()) {
                b.getSmokeBuilder()
                        .addAllFailedChecks(EarlyChecks.failures(contexts.earlyCheck(version), pool, checksEnd));
            }
        }
        if (voters.isPresent()) {
            StopChecks.Voters found = voters.get().get();
            found.names().ifPresent(names -> b.addAllVoters(names).setVotersKnown(true));
            found.problem().filter(p -> b.getProblemsCount() < MAX_PROBLEMS).ifPresent(b::addProblems);
        }
        if (objection.isPresent()) {
            StopChecks.Objection found = objection.get().get();
            b.setStopObjection(found.text()).addAllStopCauses(found.causes());
        }
        if (b.getStopObjection().isEmpty()
                && (also.getPatches() || (also.getInstalls() && StopChecks.installsPackages(context)))) {
            StopChecks.packageLock().ifPresent(b::setStopObjection);
        }
        if (pending.isPresent()) {
            Survey survey = pending.get().get();
            b.setSurveyKnown(survey.error().isEmpty())
                    .setSurveyError(survey.error())
                    .putAllFacts(survey.facts())
                    .addAllWarnings(Stream.concat(
                                    fixesUnknown.map(why -> ProductObserver.cut(why, MAX_ERROR)).stream(),
                                    survey.warnings().stream())
                            .limit(MAX_PROBLEMS)
                            .toList())
                    .addAllAddOns(survey.addOns())
                    .setBackups(BackupStore.inventory(contexts.places(), contexts.node(), survey.mounts()));
        }
        if (files.isPresent() && (also.getSurvey() || also.getConfiguration())) {
            try {
                b.setConfiguration(files.get().get(checksEnd.remaining().toMillis(), TimeUnit.MILLISECONDS));
            } catch (TimeoutException e) {
                b.getConfigurationBuilder().setError("the check timed out");
            }
        }
        if (data.isPresent()) {
            b.setDataVersion(data.get().get());
        }
        if (rollback.isPresent()) {
            RollbackSurvey found = rollback.get().get();
            b.setRollbackObstacle(found.obstacle())
                    .addAllRollbackVersions(found.versions())
                    .setInstalledVersion(found.installed());
        }
        // Without any discovery the queries ran with defaults, and their failure is only a consequence.
        if (undiscovered.isPresent()) {
            if (!b.getHealthy()) {
                b.setUnhealthyReason(undiscovered.get());
            }
            if (b.containsFacts(Survey.UNSUPPORTED)) {
                b.setSurveyError(ProductObserver.cut(undiscovered.get(), MAX_ERROR));
            }
        }
        return b.build();
    }

    /** Starts what the request needs to know of the configuration. An unsolicited observation keeps its last good copy current. */
    private Optional<Future<ConfigurationReport>> configuration(
            ContextFactory contexts, Observe also, Observation.Builder seen) throws InterruptedException {
        StepContext context = contexts.observation();
        String running = seen.getRunningVersion();
        boolean serves = seen.getHealthy() && !running.isEmpty();
        if ((also.getSurvey() && !also.getConfiguration())
                || (serves && also.equals(Observe.getDefaultInstance()) && configuration.due(context, running))) {
            return Optional.of(pool.submit(() -> {
                String release = running.isEmpty() ? installed(context).orElse("") : running;
                return configuration.inspect(
                        contexts.earlyCheck(release),
                        new ConfigurationMonitor.Product(
                                release,
                                serves,
                                () -> SmokeRun.of(context, pool, true)
                                        .failures()
                                        .isEmpty()),
                        also.hasVerifiedRollout());
            }));
        }
        return also.getConfiguration()
                ? Optional.of(pool.submit(() -> configuration.digest(context)))
                : Optional.empty();
    }

    private static Optional<String> installed(StepContext context) throws InterruptedException {
        try {
            return new InstalledReleases(context).installedVersion().map(Version::text);
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("cannot tell the installed release", e);
            return Optional.empty();
        }
    }

    private static String dataVersion(StepContext context) throws InterruptedException {
        try {
            return new ProductQueries(context).dataVersion().orElse("");
        } catch (ActionFailure e) {
            LOG.debug("no data version: {}", e.message());
            return "";
        }
    }

    private Observation message(Observation seen, long requestId, Instant now) {
        return seen.toBuilder()
                .setRequestId(requestId)
                .setAt(Timestamp.newBuilder().setSeconds(now.getEpochSecond()).setNanos(now.getNano()))
                .addAllStaleModules(stale.names().stream().limit(MAX_STALE).toList())
                .build();
    }

    private static Observation.Builder encode(ProductObserver.Result seen) {
        Observation.Builder b = Observation.newBuilder()
                .setMember(seen.member())
                .setRole(seen.role())
                .setShard(seen.shard())
                .setRunningVersion(seen.version())
                .setArtifactSha256(seen.artifact())
                .setHealthy(seen.unhealthy().isEmpty())
                .setUnhealthyReason(seen.unhealthy())
                .setDiskFreeBytes(seen.diskFreeBytes())
                .addAllProblems(seen.problems())
                .setProductMs((int) Math.min(seen.productMs(), Integer.MAX_VALUE));
        seen.master().ifPresent(b::setMaster);
        seen.notStopped().ifPresent(b::setNotStopped);
        seen.members().ifPresent(m -> b.addAllMembers(m).setMembersKnown(true));
        seen.replicas().ifPresent(r -> b.putAllReplicas(r).setReplicasKnown(true));
        return b;
    }
}
