package dev.rota.agent.link;

import dev.rota.agent.action.account.TestAccount;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.configuration.ConfigurationMonitor;
import dev.rota.agent.action.observe.BackupCensus;
import dev.rota.agent.action.observe.CensusRun;
import dev.rota.agent.action.observe.EarlyChecks;
import dev.rota.agent.action.observe.ErrorLog;
import dev.rota.agent.action.observe.HotFixQuery;
import dev.rota.agent.action.observe.InstalledReleases;
import dev.rota.agent.action.observe.ProductLog;
import dev.rota.agent.action.observe.ProductObserver;
import dev.rota.agent.action.observe.ProductQueries;
import dev.rota.agent.action.observe.RollbackSurvey;
import dev.rota.agent.action.observe.SmokeRun;
import dev.rota.agent.action.observe.StopChecks;
import dev.rota.agent.action.observe.Survey;
import dev.rota.agent.job.BackupStore;
import dev.rota.agent.job.ContextFactory;
import dev.rota.contract.text.Text;
import dev.rota.contract.version.Version;
import dev.rota.wire.agent.v1.ConfigurationReport;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.Observe;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes one observation of the product. The request says which queries to run besides the version, the members and the health.
 *
 * <p>Queries that do not depend on the product's state start first and run in parallel. Each {@code start} method returns the part that
 * adds their results.
 */
final class ObservationRun {
    private static final Logger LOG = LoggerFactory.getLogger(ObservationRun.class);
    private static final int MAX_PROBLEMS = 20;
    private static final int MAX_ERROR = 500;

    /** The coordinator waits 25 s for a survey, and any extra minutes for the doctor's checks. */
    private static final Duration CHECKS_END = Duration.ofSeconds(23);

    /** The coordinator waits 12 s for an observation. */
    private static final Duration DISCOVERY_WAIT = Duration.ofSeconds(5);

    private static final Part NOT_REQUESTED = () -> {};

    private final ContextFactory contexts;
    private final Observe request;
    private final ConfigurationMonitor configuration;
    private final ErrorLog errors;
    private final HotFixQuery hotFixes;
    private final ExecutorService pool;
    private final Clock clock;
    private final Deadline checksEnd;
    private final Observation.Builder seen = Observation.newBuilder();

    /** Waits for queries that are running, and adds their results to the observation. */
    private interface Part {
        void complete() throws InterruptedException, ExecutionException;
    }

    ObservationRun(
            ContextFactory contexts,
            Observe request,
            ConfigurationMonitor configuration,
            ErrorLog errors,
            HotFixQuery hotFixes,
            ExecutorService pool,
            Clock clock) {
        this.contexts = contexts;
        this.request = request;
        this.configuration = configuration;
        this.errors = errors;
        this.hotFixes = hotFixes;
        this.pool = pool;
        this.clock = clock;
        this.checksEnd = Deadline.in(CHECKS_END.plusMinutes(request.getExtraMinutes()), clock);
    }

    Observation observe() throws InterruptedException, ExecutionException {
        if (request.hasVerifiedRollout()) {
            configuration.verified(request.getVerifiedRollout());
        }
        Optional<String> discoveryFailure = contexts.discover(request.getSurvey(), DISCOVERY_WAIT)
                .filter(failure -> contexts.parameters().discovered().isEmpty());
        StepContext context = contexts.observation();
        Part log = startLog(context);
        Part survey = startSurvey(context);
        Part voters = startVoters(context);
        Part objection = startStopObjection(context);
        Part fixes = startHotFixes(context);

        addState(context);
        log.complete();

        // These depend on whether the product answers.
        Part files = startConfiguration(context);
        Part census = startCensus(context);
        addSmokeTests(context);
        fixes.complete();
        census.complete();
        // Beside the smoke tests, the load of these checks could make those miss their shorter limit.
        addUpgradeChecks();

        voters.complete();
        objection.complete();
        survey.complete();
        files.complete();
        discoveryFailure.ifPresent(this::blameDiscovery);
        return seen.build();
    }

    private boolean productAnswers() {
        return seen.getHealthy() || !seen.getRunningVersion().isEmpty();
    }

    private void addState(StepContext context) throws InterruptedException, ExecutionException {
        seen.mergeFrom(encode(new ProductObserver(context, pool).observe(request.getReplicas(), request.getMaster()))
                .build());
        boolean provenStopped = seen.hasNotStopped() && seen.getNotStopped().isEmpty();
        seen.setExited(
                provenStopped
                        ? StopChecks.provesExit(context)
                        : !productAnswers() && StopChecks.failsLiveness(context));
        // The coordinator needs to know whether a node that it has stopped was started again, perhaps by a reboot.
        if (request.getStopped() && productAnswers()) {
            StopChecks.notStopped(context).ifPresent(seen::setNotStopped);
            try {
                seen.setUptimeMs(StopChecks.hostUptime().toMillis());
            } catch (IOException e) {
                LOG.debug("cannot read the uptime", e);
            }
        }
        boolean releaseKnownOtherwise =
                request.getSurvey() || !seen.getArtifactSha256().isEmpty() || context.isComposeService();
        if (!releaseKnownOtherwise) {
            installed(context).ifPresent(seen::setInstalledVersion);
        }
    }

    private Part startLog(StepContext context) {
        if (request.getLog()) {
            Future<List<String>> log = pool.submit(() -> ProductLog.tail(context));
            return () -> seen.addAllLog(log.get());
        }
        // Gates and surveys ask for the master, and must be able to show why a product has exited.
        return () -> {
            if (seen.getExited() && request.getMaster()) {
                seen.addAllLog(ProductLog.tail(context));
            }
        };
    }

    private Part startSurvey(StepContext context) {
        if (!request.getSurvey()) {
            return NOT_REQUESTED;
        }
        Future<Survey> installation = pool.submit(() -> Survey.of(context));
        Future<RollbackSurvey> rollback = pool.submit(() -> RollbackSurvey.of(context));
        Future<String> data = pool.submit(() -> dataVersion(context));
        return () -> {
            Survey survey = installation.get();
            seen.setSurveyKnown(survey.error().isEmpty())
                    .setSurveyError(survey.error())
                    .putAllFacts(survey.facts())
                    .addAllWarnings(survey.warnings().stream()
                            .limit(MAX_PROBLEMS - seen.getWarningsCount())
                            .toList())
                    .addAllAddOns(survey.addOns())
                    .addAllPlaces(survey.places())
                    .setBackups(BackupStore.inventory(contexts.places(), contexts.node(), survey.mounts()))
                    .setDataVersion(data.get());
            RollbackSurvey releases = rollback.get();
            seen.setRollbackObstacle(releases.obstacle())
                    .addAllRollbackVersions(releases.versions())
                    .setInstalledVersion(releases.installed());
        };
    }

    private Part startVoters(StepContext context) {
        if (!request.getVoters()) {
            return NOT_REQUESTED;
        }
        Future<StopChecks.Voters> query = pool.submit(() -> StopChecks.voters(context));
        return () -> {
            StopChecks.Voters voters = query.get();
            voters.names().ifPresent(names -> seen.addAllVoters(names).setVotersKnown(true));
            voters.problem()
                    .filter(problem -> seen.getProblemsCount() < MAX_PROBLEMS)
                    .ifPresent(seen::addProblems);
        };
    }

    private Part startStopObjection(StepContext context) {
        if (!request.getOkToStop()) {
            return () -> addPackageLock(context);
        }
        Future<StopChecks.Objection> query = pool.submit(() -> StopChecks.objection(context));
        return () -> {
            StopChecks.Objection objection = query.get();
            seen.setStopObjection(objection.text()).addAllStopCauses(objection.causes());
            if (objection.text().isEmpty()) {
                addPackageLock(context);
            }
        };
    }

    /** A node must not stop for an installation that would then wait for the package manager. */
    private void addPackageLock(StepContext context) throws InterruptedException {
        if (request.getPatches() || (request.getInstalls() && StopChecks.installsPackages(context))) {
            StopChecks.packageLock().ifPresent(seen::setStopObjection);
        }
    }

    private Part startHotFixes(StepContext context) {
        if (!request.getSurvey() && !hotFixes.due(clock.instant())) {
            return () -> seen.addAllHotFixes(hotFixes.last());
        }
        Future<Optional<String>> query = pool.submit(() -> hotFixes.refresh(context));
        return () -> {
            // The query is expected to fail on a stopped product.
            query.get()
                    .filter(failure -> request.getSurvey() && productAnswers())
                    .ifPresent(failure -> seen.addWarnings(Text.shorten(failure, MAX_ERROR)));
            seen.addAllHotFixes(hotFixes.last());
        };
    }

    private Part startConfiguration(StepContext context) throws InterruptedException {
        if (!ConfigurationMonitor.applies(context)) {
            return NOT_REQUESTED;
        }
        String running = seen.getRunningVersion();
        boolean serves = seen.getHealthy() && !running.isEmpty();
        if (request.getConfiguration()) {
            return awaitConfiguration(pool.submit(() -> configuration.digest(context)));
        }
        if (request.getSurvey()) {
            return awaitConfiguration(pool.submit(() -> inspectConfiguration(context, running, serves)));
        }
        // An ordinary observation keeps the last good copy current, and does not wait for that.
        if (serves && request.equals(Observe.getDefaultInstance()) && configuration.due(context, running)) {
            var unused = pool.submit(() -> inspectConfiguration(context, running, true));
        }
        return NOT_REQUESTED;
    }

    private ConfigurationReport inspectConfiguration(StepContext context, String running, boolean serves)
            throws InterruptedException {
        String release = running.isEmpty() ? installed(context).orElse("") : running;
        ConfigurationMonitor.SmokeCheck passes =
                () -> SmokeRun.of(context, pool, true).failures().isEmpty();
        return configuration.inspect(
                contexts.earlyCheck(release),
                new ConfigurationMonitor.Product(release, serves, passes),
                request.hasVerifiedRollout());
    }

    private Part awaitConfiguration(Future<ConfigurationReport> report) {
        return () -> {
            try {
                seen.setConfiguration(report.get(checksEnd.remaining().toMillis(), TimeUnit.MILLISECONDS));
            } catch (TimeoutException e) {
                seen.getConfigurationBuilder().setError("the check timed out");
            }
        };
    }

    private Part startCensus(StepContext context) throws InterruptedException {
        if (!request.getCensus() || !productAnswers()) {
            return NOT_REQUESTED;
        }
        CensusRun run = new CensusRun(context, pool);
        return () -> {
            CensusRun.Result census = run.await();
            census.found().forEach((title, found) -> seen.putCensus(title, found.text()));
            BackupCensus.remember(context.places(), census.found());
            if (request.getSmoke()) {
                census.failures()
                        .forEach((title, cause) ->
                                seen.getSmokeBuilder().putFailures("census " + title + "/no result", cause));
            }
        };
    }

    private void addSmokeTests(StepContext context) throws InterruptedException, ExecutionException {
        if (!request.getSmoke()) {
            // The next smoke test compares with the errors that are read here.
            var unused = errors.follow(context);
            return;
        }
        if (productAnswers()) {
            TestAccount account = new TestAccount(contexts::observation);
            // Only the tests between rollouts come without a census.
            if (!request.getCensus()) {
                account.expire();
            }
            account.renew();
        }
        // A new context has the renewed account's password.
        SmokeRun smoke = SmokeRun.of(contexts.observation(), pool, productAnswers());
        seen.getSmokeBuilder().addAllTests(smoke.tests()).putAllFailures(smoke.failures());
        errors.addTo(seen.getSmokeBuilder(), context);
        seen.getSmokeBuilder().setWithoutLogins(TestAccount.isExempt(context));
    }

    private void addUpgradeChecks() throws InterruptedException, ExecutionException {
        String version = seen.getRunningVersion();
        if (request.getSmoke() && request.getChecks() && !version.isEmpty()) {
            seen.getSmokeBuilder()
                    .addAllFailedChecks(EarlyChecks.failures(contexts.earlyCheck(version), pool, checksEnd));
        }
    }

    /** Without any discovery the queries ran with defaults, and their failure is only a consequence. */
    private void blameDiscovery(String failure) {
        if (!seen.getHealthy()) {
            seen.setUnhealthyReason(failure);
        }
        if (seen.containsFacts(Survey.UNSUPPORTED)) {
            seen.setSurveyError(Text.shorten(failure, MAX_ERROR));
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

    private static Optional<String> installed(StepContext context) throws InterruptedException {
        try {
            return new InstalledReleases(context).installedVersion().map(Version::text);
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("cannot tell the installed release", e);
            return Optional.empty();
        }
    }
}
