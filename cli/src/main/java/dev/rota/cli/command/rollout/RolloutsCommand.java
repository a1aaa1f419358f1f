package dev.rota.cli.command.rollout;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandGroup;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.base.WindowZones;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.rollout.RolloutView;
import dev.rota.cli.view.rollout.RolloutsView;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.HtmlReport;
import dev.rota.wire.operator.v1.ListRolloutsRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutList;
import dev.rota.wire.operator.v1.WebConsoleGrpc;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota rollouts}: lists, shows, reports on and watches rollouts. */
@Command(
        name = "rollouts",
        header = "List, show, follow and control rollouts.",
        description = "Inspect rollouts, follow their progress, and pause, resume, abort or resolve them.")
public final class RolloutsCommand extends CommandGroup {

    @Command(
            name = "list",
            header = "List rollouts.",
            description = "List the rollouts of one cluster or of all clusters.",
            footer = {"  rota rollouts list", "  rota rollouts list chat --active"})
    public static final class List extends RemoteCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "CLUSTER",
                defaultValue = "",
                description = "Only this cluster. Default: all.")
        String cluster = "";

        @Option(names = "--active", description = "Only rollouts that have not ended.")
        boolean active;

        @Override
        protected ExitCode run(OperatorClient client) {
            ListRolloutsRequest request = ListRolloutsRequest.newBuilder()
                    .setCluster(cluster)
                    .setActiveOnly(active)
                    .build();
            RolloutList rollouts = client.call(OperatorGrpc.getListRolloutsMethod(), request);
            boolean waits = rollouts.getRolloutsList().stream().anyMatch(Rollout::hasBarred);
            return context()
                    .show(
                            rollouts,
                            (shown, page) -> RolloutsView.text(
                                    shown, waits ? page.in(context().clocks(client, WindowZones.ANY)) : page));
        }
    }

    @Command(
            name = "show",
            header = "Show one rollout.",
            description =
                    "Show a rollout: the state of each node, the duration of each phase, and the cause of any hold.",
            footer = {"  rota rollouts show chat", "  rota rollouts show 7c1d90 --output json"})
    public static final class Show extends OneRollout {
        @Override
        protected ExitCode run(OperatorClient client) {
            return context().show(client, rollout(client), RolloutView::text);
        }
    }

    @Command(
            name = "report",
            header = "Report a rollout's measurements.",
            description = "Report a rollout's duration, the product's share of it, the outside probe's results in total"
                    + " and per batch, and the duration of each phase. For a rollout in progress, report the figures"
                    + " so far.",
            footer = {
                "  rota rollouts report chat",
                "  rota rollouts report 7c1d90 --output json",
                "  rota rollouts report chat --html chat.html"
            })
    public static final class Report extends OneRollout {
        @Option(
                names = "--html",
                paramLabel = "FILE",
                description = "Write a self-contained page with the timeline to this file, replacing it.")
        @Nullable Path html;

        @Override
        public void validate() {
            if (html != null
                    && (Files.isDirectory(html)
                            || !Files.isDirectory(html.toAbsolutePath().resolveSibling("")))) {
                throw CommandFailure.of(ExitCode.USAGE, "--html needs a file in an existing directory, found " + html);
            }
        }

        @Override
        protected ExitCode run(OperatorClient client) throws IOException {
            return html == null ? context().show(client, rollout(client), RolloutView::summary) : write(client, html);
        }

        private ExitCode write(OperatorClient client, Path file) throws IOException {
            HtmlReport report = client.call(
                    WebConsoleGrpc.getGetHtmlReportMethod(),
                    GetRolloutRequest.newBuilder().setRollout(name()).build());
            try (InputStream page = new GZIPInputStream(report.getHtmlGzip().newInput())) {
                Files.write(file, page.readAllBytes());
            }
            return context()
                    .show(
                            report.toBuilder()
                                    .clearHtmlGzip()
                                    .setFile(file.toString())
                                    .build(),
                            (shown, page) ->
                                    "wrote the report of " + shown.getRollout() + " to " + shown.getFile() + "\n");
        }
    }

    @Command(
            name = "watch",
            header = "Follow a rollout until it ends.",
            description =
                    "Follow a rollout: a live view on a terminal, otherwise one line per change. Exits with 7 if the"
                            + " rollout needs an operator, and with 6 if it failed, was aborted or was rolled back."
                            + " Interrupting the command does not affect the rollout.",
            footer = {"  rota rollouts watch chat", "  rota rollouts watch 7c1d90 --output json"})
    public static final class Watch extends OneRollout {
        @Override
        protected ExitCode run(OperatorClient client) {
            return context().follow(client, rollout(client));
        }
    }

    abstract static class OneRollout extends RemoteCommand {
        @Parameters(
                paramLabel = "ROLLOUT",
                description = "A rollout id or id prefix, or a cluster (its active rollout, otherwise its newest).")
        String name = "";

        /** The rollout, if it is in one of these states. */
        final Optional<Rollout> inState(OperatorClient client, String... states) {
            return Optional.of(rollout(client)).filter(rollout -> Set.of(states).contains(rollout.getState()));
        }

        final String name() {
            return name;
        }

        final Rollout rollout(OperatorClient client) {
            return client.rollout(name);
        }
    }
}
