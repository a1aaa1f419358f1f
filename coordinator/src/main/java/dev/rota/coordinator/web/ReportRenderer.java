package dev.rota.coordinator.web;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.web.view.Timeline;
import dev.rota.coordinator.web.view.TurnOrder;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.HtmlReport;
import dev.rota.wire.operator.v1.Rollout;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.zip.GZIPOutputStream;

/** Renders a rollout as one page that needs no other file and runs no script. */
public final class ReportRenderer {
    private final ConsoleServices services;

    public ReportRenderer(ConsoleServices services) {
        this.services = services;
    }

    /** Compressed, since the page of 1,000 nodes comes close to gRPC's limit on a message. */
    public CompletableFuture<HtmlReport> compressed(Identity caller, GetRolloutRequest q) {
        return services.api()
                .rollouts()
                .get(caller, q)
                .thenCompose(rollout -> html(caller, rollout)
                        .thenApply(html -> HtmlReport.newBuilder()
                                .setRollout(rollout.getId())
                                .setHtmlGzip(gzip(html))
                                .build()));
    }

    CompletableFuture<String> html(Identity caller, Rollout rollout) {
        return services.queries().context(caller, rollout.getId()).thenApply(context -> {
            Instant now = services.clock().now();
            List<Timeline> timelines =
                    Lists.partition(new TurnOrder(rollout, context.plan()).nodes(), TurnOrder.PER_PAGE).stream()
                            .map(nodes -> new Timeline(rollout, nodes, now))
                            .toList();
            return Templates.render(
                    "report",
                    Map.of(
                            "rollout",
                            rollout,
                            "plan",
                            context.plan(),
                            "timelines",
                            timelines,
                            "now",
                            now,
                            "css",
                            Templates.asset("console.css")));
        });
    }

    private static ByteString gzip(String html) {
        ByteString.Output bytes = ByteString.newOutput();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(html.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteString();
    }
}
