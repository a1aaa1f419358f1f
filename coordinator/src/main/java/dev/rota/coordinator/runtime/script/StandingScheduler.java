package dev.rota.coordinator.runtime.script;

import dev.rota.coordinator.calendar.Opening;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.SelfUpgradeExclusion;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.agents.ClockSkewMonitor;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.Runs;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.StandingScript;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the runs of standing scripts on the leader, and reports the openings that they miss. Confined to the event loop. */
public final class StandingScheduler {

    private static final Logger LOG = LoggerFactory.getLogger(StandingScheduler.class);

    private final StateReader state;
    private final Proposer proposer;
    private final StandingScripts scripts;
    private final ClockSkewMonitor clocks;
    private final Clock clock;

    /** When each script is due, for the calendar and the script that it was computed from. Expanding a recurrence rule takes time. */
    private final Map<String, Due> due = new HashMap<>();

    private record Due(StandingScript standing, Calendar calendar, Optional<Opening> opening) {}

    public StandingScheduler(
            StateReader state, Proposer proposer, StandingScripts scripts, ClockSkewMonitor clocks, Clock clock) {
        this.state = state;
        this.proposer = proposer;
        this.scripts = scripts;
        this.clocks = clocks;
        this.clock = clock;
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
                && earlier.isEmpty()
                && scripts.obstacle(standing).isEmpty()
                && state.get().runs().unfinished().size() < Runs.MAX_UNFINISHED) {
            commit(standing, List.of(new Entry.RunStarted("", script, standing.by(), now), served(standing, opening)));
        }
    }

    private boolean continues(Run run) {
        return !run.cleansUp() && !RunActivity.idle(state.get(), run, clock.now());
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
                .or(() -> state.get().runs().blocking(standing.name()).map(run -> "run " + run.id() + " had not ended"))
                .or(() -> Optional.of(RunAdmission.admission(
                                        calendar,
                                        standing.script(),
                                        opening.to().minusMillis(1))
                                .sentence())
                        .filter(why -> !why.isEmpty()))
                .or(() -> SelfUpgradeExclusion.active(state.get()).map(any -> "a self-upgrade had not ended"))
                .orElse("no coordinator could start it");
    }

    private static Entry served(StandingScript standing, Opening opening) {
        return new Entry.StandingChanged(
                "",
                standing.name(),
                Optional.of(standing.servedUntil(opening.from().plusSeconds(1), "")));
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
