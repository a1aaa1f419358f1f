package dev.rota.cli.command.catalogue;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.catalogue.SourcesView;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.contract.RefusalCode;
import dev.rota.wire.operator.v1.ClusterReleases;
import dev.rota.wire.operator.v1.ReleaseChecks;
import dev.rota.wire.operator.v1.UpgradeResult;
import dev.rota.wire.operator.v1.UpgradeResults;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;

/** {@code rota upgrade --all}: upgrades each cluster that has a newer release, in turn, and sums up. */
public final class UpgradeSeries {
    private final Set<ExitCode> seen = EnumSet.noneOf(ExitCode.class);
    private final CommandContext context;
    private final OperatorClient client;
    private final Upgrade upgrade;

    /** The upgrade of one cluster to its latest release. */
    public interface Upgrade {
        /** Adds the version, the plan and the rollout to {@code result} as they become known. */
        ExitCode run(UpgradeResult.Builder result) throws IOException, InterruptedException;
    }

    public UpgradeSeries(CommandContext context, OperatorClient client, Upgrade upgrade) {
        this.context = context;
        this.client = client;
        this.upgrade = upgrade;
    }

    /** Returns the exit code of the result that needs attention most. */
    public ExitCode run() {
        ReleaseChecks checks = SourceCommands.check(context, client, "");
        if (!context.json()) {
            context.show(checks, SourcesView::checks);
        }
        // The guard lets the summary follow a Ctrl-C.
        return context.session().interrupts().guard(() -> {
            UpgradeResults.Builder results = UpgradeResults.newBuilder();
            checks.getClustersList().forEach(cluster -> results.addUpgrades(turn(cluster)));
            if (context.json()) {
                context.console().line(results.build());
            } else {
                context.show(results.build(), SourcesView::results);
            }
            return Stream.of(
                            ExitCode.INTERRUPTED,
                            ExitCode.NO_COORDINATOR,
                            ExitCode.INTERNAL,
                            ExitCode.HELD,
                            ExitCode.ROLLOUT_FAILED,
                            ExitCode.NOT_PERMITTED,
                            ExitCode.USAGE,
                            ExitCode.REFUSED,
                            ExitCode.NOT_FOUND,
                            ExitCode.OUTSIDE_WINDOW)
                    .filter(seen::contains)
                    .findFirst()
                    .orElse(ExitCode.DONE);
        });
    }

    private UpgradeResult turn(ClusterReleases cluster) {
        UpgradeResult.Builder result =
                UpgradeResult.newBuilder().setCluster(cluster.getCluster()).setFrom(cluster.getRunning());
        if (!cluster.getProblem().isEmpty()) {
            return end(result.setMessage(cluster.getProblem()), "unknown", ExitCode.NOT_FOUND);
        }
        if (cluster.getAvailableCount() == 0) {
            return end(result, "up-to-date", ExitCode.DONE);
        }
        result.setTo(cluster.getAvailable(cluster.getAvailableCount() - 1));
        if (Thread.interrupted()) {
            seen.add(ExitCode.INTERRUPTED);
        }
        if (seen.contains(ExitCode.INTERRUPTED) || seen.contains(ExitCode.NO_COORDINATOR)) {
            return end(
                    result,
                    "not-tried",
                    seen.contains(ExitCode.INTERRUPTED) ? ExitCode.INTERRUPTED : ExitCode.NO_COORDINATOR);
        }
        if (!context.json()) {
            String title = "== " + TextWidth.printable(cluster.getCluster());
            context.console().print("\n" + context.console().page().paint(Tone.STRONG, title) + "\n");
        }
        try {
            ExitCode exit = upgrade.run(result);
            return end(
                    result,
                    switch (exit) {
                        case DONE -> "upgraded";
                        case ROLLOUT_FAILED -> "failed";
                        case HELD -> "held";
                        case OUTSIDE_WINDOW -> "waiting";
                        case REFUSED -> "declined";
                        case INTERRUPTED -> "interrupted";
                        case INTERNAL, USAGE, NOT_FOUND, NO_COORDINATOR, NOT_PERMITTED -> "unknown";
                    },
                    exit);
        } catch (CommandFailure failure) {
            return failed(result, failure);
        } catch (InterruptedException e) {
            return end(result, "interrupted", ExitCode.INTERRUPTED);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private UpgradeResult failed(UpgradeResult.Builder result, CommandFailure failure) {
        if (Thread.interrupted()) {
            return end(result, "interrupted", ExitCode.INTERRUPTED);
        }
        String code = failure.rotaCode();
        if (RefusalCode.ALREADY_THERE.matches(code)) {
            return end(result.clearTo(), "up-to-date", ExitCode.DONE);
        }
        context.console()
                .note("rota: " + TextWidth.printable(failure.sentence()) + (code.isEmpty() ? "" : " [" + code + "]"));
        failure.hints().forEach(hint -> context.console().note("hint: " + hint));
        // After a lost connection, the plan may have been applied.
        boolean refused = result.getRollout().isEmpty()
                && failure.exitCode() != ExitCode.NO_COORDINATOR
                && failure.exitCode() != ExitCode.INTERNAL;
        return end(
                result.setCode(code).setMessage(failure.sentence()),
                refused ? "refused" : "unknown",
                failure.exitCode());
    }

    private UpgradeResult end(UpgradeResult.Builder result, String state, ExitCode exit) {
        seen.add(exit);
        return result.setResult(state).setExitCode(exit.code()).build();
    }
}
