package dev.rota.coordinator.runtime.script;

import dev.rota.coordinator.calendar.Opening;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.SelfUpgradeExclusion;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.agents.ClockSkewMonitor;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.release.PolicyPlans;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunEvent;
import dev.rota.coordinator.script.Runs;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.StandingScript;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts unattended work on the leader, in the order of the {@link WorkQueue}: the runs of standing scripts, and then the upgrades of release
 * policies. Reports the openings that a script misses. Confined to the event loop.
 */
public final class Scheduler {

    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);

    /** A window that is changed this soon after a run has started does not repeat that run. */
    private static final Duration SAME_NIGHT = Duration.ofHours(12);

    private final StateReader state;
    private final Proposer proposer;
    private final ClusterConfig config;
    private final WorkQueue queue;
    private final StandingScripts scripts;
    private final ClockSkewMonitor clocks;
    private final Clock clock;

    /** When each script is due, for the calendar and the script that it was computed from. Expanding a recurrence rule takes time. */
    private final Map<String, Due> due = new HashMap<>();

    /** What each script that is due has last waited for on its cluster. */
    private final Map<String, String> queued = new HashMap<>();

    private Optional<PolicyPlans> policies = Optional.empty();

    private record Due(StandingScript standing, Calendar calendar, Optional<Opening> opening) {}

    public Scheduler(
            StateReader state,
            ClusterConfig config,
            Proposer proposer,
            StandingScripts scripts,
            ClockSkewMonitor clocks,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.queue = new WorkQueue(config);
        this.proposer = proposer;
        this.scripts = scripts;
        this.clocks = clocks;
        this.clock = clock;
    }

    /** Until this is called, no release policy runs. */
    public void use(PolicyPlans plans) {
        policies = Optional.of(plans);
    }

    /** Call it on the leader. */
    public void tick() {
        CoordinatorState committed = state.get();
        due.keySet().retainAll(committed.runs().standing().keySet());
        boolean settled = proposer.tip()
                .filter(tip ->
                        tip.runs().equals(committed.runs()) && tip.calendar().equals(committed.calendar()))
                .isPresent();
        if (!settled || clocks.problem().isPresent()) {
            return;
        }
        for (StandingScript standing : committed.runs().standing().values()) {
            due(standing, committed.calendar())
                    .filter(opening -> !standing.paused() && !clock.now().isBefore(opening.from()))
                    .ifPresent(opening -> serve(standing, opening));
        }
        policies.ifPresent(plans -> config.releases()
                .policies()
                .forEach((name, policy) -> config.inventory()
                        .cluster(name)
                        .ifPresent(cluster ->
                                plans.advance(cluster, policy, upgrade -> queue.busy(tip(), upgrade, clock.now())))));
    }

    /** Includes the runs that this tick has started. */
    private CoordinatorState tip() {
        return proposer.tip().orElseGet(state::get);
    }

    private Optional<Opening> due(StandingScript standing, Calendar calendar) {
        Due known = due.get(standing.name());
        if (known == null
                || !known.standing().equals(standing)
                || !known.calendar().equals(calendar)) {
            known = new Due(standing, calendar, scripts.due(standing));
            due.put(standing.name(), known);
        }
        return known.opening();
    }

    private void serve(StandingScript standing, Opening opening) {
        Instant now = clock.now();
        Script script = scripts.toRun(standing).once(opening.from().toString());
        Optional<Run> earlier = state.get().runs().blocking(standing.name());
        boolean open =
                RunAdmission.admission(state.get().calendar(), script, now).open(now)
                        && SelfUpgradeExclusion.active(state.get()).isEmpty();
        if (!opening.covers(now)) {
            missed(standing, opening);
        } else if (state.get().runs().done(script).isPresent()
                || (open && earlier.filter(this::continues).isPresent())) {
            // A run that has waited for this opening uses it. A second one would repeat its work.
            commit(standing, List.of(served(standing, opening)));
        } else if (open
                && earlier.filter(run -> !hasFailed(run)).isEmpty()
                && scripts.obstacle(standing).isEmpty()
                && !isQueued(script)
                && (earlier.isPresent() || tip().runs().unfinished().size() < Runs.MAX_UNFINISHED)) {
            commit(
                    standing,
                    earlier.map(run -> List.of(superseded(run)))
                            .orElseGet(() -> List.of(
                                    new Entry.RunStarted("", script, standing.by(), now), served(standing, opening))));
        }
    }

    private boolean isQueued(Script script) {
        Optional<String> busy = queue.busy(tip(), script, clock.now());
        queued.compute(script.name(), (name, before) -> busy.orElse(null));
        return busy.isPresent();
    }

    private static boolean hasFailed(Run run) {
        return run.awaitsAnswer() && run.commands().settled();
    }

    /** The failure of an earlier run has been reported, and its cause may be gone. */
    private Entry superseded(Run failed) {
        String by = RolloutStatus.Aborted.BY_SCHEDULER;
        RunEvent answer =
                failed.ended() ? new RunEvent.Confirmed(by, clock.now()) : new RunEvent.Aborted(by, clock.now());
        return new Entry.RunChanged("", failed.id(), failed.revision(), answer);
    }

    private boolean continues(Run run) {
        return !run.cleansUp() && !queue.idle(state.get(), run, clock.now());
    }

    /** After a long outage, one notification stands for all openings that are over. */
    private void missed(StandingScript standing, Opening opening) {
        Instant now = clock.now();
        String sentence = "script " + standing.name() + " missed the opening at " + opening.from() + ": "
                + cause(standing, opening);
        Instant next = RunAdmission.opening(state.get().calendar(), standing.script(), now)
                .map(Opening::from)
                .filter(now::isAfter)
                .orElse(now);
        commit(
                standing,
                List.of(
                        ScriptNotices.missed(standing.script(), opening.from(), sentence, now),
                        new Entry.StandingChanged(
                                "", standing.name(), Optional.of(standing.servedUntil(next, sentence)))));
    }

    private String cause(StandingScript standing, Opening opening) {
        Calendar calendar = state.get().calendar();
        return scripts.obstacle(standing)
                .or(() -> state.get()
                        .runs()
                        .blocking(standing.name())
                        .filter(run -> !hasFailed(run))
                        .map(run -> "run " + run.id() + " had not ended"))
                .or(() -> Optional.of(RunAdmission.admission(
                                        calendar,
                                        standing.script(),
                                        opening.to().minusMillis(1))
                                .sentence())
                        .filter(why -> !why.isEmpty()))
                .or(() -> SelfUpgradeExclusion.active(state.get()).map(any -> "a self-upgrade had not ended"))
                .or(() -> Optional.ofNullable(queued.remove(standing.name())))
                .orElse("no coordinator could start it");
    }

    private Entry served(StandingScript standing, Opening opening) {
        Instant until = Collections.min(List.of(opening.to(), clock.now().plus(SAME_NIGHT)));
        return new Entry.StandingChanged("", standing.name(), Optional.of(standing.servedUntil(until, "")));
    }

    private void commit(StandingScript standing, List<Entry> entries) {
        proposer.after(
                proposer.runNow(() -> {
                    for (Entry entry : entries) {
                        proposer.propose(entry);
                    }
                    return entries;
                }),
                () -> {},
                failure -> LOG.warn("standing script {}: {}", standing.name(), Futures.reason(failure)));
    }
}
