package dev.rota.coordinator.runtime.rehearsal;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.RehearsalSpec;
import dev.rota.contract.text.Digest;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.rehearsal.Rehearsal;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport;
import dev.rota.coordinator.plan.rehearsal.RehearsalRules;
import dev.rota.coordinator.plan.rehearsal.RehearsalScope;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.approval.ApprovalPolicy;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PlanPreconditions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Starts, cancels and overrides rehearsals. A repeated request id returns its original rehearsal. Thread-safe. */
public final class RehearsalCommands {
    /** Added to the timeouts of the stages, for the agent's cleanup and for a failover. */
    private static final Duration GRACE = Duration.ofMinutes(15);

    /** All statements go into one message to the agent. */
    private static final int MAX_SQL_CHARACTERS = 1_000_000;

    private final StateReader state;
    private final ClusterConfig config;
    private final Proposer proposer;
    private final ClusterObserver observer;
    private final PlanPreconditions preconditions;
    private final RehearsalDispatcher dispatcher;
    private final RehearsalRecords records;

    public RehearsalCommands(
            StateReader state,
            ClusterConfig config,
            Proposer proposer,
            ClusterObserver observer,
            PlanPreconditions preconditions,
            RehearsalDispatcher dispatcher,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.proposer = proposer;
        this.observer = observer;
        this.preconditions = preconditions;
        this.dispatcher = dispatcher;
        this.records = new RehearsalRecords(proposer, clock);
    }

    /**
     * Starts the rehearsal of a plan, or returns the running one if that tests the same.
     *
     * @param node empty to let the coordinator choose
     */
    public CompletableFuture<Rehearsal> start(String requestId, String planRef, String node, String by) {
        return proposer.prepare(() -> repeated(requestId), () -> {
            if (config.inventory().cluster(planRef).isPresent()) {
                throw new Refusal(
                        Refusal.Kind.USAGE,
                        "'" + planRef + "' is a cluster; give a plan, or run 'rota plan " + planRef
                                + " --to VERSION --rehearse'");
            }
            Plan plan = state.plan(planRef);
            requireUpgrade(plan);
            Optional<Rehearsal> same = sameRunning(plan, node);
            if (same.isPresent()) {
                return () -> CompletableFuture.completedFuture(same.get());
            }
            requireRehearsable(plan);
            List<String> nodes = config.cluster(plan.cluster()).nodeNames();
            return () -> observer.observe(nodes)
                    .thenCompose(seen -> proposer.submit(
                            () -> repeated(requestId).or(() -> sameRunning(plan, node)),
                            () -> begin(requestId, plan, node, seen, by)));
        });
    }

    private Optional<Rehearsal> sameRunning(Plan plan, String node) {
        return records.all()
                .running(plan.cluster())
                .filter(r -> r.recipeDigest().equals(plan.recipeDigest())
                        && r.hops().equals(RehearsalScope.hops(plan))
                        && (node.isEmpty() || node.equals(r.node())));
    }

    private Rehearsal begin(String requestId, Plan plan, String node, Map<String, NodeObservation> seen, String by)
            throws Refusal {
        requireRehearsable(plan);
        Instant now = records.now();
        // No counter: after a restore of the coordinator, an agent would answer a reused id with an old result.
        String id = "r-" + Digest.sha256(requestId + now).substring(0, 10);
        Rehearsal rehearsal = new Rehearsal(
                id,
                records.all().nextSequence(),
                plan.cluster(),
                plan.product(),
                plan.recipeDigest(),
                plan.id(),
                RehearsalScope.hops(plan),
                RehearsalScope.notTried(plan),
                RehearsalNodes.choose(plan, node, seen, records.all()),
                by,
                now,
                now.plus(timeLimit(plan)).plus(GRACE),
                Optional.empty(),
                Optional.empty());
        dispatcher.created(id);
        proposer.onCommit(dispatcher::dispatch);
        return records.start(requestId, rehearsal);
    }

    private static void requireUpgrade(Plan plan) throws Refusal {
        if (!(plan.operation() instanceof Operation.Upgrade)) {
            throw notRehearsable("only upgrades can be rehearsed, and this plan is a "
                    + plan.operation().label());
        }
    }

    private void requireRehearsable(Plan plan) throws Refusal {
        new ApprovalPolicy(state, config).requireNotRejected(plan);
        Optional<Rehearsal> running = records.all().running(plan.cluster());
        if (running.isPresent()) {
            throw Refusal.of(RehearsalRules.inProgress(running.get()));
        }
        if (RehearsalDispatcher.disturbingRollout(state.get(), plan.cluster()).isPresent()) {
            preconditions.notBusy(plan.cluster());
        }
        preconditions.recipesMatch(config.cluster(plan.cluster()), plan.recipeDigest());
        requireReleases(plan);
        timeLimit(plan);
        long characters = plan.hops().stream()
                .flatMap(hop -> RehearsalScope.of(plan, hop).statements().stream())
                .mapToLong(String::length)
                .sum();
        if (characters > MAX_SQL_CHARACTERS) {
            throw notRehearsable("the plan has more SQL than one rehearsal can take; plan fewer hops");
        }
    }

    private void requireReleases(Plan plan) throws Refusal {
        for (PlannedHop hop : plan.hops()) {
            Release release = state.get()
                    .release(plan.product(), hop.to())
                    .filter(r -> r.artifact().equals(hop.artifact()))
                    .orElseThrow(() -> new Refusal(
                            Refusal.Kind.REFUSED,
                            RefusalCode.STALE_PLAN,
                            "release " + hop.to() + " of " + plan.product()
                                    + " was removed or changed since planning; make a new plan"));
            PlanPreconditions.notWithdrawn(release);
        }
    }

    /** The time-outs of all stages together; refuses a recipe without the section. */
    private Duration timeLimit(Plan plan) throws Refusal {
        return config.recipes()
                .find(plan.product(), plan.recipeDigest())
                .flatMap(Recipe::rehearsal)
                .map(section -> timeLimit(section, plan.hops().size()))
                .orElseThrow(() -> notRehearsable("the plan's revision of the recipe " + plan.product()
                        + " has no section 'rehearsal'; add one, or upgrade agents that lack the current revision"));
    }

    private static Duration timeLimit(RehearsalSpec section, int hops) {
        Duration sum = Duration.ZERO;
        for (var stage : section.stages().entrySet()) {
            int runs = switch (stage.getKey()) {
                case BACKUP, RESTORE, MIXED -> 1;
                case PREVIOUS, ROWS, CENSUS -> 3;
                case ERRORS -> 5;
                case DRILL, LOGIN, RECOUNT -> 0;
                case STOP -> hops + (section.stages().containsKey(RehearsalSpec.Stage.PREVIOUS) ? 2 : 0);
                case SCHEMA -> hops + 1;
                case STAGE, MIGRATE, START, VERIFY -> hops;
            };
            sum = sum.plus(stage.getValue().within().multipliedBy(runs));
        }
        return sum;
    }

    private static Refusal notRehearsable(String sentence) {
        return new Refusal(Refusal.Kind.REFUSED, RefusalCode.NOT_REHEARSABLE, sentence);
    }

    /** Ends a running rehearsal without a verdict. It does not wait for the agent, which may be gone. */
    public CompletableFuture<Rehearsal> cancel(String requestId, String subject, String by) {
        return proposer.submit(() -> repeated(requestId), () -> {
            Rehearsal r = RehearsalLookup.newest(state, subject);
            if (!r.running()) {
                throw notNow("rehearsal " + r.id() + " is not running (" + r.state() + ")");
            }
            proposer.onCommit(dispatcher::dispatch);
            return records.end(
                    requestId,
                    r,
                    RehearsalReport.interrupted(DiagnosticCode.ABORTED.name(), "cancelled by " + by, records.now()));
        });
    }

    /** Lets plans proceed although a rehearsal failed. Repeating it changes nothing. */
    public CompletableFuture<Rehearsal> override(String requestId, String subject, String reason, String by) {
        return proposer.submit(() -> repeated(requestId), () -> {
            Rehearsal r = RehearsalLookup.blocking(state, subject);
            if (!r.ended(RehearsalReport.Outcome.FAILED)) {
                throw notNow("rehearsal " + r.id() + " has not failed (" + r.state()
                        + "); only a failure can be overridden");
            }
            return r.override().isPresent() ? r : records.override(requestId, r, by, reason);
        });
    }

    private static Refusal notNow(String sentence) {
        return new Refusal(Refusal.Kind.REFUSED, RefusalCode.NOT_NOW, sentence);
    }

    /** What the agent of a running rehearsal is doing; empty for one that has ended. */
    public String progress(Rehearsal rehearsal) {
        return dispatcher.progress(rehearsal);
    }

    private Optional<Rehearsal> repeated(String requestId) {
        return Optional.ofNullable(state.get().requests().get(requestId)).flatMap(records.all()::find);
    }
}
