package dev.rota.cli.view.rollout;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.calendar.ScheduleView;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.layout.Units;
import dev.rota.cli.view.plan.PlanView;
import dev.rota.cli.view.plan.ReasonView;
import dev.rota.summary.RolloutFacts;
import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.Stall;
import java.time.Duration;

/** Renders a rollout in full, as a summary, or as the acknowledgement of a command. */
public final class RolloutView {
    private RolloutView() {}

    /** The full view: facts, node states, phase durations and any hold. */
    public static String text(Rollout rollout, Page page) {
        Text text = new Text(page);
        addFacts(rollout, text);
        text.heading("Nodes").table(2, nodes(rollout, page));
        ScheduleView.addForecast("Remaining work", rollout.getBinding(), text);
        addResults(rollout, text);
        if (rollout.hasHold()) {
            text.line("");
            HoldView.add(rollout.getHold(), text);
        }
        OutcomeView.add(rollout, text);
        return text.toString();
    }

    /** The summary of a finished rollout. */
    public static String summary(Rollout rollout, Page page) {
        Text text = new Text(page);
        addFacts(rollout, text);
        addResults(rollout, text);
        OutcomeView.add(rollout, text);
        return text.toString();
    }

    /** What the {@link #summary} of a success has beyond the routine; normally empty. */
    public static String remarks(Rollout rollout, Page page) {
        Text text = new Text(page);
        text.add(RolloutFacts.remarks(rollout));
        ReplacedDataView.add(rollout.getReplacedList(), rollout.getRestoreNotesList(), text);
        OutcomeView.add(rollout, text);
        return text.toString();
    }

    /** The state after a recipe was adopted, and how to continue if the rollout is still held. */
    public static String adopted(Rollout rollout, Page page) {
        Text text = new Text(page).add(RolloutFacts.course(rollout, TimeFormat::full));
        if (rollout.hasHold()) {
            HoldView.add(rollout.getHold(), text);
        }
        return acknowledged(rollout, page) + text;
    }

    /** Confirms that evidence was set aside, and shows the answers that a hold has now. */
    public static String dismissed(Rollout rollout, boolean rollbackOnly, Page page) {
        Text text = new Text(page)
                .line("the evidence against rollout " + IdFormat.shown(rollout.getId())
                        + (rollbackOnly ? " no longer restricts its rollback" : " was removed"));
        if (rollout.hasHold()) {
            HoldView.add(rollout.getHold(), text);
        }
        return text.toString();
    }

    /** The state after a command, and how to follow the rollout. */
    public static String acknowledged(Rollout rollout, Page page) {
        String id = IdFormat.shown(rollout.getId());
        Text text = new Text(page)
                .line("rollout " + id + " of " + TextWidth.orDash(rollout.getCluster()) + ": " + state(rollout, page));
        ScheduleView.addWaits(rollout, text);
        if (!rollout.hasEndedAt()) {
            ScheduleView.addAhead(rollout, text);
            text.line("follow it with: rota rollouts watch " + id);
        } else {
            addUnknownSteps(rollout, text);
        }
        return text.toString();
    }

    private static void addUnknownSteps(Rollout rollout, Text text) {
        for (NodeProgress node : rollout.getNodesList()) {
            node.getStepsList().stream()
                    .reduce((earlier, later) -> later)
                    .filter(step -> step.getOutcome().equals("unknown"))
                    .ifPresent(step -> text.line("the outcome of the " + step.getPhase() + " step of " + node.getNode()
                            + " is unknown, and the agent of " + step.getExecutor()
                            + " continues it if it can; see: rota doctor " + rollout.getCluster()));
        }
    }

    private static void addFacts(Rollout rollout, Text text) {
        Page page = text.page();
        text.line(page.paint(Tone.STRONG, "rollout " + IdFormat.shown(rollout.getId())) + " " + state(rollout, page))
                .field("cluster", PlanView.cluster(rollout.getCluster(), rollout.getProduct()))
                .field("operation", rollout.getDescription())
                .field("path", RolloutFacts.path(rollout))
                .field("mode", rollout.getMode())
                .field("reason", rollout.hasReason() ? ReasonView.inline(rollout.getReason()) : "")
                .field("plan", IdFormat.shown(rollout.getPlanId()))
                .field("rollback of", rollout.getRollbackOf())
                .field("started", started(rollout))
                .field("ended", rollout.hasEndedAt() ? TimeFormat.full(rollout.getEndedAt()) : "")
                .field("duration", TimeFormat.took(rollout.getStartedAt(), rollout.getEndedAt(), page))
                .field("product", share(rollout.getProductMs()))
                .field("held", rollout.getHeldMs() == 0 ? "" : share(rollout.getHeldMs()))
                .field("overhead", share(rollout.getOverheadMs()))
                .field("steps", rollout.getStepsDone() + " of " + rollout.getStepsTotal())
                .add(RolloutFacts.course(rollout, TimeFormat::full));
        ScheduleView.add(rollout, text);
        if (rollout.hasMixedSince()) {
            text.field(
                    "mixed",
                    "two versions running since " + TimeFormat.withAge(rollout.getMixedSince(), page)
                            + (rollout.getMixedTooLong() ? ", over the limit of " : "; the limit is ")
                            + Units.setting(rollout.getMixedLimitMs()),
                    rollout.getMixedTooLong() ? Tone.BAD : Tone.WARN);
        }
        if (rollout.hasStalled()) {
            text.field("STALLED", stalled(rollout.getStalled(), page), Tone.BAD);
        }
    }

    /** One line with the overdue work, the stall's start and its likely cause. */
    static String stalled(Stall stall, Page page) {
        return "since " + TimeFormat.withAge(stall.getSince(), page) + ": " + stall.getSubject()
                + " is overdue; likely cause: " + stall.getCause();
    }

    private static String state(Rollout rollout, Page page) {
        String state = RolloutFacts.state(rollout);
        return page.paint(Tone.of(state), TextWidth.orDash(state));
    }

    private static String started(Rollout rollout) {
        String by = rollout.getStartedBy().isEmpty() ? "" : " by " + rollout.getStartedBy();
        return rollout.hasStartedAt() ? TimeFormat.full(rollout.getStartedAt()) + by : "";
    }

    private static String share(long ms) {
        return Units.elapsed(Duration.ofMillis(ms)) + " (" + ms + " ms)";
    }

    private static Table nodes(Rollout rollout, Page page) {
        Table table = Table.of(
                Column.left("NODE"),
                Column.left("STATE"),
                Column.right("FOR"),
                Column.right("ATTEMPT"),
                Column.left("SERVICE"),
                Column.folded("DETAIL", 12));
        for (NodeProgress node : rollout.getNodesList()) {
            table.row(
                    Cell.of(node.getNode()),
                    Cell.state(RolloutFacts.state(rollout, node)),
                    Cell.of(node.hasSince() && !rollout.hasEndedAt() ? TimeFormat.age(node.getSince(), page) : ""),
                    Cell.of(node.getAttempt() == 0 ? "" : Integer.toString(node.getAttempt())),
                    node.getOutOfService() ? Cell.of("out", Tone.WARN) : Cell.of("in"),
                    Cell.of(node.getDetail()));
        }
        return table;
    }

    private static void addResults(Rollout rollout, Text text) {
        text.add(RolloutFacts.results(rollout));
        text.add(RolloutFacts.remarks(rollout));
        if (rollout.hasProbe()) {
            text.add(RolloutFacts.probe(rollout.getProbe()));
        }
        for (Table table : PhaseTable.of(rollout, text.page().indented(2))) {
            text.heading("Phases, milliseconds").table(2, table);
        }
        ReplacedDataView.add(rollout.getReplacedList(), rollout.getRestoreNotesList(), text);
    }
}
