package dev.rota.coordinator.rollout.state;

import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.monitoring.CensusBaseline;
import dev.rota.coordinator.domain.monitoring.ExternalCheckResults;
import dev.rota.coordinator.domain.monitoring.ProbeSpan;
import dev.rota.coordinator.domain.plan.Plan;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** An input to the rollout state machine, timestamped by the leader. */
public sealed interface Event {
    /** The time of the event, by the leader's clock. */
    Instant at();

    <R> R accept(Visitor<R> visitor);

    /** Exhaustive dispatch, returning {@code R}. */
    interface Visitor<R> {
        R began(Began event);

        R stepReported(StepReported event);

        R looked(GateObserved event);

        R probed(Probed event);

        R admitted(Admitted event);

        R rechecked(Rechecked event);

        R servedAgain(ServedAgain event);

        R timePassed(TimePassed event);

        R controlled(Controlled event);

        R confirmed(Confirmed event);

        R recipeAdopted(RecipeAdopted event);
    }

    /** The rollout begins. */
    record Began(Instant at) implements Event {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.began(this);
        }
    }

    /** An agent reported the result of a step. */
    record StepReported(StepKey key, StepReport report, Instant at) implements Event {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.stepReported(this);
        }
    }

    /**
     * The cluster was observed for a node's gate.
     *
     * @param view by node; a node that did not answer is missing
     * @param checkResults the results of the external checks
     */
    record GateObserved(
            String node,
            GatePurpose purpose,
            int attempt,
            SortedMap<String, NodeObservation> view,
            ExternalCheckResults checkResults,
            Instant at)
            implements Event {
        public GateObserved {
            view = Collections.unmodifiableSortedMap(new TreeMap<>(view));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.looked(this);
        }
    }

    /**
     * New results of the external probe.
     *
     * @param spans the probes since the previous such event, oldest first
     */
    record Probed(List<ProbeSpan> spans, Instant at) implements Event {
        public Probed {
            spans = List.copyOf(spans);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.probed(this);
        }
    }

    /** The leader has re-evaluated the calendar. */
    record Admitted(CalendarAdmission admission, Instant at) implements Event {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.admitted(this);
        }
    }

    /**
     * The old release has served after the backup that a full stop took when all nodes had stopped.
     *
     * @param undispatched the nodes whose current step no agent has received
     */
    record ServedAgain(List<String> undispatched, Instant at) implements Event {
        public ServedAgain {
            undispatched = List.copyOf(undispatched);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.servedAgain(this);
        }
    }

    /**
     * The nodes were checked again before a node's gate, or before a step that no agent has received. Only the outcome is stored.
     *
     * @param problems why the node must not proceed
     * @param recovered the problems of the baseline that are gone
     * @param census the baselines that were taken, by node
     */
    record Rechecked(
            String node,
            List<GateProblem> problems,
            List<BaselineProblem> recovered,
            Map<String, CensusBaseline> census,
            Instant at)
            implements Event {
        public Rechecked {
            census = Map.copyOf(census);
            problems = List.copyOf(problems);
            recovered = List.copyOf(recovered);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.rechecked(this);
        }
    }

    /**
     * Time has passed, so deadlines are checked.
     *
     * @param clockStep unless zero, the leader's clock was set by that much, and the timers move instead; only the outcome is stored
     */
    record TimePassed(Instant at, Duration clockStep) implements Event {
        public TimePassed(Instant at) {
            this(at, Duration.ZERO);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.timePassed(this);
        }
    }

    /**
     * An operator's command.
     *
     * @param acceptReason why the operator accepts a risk: with {@link Control#RETRY} that the migration counts as done, with
     *     {@link Control#ABORT} that the rollout ends at once; empty for the plain command
     * @param noBackup with a retry or rollback: give up the data that a restore replaces on the stuck nodes
     */
    record Controlled(Control control, String by, String acceptReason, boolean noBackup, Instant at) implements Event {
        /** A command that gives up no data. */
        public Controlled(Control control, String by, String acceptReason, Instant at) {
            this(control, by, acceptReason, false, at);
        }

        /** A plain command. */
        public Controlled(Control control, String by, Instant at) {
            this(control, by, "", at);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.controlled(this);
        }
    }

    /**
     * An operator confirms that manual steps are done or not needed.
     *
     * @param steps the step ids; empty for all that the rollout waits for
     */
    record Confirmed(List<String> steps, String by, Instant at) implements Event {
        public Confirmed {
            steps = List.copyOf(steps);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.confirmed(this);
        }
    }

    /**
     * An admin continues the rollout with another revision of its recipe.
     *
     * @param plan the rollout's plan, adapted to that revision
     * @param sentence what changes, and why
     */
    record RecipeAdopted(Plan plan, String by, String sentence, Instant at) implements Event {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.recipeAdopted(this);
        }
    }

    /** The commands that an operator can give a rollout. */
    enum Control {
        PAUSE,
        RESUME,
        ABORT,
        RETRY,
        /** Rolls back the turns of the stuck nodes, then ends the rollout. */
        ROLLBACK,
        /** Like {@link #ROLLBACK}, but also rolls back every node that was upgraded earlier, most recent first. */
        ROLLBACK_ALL,
        /** Continues without the step, gate or node that caused the hold. */
        SKIP
    }
}
