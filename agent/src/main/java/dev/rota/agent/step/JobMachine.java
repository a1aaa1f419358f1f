package dev.rota.agent.step;

import java.time.Instant;

/** The pure state machine of a step. An invalid event yields a rejection rather than an exception. */
public final class JobMachine {
    private final int actions;

    /** Creates the machine for a step with zero or more actions. */
    public JobMachine(int actions) {
        this.actions = actions;
    }

    /** The state in which a step begins. */
    public JobState begin(Instant now) {
        return to(0, StepMeasurements.begin(now));
    }

    /** The state after an event. */
    public JobTransition next(JobState state, JobEvent event) {
        return state.match(new JobState.Cases<>() {
            @Override
            public JobTransition asking(JobState.Asking s) {
                if (event instanceof JobEvent.AlreadyDone e) {
                    return new JobTransition.To(to(s.index() + 1, s.ledger().withWait(e.askedMs())));
                }
                return event instanceof JobEvent.Begin e
                        ? new JobTransition.To(s.toWorking(e))
                        : failOrReject(s, event);
            }

            @Override
            public JobTransition working(JobState.Working s) {
                if (event instanceof JobEvent.WorkEnded e) {
                    return new JobTransition.To(s.toProving(e));
                }
                return event instanceof JobEvent.Lost
                        ? new JobTransition.To(s.toAskingAgain())
                        : failOrReject(s, event);
            }

            @Override
            public JobTransition proving(JobState.Proving s) {
                return event instanceof JobEvent.Proven e
                        ? new JobTransition.To(to(s.index() + 1, s.proven(e.at())))
                        : failOrReject(s, event);
            }

            @Override
            public JobTransition finished(JobState.Finished s) {
                return rejected(s, event);
            }
        });
    }

    private JobState to(int index, StepMeasurements ledger) {
        return index < actions
                ? new JobState.Asking(index, 0, ledger)
                : new JobState.Finished(Verdict.done(""), ledger);
    }

    private static JobTransition failOrReject(JobState state, JobEvent event) {
        return event instanceof JobEvent.Fail e
                ? new JobTransition.To(new JobState.Finished(e.verdict(), state.ledger()))
                : rejected(state, event);
    }

    private static JobTransition rejected(JobState state, JobEvent event) {
        return new JobTransition.Rejected(event.getClass().getSimpleName() + " does not fit "
                + state.getClass().getSimpleName());
    }
}
