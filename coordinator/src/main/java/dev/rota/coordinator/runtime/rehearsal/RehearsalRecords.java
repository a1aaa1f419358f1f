package dev.rota.coordinator.runtime.rehearsal;

import dev.rota.coordinator.domain.rehearsal.HopTrial;
import dev.rota.coordinator.domain.rehearsal.Rehearsal;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.Verdict;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.summary.RehearsalSummary;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes rehearsals to the journal, with their notifications and log lines. Use it inside a transaction. */
final class RehearsalRecords {
    private static final Logger LOG = LoggerFactory.getLogger(RehearsalRecords.class);

    private final Proposer proposer;
    private final Clock clock;

    RehearsalRecords(Proposer proposer, Clock clock) {
        this.proposer = proposer;
        this.clock = clock;
    }

    /** The time, as precise as the journal keeps it. */
    Instant now() {
        return clock.now().truncatedTo(ChronoUnit.MICROS);
    }

    Rehearsals all() {
        return proposer.visibleState().registry().rehearsals();
    }

    Rehearsal start(String requestId, Rehearsal r) throws Refusal {
        store(requestId, r);
        proposer.onCommit(() -> LOG.info("{} was started by {}", title(r), r.by()));
        return r;
    }

    Rehearsal end(String requestId, Rehearsal running, RehearsalReport report) throws Refusal {
        Rehearsal r = running.with(report);
        store(requestId, r);
        boolean hazard = IntStream.range(0, r.hops().size())
                .anyMatch(i -> !new HopTrial(r, i).breakingChanges().isEmpty());
        HopTrial last = new HopTrial(r, r.hops().size() - 1);
        String findings = "";
        if (hazard) {
            findings = "; a schema change rules out a soft upgrade";
        } else if (last.together().verdict() == Verdict.NO) {
            findings = "; the releases do not work together, which rules out a soft upgrade";
        } else if (last.rollback().verdict() == Verdict.NO) {
            findings = "; a rollback needs the backup";
        }
        if (last.intact().verdict() == Verdict.NO) {
            findings += "; the data does not stay intact";
        }
        // The report's message may quote the product's log.
        String result = switch (report.outcome()) {
            case PASSED -> findings.isEmpty() ? " passed" : " " + RehearsalSummary.WITH_FINDINGS;
            case FAILED -> " failed and blocks the upgrade";
            case REFUSED, INTERRUPTED -> " was " + r.state();
        };
        announce(r, r.state(), title(r) + result + findings);
        return r;
    }

    Rehearsal override(String requestId, Rehearsal failed, String by, String reason) throws Refusal {
        Rehearsal r = failed.with(new Rehearsal.AdminOverride(by, reason, now()));
        store(requestId, r);
        announce(r, "overridden", by + " overrode the failed " + title(r) + ": " + reason);
        return r;
    }

    private void store(String requestId, Rehearsal r) throws Refusal {
        CoordinatorState state = proposer.visibleState();
        Rehearsals kept = all().retaining(cluster -> cluster.equals(r.cluster())
                || state.inventory().cluster(cluster).isPresent());
        proposer.propose(
                new Entry.RegistryChanged(requestId, r.id(), state.registry().withRehearsals(kept.with(r))));
    }

    private void announce(Rehearsal r, String event, String text) throws Refusal {
        proposer.propose(
                new Entry.Announced(Entry.Announced.REHEARSAL + r.id() + "/" + event, r.cluster(), text, now()));
        proposer.onCommit(() -> LOG.info("{}", text.replaceAll("\\p{Cntrl}", " ")));
    }

    private static String title(Rehearsal r) {
        return "rehearsal " + r.id() + " of " + r.cluster() + " (" + r.change() + ", on " + r.node() + ")";
    }
}
