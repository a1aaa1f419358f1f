package dev.rota.cli.view.admin;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.calendar.FreezesView;
import dev.rota.cli.view.calendar.GlobalPauseView;
import dev.rota.cli.view.calendar.ScheduleView;
import dev.rota.cli.view.catalogue.SourcesView;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.layout.Units;
import dev.rota.cli.view.rollout.RecoveryView;
import dev.rota.cli.view.script.RunView;
import dev.rota.summary.ProblemSummaries;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.Status;

/** Renders the status of the responding coordinator and all clusters. */
public final class StatusView {
    private StatusView() {}

    public static String text(Status status, Page page) {
        Text text = new Text(page)
                .line(page.paint(Tone.STRONG, "coordinator " + TextWidth.orDash(status.getCoordinator())))
                .field("version", status.getVersion())
                .field("leader", leader(status), status.getLeaderName().isEmpty() ? Tone.BAD : Tone.PLAIN)
                .field("journal", "term " + status.getTerm() + ", index " + status.getCommittedIndex());
        if (status.getCoordinatorsCount() > 1) {
            text.field("coordinators", CoordinatorsView.brief(status.getCoordinatorsList()));
        }
        if (status.getMayBeOld()) {
            text.line("").line(page.paint(Tone.BAD, CoordinatorsView.OLD));
        }
        text.line("");
        calendar(status, text);
        if (status.getClustersList().isEmpty()) {
            text.paragraph(0, "No clusters. To add the first node, run: rota tokens create");
            return CoordinatorsView.problems(text, status.getCoordinatorsList()).toString();
        }
        Table table = Table.of(
                Column.left("CLUSTER"),
                Column.left("RECIPE"),
                Column.right("NODES"),
                Column.right("SERVING"),
                Column.right("CONNECTED"),
                Column.folded("VERSIONS", 8),
                Column.left("ROLLOUT"),
                Column.left("STATE"));
        status.getClustersList()
                .forEach(cluster -> table.row(
                        Cell.of(cluster.getName()),
                        Cell.of(cluster.getRecipe()),
                        Cell.of(cluster.getNodes()),
                        serving(cluster),
                        share(cluster.getConnected(), cluster),
                        Cell.of(
                                String.join(", ", cluster.getVersionsList()),
                                cluster.getVersionsCount() > 1 ? Tone.WARN : Tone.PLAIN),
                        Cell.of(IdFormat.shown(cluster.getActiveRollout())),
                        Cell.state(cluster.getActiveRolloutState())));
        text.table(0, table);
        status.getClustersList().stream()
                .filter(Cluster::hasBarred)
                .forEach(cluster -> ScheduleView.notice(cluster.getActiveRollout(), cluster.getBarred(), text));
        status.getClustersList().stream()
                .filter(cluster -> !cluster.getGoingBack().isEmpty())
                .forEach(cluster -> text.line("")
                        .paragraph(
                                0,
                                "Rollback of " + IdFormat.shown(cluster.getActiveRollout()) + " at this point: "
                                        + TextWidth.printable(cluster.getGoingBack())));
        status.getClustersList().forEach(cluster -> attention(cluster, text));
        if (status.getReleasesCount() > 0) {
            SourcesView.add(status.getReleasesList(), true, text.line(""));
        }
        RunView.unfinished(status.getRunsList(), text);
        return CoordinatorsView.problems(text, status.getCoordinatorsList()).toString();
    }

    /** Adds the calendar conditions that can block several clusters. */
    private static void calendar(Status status, Text text) {
        if (status.hasStandstill()) {
            GlobalPauseView.notice(status.getStandstill(), text);
            text.line("");
        }
        if (!status.getClockProblem().isEmpty()) {
            text.line(text.page().paint(Tone.BAD, "CLOCK_SKEW"))
                    .paragraph(2, TimeFormat.readable(status.getClockProblem(), text.page()))
                    .line("");
        }
        if (status.getFreezesCount() > 0) {
            status.getFreezesList().forEach(freeze -> FreezesView.notice(freeze, text));
            text.line("");
        }
    }

    private static void attention(Cluster cluster, Text text) {
        cluster.getHotFixesList()
                .forEach(fix -> text.line("").field("hot fix", TextWidth.printable(cluster.getName() + ": " + fix)));
        if (cluster.hasMixedSince()) {
            text.line("")
                    .field(
                            cluster.getName(),
                            "mixed versions since "
                                    + TimeFormat.withAge(cluster.getMixedSince(), text.page()) + "; the limit is "
                                    + Units.setting(cluster.getMixedLimitMs()),
                            Tone.WARN);
        }
        if (!cluster.getFinalizePending().isEmpty()) {
            text.line("")
                    .field(
                            cluster.getName(),
                            "the last upgrade is not finalized"
                                    + (cluster.getVersionsCount() > 1 ? "; once every node runs it: " : ": ")
                                    + "rota rollouts finalize " + IdFormat.shown(cluster.getFinalizePending()),
                            Tone.WARN);
        }
        problems(cluster, text);
    }

    private static void problems(Cluster cluster, Text text) {
        if (cluster.getProblemsCount() == 0) {
            return;
        }
        boolean affectsUsers = cluster.getProblemsList().stream().anyMatch(Problem::getAffectsUsers);
        text.line("")
                .line(text.page()
                        .paint(
                                Tone.BAD,
                                TextWidth.printable(cluster.getName() + " needs an operator"
                                        + (affectsUsers ? ", and users may be affected" : ""))));
        ProblemSummaries.shortened(
                        cluster.getProblemsList(), problem -> problem.getCode() + ": " + problem.getSentence())
                .forEach(line -> text.paragraph(2, TimeFormat.readable(line)));
        if (cluster.hasRemedy()) {
            RecoveryView.next(cluster.getName(), cluster.getRemedy(), text);
        } else {
            Problem first = cluster.getProblems(0);
            text.field(
                    "advice", first.getAdvice().isEmpty() ? "" : "for " + first.getCode() + ", " + first.getAdvice());
        }
    }

    private static String leader(Status status) {
        if (status.getLeaderName().isEmpty()) {
            return "none";
        }
        return status.getLeaderName() + (status.getLeader() ? " (this one)" : "");
    }

    /** The serving count. Nodes with a disconnected agent count as unknown. */
    private static Cell serving(Cluster cluster) {
        int silent = cluster.getNodes() - cluster.getConnected();
        return silent <= 0
                ? share(cluster.getServing(), cluster)
                : Cell.of(cluster.getServing() + ", " + silent + " unknown", Tone.WARN);
    }

    private static Cell share(int nodes, Cluster cluster) {
        return Cell.of(Integer.toString(nodes), nodes < cluster.getNodes() ? Tone.WARN : Tone.PLAIN);
    }
}
