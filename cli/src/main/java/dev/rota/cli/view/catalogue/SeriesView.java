package dev.rota.cli.view.catalogue;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.summary.DowntimeForecast;
import dev.rota.summary.PlanSummary;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Requirement;
import dev.rota.wire.operator.v1.UpgradeResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Renders {@code rota upgrade --all}: one table before the upgrades, and a line for each result. */
public final class SeriesView {
    private SeriesView() {}

    /** {@code plans} has the clusters that will be upgraded; the others have their result already. */
    public static String overview(List<UpgradeResult> clusters, Map<String, Plan> plans, Page page) {
        Table table = Table.of(
                Column.left("CLUSTER"),
                Column.left("FROM"),
                Column.left("TO"),
                Column.left("PLAN"),
                Column.folded("DOWNTIME", 20));
        Text details = new Text(page);
        for (UpgradeResult cluster : clusters) {
            Plan plan = plans.get(cluster.getCluster());
            if (plan != null) {
                table.row(
                        Cell.of(cluster.getCluster()),
                        Cell.of(cluster.getFrom()),
                        Cell.of(cluster.getTo()),
                        Cell.of(IdFormat.shown(plan.getId())),
                        Cell.of(DowntimeForecast.of(plan)));
                decisions(plan).forEach(sentence -> details.paragraph(0, about(cluster.getCluster(), sentence)));
            } else if (cluster.getExitCode() != 0) {
                details.paragraph(0, line(cluster));
            }
        }
        String current = clusters.stream()
                .filter(cluster -> !plans.containsKey(cluster.getCluster()) && cluster.getExitCode() == 0)
                .map(UpgradeResult::getCluster)
                .collect(Collectors.joining(", "));
        Text text = plans.isEmpty() ? new Text(page) : new Text(page).table(0, table);
        return (current.isEmpty() ? text : text.paragraph(0, "Up to date: " + current)).toString() + details;
    }

    /** What the operator must know of a plan before agreeing to it. */
    public static List<String> decisions(Plan plan) {
        List<String> sentences = new ArrayList<>(PlanSummary.warnings(plan));
        if (!plan.getOversight().getUntested().isEmpty()) {
            sentences.add(plan.getOversight().getUntested());
        }
        if (!plan.getRollbackObstacle().isEmpty()) {
            sentences.add(plan.getRollbackObstacle());
        }
        plan.getManualList()
                .forEach(step -> sentences.add("manual step " + step.getId() + ", " + PlanSummary.when(step.getWhen())
                        + ": " + step.getTitle()));
        plan.getRequirementsList().stream()
                .filter(Requirement::getRefusesApply)
                .forEach(requirement -> sentences.add(requirement.getSentence()));
        return sentences;
    }

    public static String result(UpgradeResult result, Page page) {
        return new Text(page).paragraph(0, line(result)).toString();
    }

    private static String line(UpgradeResult result) {
        String change = result.getTo().isEmpty() ? "" : " " + result.getFrom() + " -> " + result.getTo();
        return result.getCluster() + change + ": " + result.getResult()
                + (result.getExitCode() == 0 ? "" : detail(result));
    }

    private static String detail(UpgradeResult result) {
        if (!result.getMessage().isEmpty()) {
            return "; " + result.getMessage() + (result.getCode().isEmpty() ? "" : " [" + result.getCode() + "]");
        }
        if (!result.getRollout().isEmpty()) {
            return "; see 'rota rollouts show " + IdFormat.shown(result.getRollout()) + "'";
        }
        return result.getPlan().isEmpty() ? "" : "; see 'rota plan show " + IdFormat.shown(result.getPlan()) + "'";
    }

    /** A node's warning begins with its name, which on a single server is the cluster's. */
    private static String about(String cluster, String sentence) {
        return sentence.startsWith(cluster + ": ") ? sentence : cluster + ": " + sentence;
    }
}
