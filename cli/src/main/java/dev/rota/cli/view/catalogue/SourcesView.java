package dev.rota.cli.view.catalogue;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.ClusterReleases;
import dev.rota.wire.operator.v1.FetchedRelease;
import dev.rota.wire.operator.v1.ReleaseChecks;
import java.util.List;

/** Renders what release sources offer, and what was fetched from them. */
public final class SourcesView {
    /** How many releases a row names, alone and among others. */
    private static final int MAX_NAMED = 8;

    private static final int MAX_NAMED_AMONG = 2;

    private SourcesView() {}

    public static String checks(ReleaseChecks checks, Page page) {
        Text text = new Text(page);
        add(checks.getClustersList(), false, text);
        return (checks.getClustersCount() == 0 ? text.line("No cluster runs a product.") : text).toString();
    }

    /** Adds a line for each cluster, and then their problems and policies. With {@code aged}, a column says when they were checked. */
    public static void add(List<ClusterReleases> clusters, boolean aged, Text text) {
        if (clusters.isEmpty()) {
            return;
        }
        Table table = Table.of(
                Column.left("CLUSTER"),
                Column.left("RUNNING"),
                Column.folded("AVAILABLE", 16),
                aged ? Column.left("CHECKED") : Column.folded("SOURCE", 20));
        for (ClusterReleases r : clusters) {
            String newer = newer(r, clusters.size() == 1 ? MAX_NAMED : MAX_NAMED_AMONG);
            String checked = r.hasCheckedAt() ? TimeFormat.withAge(r.getCheckedAt(), text.page()) : "";
            table.row(
                    Cell.of(r.getCluster()),
                    Cell.of(r.getRunning()),
                    r.getProblem().isEmpty()
                            ? Cell.of(
                                    newer.isEmpty() ? "nothing newer" : newer, newer.isEmpty() ? Tone.PLAIN : Tone.WARN)
                            : Cell.of(newer.isEmpty() ? "unknown" : "unknown; last seen " + newer, Tone.BAD),
                    Cell.of(aged ? checked : r.getSource()));
        }
        text.table(0, table);
        for (ClusterReleases r : clusters) {
            if (!r.getProblem().isEmpty()) {
                text.paragraph(0, "The releases for " + r.getCluster() + " are unknown: " + r.getProblem());
            }
            if (!r.getPolicy().isEmpty()) {
                text.paragraph(
                        0,
                        "Policy of " + r.getCluster() + ": " + TimeFormat.readable(r.getPolicy(), text.page())
                                + (r.getPolicyCode().isEmpty() ? "" : " [" + r.getPolicyCode() + "]"));
            }
        }
    }

    private static String newer(ClusterReleases r, int most) {
        int omitted = Math.max(0, r.getAvailableCount() - most);
        return String.join(", ", r.getAvailableList().subList(omitted, r.getAvailableCount()))
                + (omitted == 0 ? "" : ", and " + omitted + " older");
    }

    public static String fetched(FetchedRelease fetched, Page page) {
        Text text = new Text(page)
                .paragraph(0, fetched.getProduct() + " " + fetched.getVersion() + " from " + fetched.getSource());
        fetched.getDetailsList().forEach(line -> text.paragraph(2, line));
        return text.toString();
    }
}
