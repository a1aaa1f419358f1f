package dev.rota.agent.step;

import java.time.Duration;
import java.time.Instant;

/**
 * The state of a step. Each state offers only its legal transitions; {@link JobMachine} selects one for each event.
 *
 * <pre>
 *  Asking(i) --already done--------------------------> Asking(i+1) | Finished
 *  Asking(i) --begin--> Working(i) --work ended--> Proving(i) --proven--> Asking(i+1) | Finished
 *                       Working(i) --lost--------> Asking(i), next round
 *  Asking, Working, Proving --fail--> Finished
 * </pre>
 */
public sealed interface JobState {
    /** The facts and timings so far. */
    StepMeasurements ledger();

    /** Calls the function for this kind of state. */
    <R> R match(Cases<R> cases);

    /** One function for each kind of state. */
    interface Cases<R> {
        R asking(Asking s);

        R working(Working s);

        R proving(Proving s);

        R finished(Finished s);
    }

    /**
     * The action's {@code unless} is due to be evaluated. No work of this round has started.
     *
     * @param index the action's index, from 0
     * @param round how often the action's work was lost before
     */
    record Asking(int index, int round, StepMeasurements ledger) implements JobState {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.asking(this);
        }

        Working toWorking(JobEvent.Begin e) {
            return new Working(index, round, e.at(), e.bootId(), ledger.withWait(e.askedMs()));
        }
    }

    /**
     * The action's work may have been started, by this agent process or an earlier one.
     *
     * @param since when the intent was recorded; the action's deadline counts from here
     * @param bootId the boot in which the work started; no process survives from another boot
     */
    record Working(int index, int round, Instant since, String bootId, StepMeasurements ledger) implements JobState {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.working(this);
        }

        Proving toProving(JobEvent.WorkEnded e) {
            return new Proving(index, round, since, e.at(), ledger.withWork(e.spentMs(), e.facts()));
        }

        Asking toAskingAgain() {
            return new Asking(index, round + 1, ledger);
        }
    }

    /**
     * The work has succeeded, and the action's {@code until} is polled until it passes.
     *
     * @param since when the action began
     * @param ended when its work ended; waiting counts from here
     */
    record Proving(int index, int round, Instant since, Instant ended, StepMeasurements ledger) implements JobState {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.proving(this);
        }

        StepMeasurements proven(Instant at) {
            return ledger.withWait(Duration.between(ended, at).toMillis());
        }
    }

    /** The terminal state. */
    record Finished(Verdict verdict, StepMeasurements ledger) implements JobState {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.finished(this);
        }
    }
}
