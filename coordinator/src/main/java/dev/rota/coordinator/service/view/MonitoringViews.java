package dev.rota.coordinator.service.view;

import dev.rota.contract.action.SmokeTest;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.yaml.Units;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.monitoring.MonitoringPolicy;
import dev.rota.coordinator.domain.monitoring.ProbePlan;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.BlockedNode;
import dev.rota.coordinator.rollout.engine.Engine;
import dev.rota.coordinator.rollout.state.Availability;
import dev.rota.coordinator.rollout.state.ProbeLog;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.wire.operator.v1.AlreadyBroken;
import dev.rota.wire.operator.v1.BatchAvailability;
import dev.rota.wire.operator.v1.Blocker;
import dev.rota.wire.operator.v1.Limit;
import dev.rota.wire.operator.v1.Probe;
import dev.rota.wire.operator.v1.ProbeReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Builds the responses that describe external monitoring and its findings. */
public final class MonitoringViews {

    /** How far the committed probe results may lag while the rollout is running. */
    private static final Duration UNCOMMITTED = Duration.ofMinutes(1);

    private MonitoringViews() {}

    static dev.rota.wire.operator.v1.Oversight wire(MonitoringPolicy o) {
        var b = dev.rota.wire.operator.v1.Oversight.newBuilder()
                .setBlockedLimitMs((int) o.blockedLimit().toMillis())
                .setBetweenStableMs((int) o.betweenStable().toMillis())
                .addAllSmokeTests(o.smokeTests())
                .addAllCensus(o.census())
                .setUntested(o.untested())
                .addAllAlreadyBroken(wire(o.known()));
        o.probe().ifPresent(p -> b.setProbe(wire(p)));
        o.metrics().ifPresent(m -> {
            b.setPrometheus(m.prometheus());
            m.gates()
                    .forEach(g -> b.addMetricGatesBuilder()
                            .setName(g.name())
                            .setQuery(g.query())
                            .setAfter(g.canariesOnly() ? "canaries" : "node")
                            .setObserveMs(g.observe().toMillis())
                            .setLimits(g.limits())
                            .setHasBaseline(g.baseline().isPresent()));
        });
        o.budget().downtime().ifPresent(d -> b.setDowntimeBudgetMs((int) d.toMillis()));
        o.budget().failedProbes().ifPresent(b::setFailedProbesBudget);
        o.blockers()
                .forEach(x ->
                        b.addBlockers(Blocker.newBuilder().setName(x.name()).setWhat(x.what())));
        return b.build();
    }

    static List<AlreadyBroken> wire(List<BaselineProblem> known) {
        return known.stream()
                .map(k -> AlreadyBroken.newBuilder()
                        .setNode(k.node())
                        .setCode(k.code())
                        .setSentence(k.sentence())
                        .build())
                .toList();
    }

    private static Probe wire(ProbePlan p) {
        return Probe.newBuilder()
                .setWhat(p.what())
                .setEveryMs((int) p.every().toMillis())
                .setTimeoutMs((int) p.timeout().toMillis())
                .build();
    }

    /** What the probe has measured until now, or until the end of a rollout that has ended; empty when nothing is probed. */
    static Optional<ProbeReport> report(RolloutState s, Instant now) {
        Optional<ProbePlan> plan = s.plan().monitoringPolicy().probe();
        if (plan.isEmpty()) {
            return Optional.empty();
        }
        ProbeLog log = s.monitoring().probe();
        Optional<Instant> ended = s.status().endedAt();
        Instant until = s.status() instanceof RolloutStatus.WaitingForCalendar b ? b.since() : ended.orElse(now);
        boolean late = Duration.between(log.watchedUntil(), until).compareTo(UNCOMMITTED) > 0;
        Availability total = ended.isPresent() || late ? log.until(until, plan.get()) : log.total();
        ProbeReport.Builder b = ProbeReport.newBuilder()
                .setProbe(wire(plan.get()))
                .setTotal(wire(total, plan.get()))
                .setWatchedUntil(TimeCodec.timestamp(log.watchedUntil()))
                .setDown(log.down())
                .setSaid(log.said());
        (ended.isPresent() || late ? log.periodsUntil(until, plan.get().hole()) : log.periods())
                .forEach(p -> b.addPeriodsBuilder()
                        .setKind(p.kind().name().toLowerCase(Locale.ROOT))
                        .setFrom(TimeCodec.timestamp(p.from()))
                        .setTo(TimeCodec.timestamp(p.to())));
        log.batches().forEach((index, a) -> b.addBatches(batch(s.plan(), index, a, plan.get())));
        return Optional.of(b.build());
    }

    private static BatchAvailability batch(Plan plan, int index, Availability a, ProbePlan probe) {
        BatchAvailability.Builder b =
                BatchAvailability.newBuilder().setBatch(Math.max(0, index)).setAvailability(wire(a, probe));
        if (index >= 0 && index < plan.batches().size()) {
            Plan.Batch batch = plan.batches().get(index);
            b.setTitle(batch.title());
            batch.lanes().forEach(l -> b.addNodes(l.node()));
        }
        return b.build();
    }

    private static dev.rota.wire.operator.v1.Availability wire(Availability a, ProbePlan plan) {
        return dev.rota.wire.operator.v1.Availability.newBuilder()
                .setProbes(a.probes())
                .setFailed(a.failed())
                .setUnavailableMs(a.down().toMillis())
                .setLongestGapMs(a.longest().toMillis())
                .setOutages(a.outages())
                .setUnwatchedMs(a.unwatched().toMillis())
                .setHoles(a.holes())
                .setUncertaintyMs(2 * a.outages() * plan.every().toMillis())
                .build();
    }

    /** The limits of a plan's external monitoring. */
    static List<Limit> limits(Plan plan, Optional<Recipe> recipe) {
        MonitoringPolicy o = plan.monitoringPolicy();
        List<Limit> all = new ArrayList<>();
        Duration ofRecipe = recipe.map(r -> r.monitoring().betweenStable()).orElse(o.betweenStable());
        String between = !o.betweenStable().equals(ofRecipe)
                ? "option"
                : o.betweenStable().isZero() ? "built in" : "recipe";
        if (plan.hops().stream().anyMatch(h -> h.mode() == Mode.SOFT)) {
            all.add(limit("between two nodes, stable", o.betweenStable(), between, "the next node is taken out"));
        }
        if (!o.blockers().isEmpty()) {
            boolean own = o.blockedLimit().equals(MonitoringPolicy.BLOCKED_LIMIT);
            all.add(limit(
                    "blocker active",
                    o.blockedLimit(),
                    own ? "built in" : "option",
                    "the rollout is held: " + BlockedNode.CODE));
        }
        o.probe().ifPresent(p -> {
            all.add(limit("outside probe, every", p.every(), "configuration", "the service is probed again"));
            all.add(limit("outside probe, answer", p.timeout(), "configuration", "the probe has failed"));
        });
        o.metrics()
                .ifPresent(m -> all.add(
                        limit("metric gate without data", Engine.PERMIT_RETRY, "built in", "the gate has failed")));
        String held = "the rollout is held: BUDGET_EXCEEDED";
        o.budget().downtime().ifPresent(d -> all.add(limit("total downtime", d, "option", held)));
        o.budget().failedProbes().ifPresent(n -> all.add(limit("failed probes", n + "", "option", held)));
        return all;
    }

    private static Limit limit(String name, Duration value, String source, String then) {
        return limit(name, Units.format(value), source, then);
    }

    private static Limit limit(String name, String value, String source, String then) {
        return Limit.newBuilder()
                .setName(name)
                .setValue(value)
                .setSource(source)
                .setThen(then)
                .build();
    }

    /** Adds the recipe's smoke tests that no node had because a parameter is empty. */
    public static void addTestsOff(Plan plan, Recipe recipe, dev.rota.wire.operator.v1.Plan.Builder to) {
        List<String> running = plan.monitoringPolicy().smokeTests();
        if (running.isEmpty() || !recipe.digest().equals(plan.recipeDigest())) {
            return;
        }
        List<SmokeTest> all = recipe.monitoring().smoke();
        for (SmokeTest test : all) {
            List<String> unset = test.when().keySet().stream()
                    .filter(name -> all.stream()
                            .noneMatch(other -> running.contains(other.name())
                                    && other.when().containsKey(name)))
                    .toList();
            if (!unset.isEmpty()
                    && recipe.parameters().keySet().containsAll(unset)
                    && test.when().values().stream().allMatch(".+"::equals)) {
                to.getOversightBuilder()
                        .addSmokeTestsOffBuilder()
                        .setName(test.name())
                        .addAllParameters(unset);
            }
        }
    }
}
