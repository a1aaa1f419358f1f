package dev.rota.cli.view.catalogue;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.ClusterReleases;
import dev.rota.wire.operator.v1.FetchedRelease;
import dev.rota.wire.operator.v1.ReleaseChecks;

/** Renders what release sources offer, and what was fetched from them. */
public final class SourcesView {
    private static final int MAX_NAMED = 8;

    private SourcesView() {}

    public static String checks(ReleaseChecks checks, Page page) {
        Text text = new Text(page);
        checks.getClustersList().forEach(cluster -> add(cluster, text));
        return (checks.getClustersCount() == 0 ? text.line("No cluster runs a product.") : text).toString();
    }

    public static void add(ClusterReleases r, Text text) {
        text.line(text.page().paint(Tone.STRONG, "releases for " + TextWidth.printable(r.getCluster())))
                .field("running", r.getRunning());
        int omitted = Math.max(0, r.getAvailableCount() - MAX_NAMED);
        String newer = String.join(", ", r.getAvailableList().subList(omitted, r.getAvailableCount()))
                + (omitted == 0 ? "" : ", and " + omitted + " older");
        if (r.getProblem().isEmpty()) {
            text.field("available", newer.isEmpty() ? "nothing newer" : newer);
        } else {
            text.field("available", "unknown: " + r.getProblem(), Tone.BAD).field("last seen", newer);
        }
        text.field("source", r.getSource())
                .field("checked", r.hasCheckedAt() ? TimeFormat.withAge(r.getCheckedAt(), text.page()) : "");
        String policy = TimeFormat.readable(r.getPolicy(), text.page());
        text.field(
                "policy",
                r.getPolicyCode().isEmpty() ? policy : policy + " [" + r.getPolicyCode() + "]",
                r.getPolicyCode().isEmpty() ? Tone.PLAIN : Tone.WARN);
    }

    public static String fetched(FetchedRelease fetched, Page page) {
        Text text = new Text(page)
                .paragraph(0, fetched.getProduct() + " " + fetched.getVersion() + " from " + fetched.getSource());
        fetched.getDetailsList().forEach(line -> text.paragraph(2, line));
        return text.toString();
    }
}
