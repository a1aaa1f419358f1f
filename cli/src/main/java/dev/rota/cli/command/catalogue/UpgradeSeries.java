package dev.rota.cli.command.catalogue;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.catalogue.SeriesView;
import dev.rota.cli.view.catalogue.SourcesView;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.summary.PlanSummary;
import dev.rota.wire.operator.v1.ClusterReleases;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.ReleaseChecks;
import dev.rota.wire.operator.v1.UpgradeResult;
import dev.rota.wire.operator.v1.UpgradeResults;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** {@code rota upgrade --all}: plans the upgrade of each cluster that has a newer release, asks once, and runs them in turn. */
public final class UpgradeSeries {
    /** The exit code of the series is the first of these that a cluster has. */
    private static final List<ExitCode> BY_URGENCY = List.of(
            ExitCode.INTERRUPTED,
            ExitCode.NO_COORDINATOR,
            ExitCode.INTERNAL,
            ExitCode.HELD,
            ExitCode.ROLLOUT_FAILED,
            ExitCode.NOT_PERMITTED,
            ExitCode.USAGE,
            ExitCode.REFUSED,
            ExitCode.NOT_FOUND,
            ExitCode.OUTSIDE_WINDOW);

    private final Set<ExitCode> seen = EnumSet.noneOf(ExitCode.class);
    private final UpgradeResults.Builder results = UpgradeResults.newBuilder();
    private final Map<String, Plan> plans = new HashMap<>();
    private final CommandContext context;
    private final OperatorClient client;
    private final Upgrade upgrade;
    private final boolean confirmed;

    /** The upgrade of one cluster to its latest release. */
    public interface Upgrade {
        /** Adds the version to {@code result}. Empty after Ctrl-C. */
        Optional<Plan> plan(UpgradeResult.Builder result) throws IOException, InterruptedException;

        /** Adds the rollout to {@code result}, and follows it. */
        ExitCode apply(Plan plan, UpgradeResult.Builder result);
    }

    private interface Attempt {
        void run() throws IOException, InterruptedException;
    }

    /** It asks nothing if it is {@code confirmed} with {@code --yes}. */
    public UpgradeSeries(CommandContext context, OperatorClient client, Upgrade upgrade, boolean confirmed) {
        this.context = context;
        this.client = client;
        this.upgrade = upgrade;
        this.confirmed = confirmed;
    }

    /** Returns the exit code of the result that needs attention most. */
    public ExitCode run() {
        ReleaseChecks checks = SourceCommands.check(context, client, "");
        // The guard lets the results follow a Ctrl-C.
        return context.session().interrupts().guard(() -> {
            checks.getClustersList().forEach(this::plan);
            if (checks.getClustersList().stream().allMatch(cluster -> cluster.getAvailableCount() == 0)) {
                print(SourcesView.checks(checks, context.console().page()));
            } else {
                print(SeriesView.overview(
                        results.getUpgradesList(), plans, context.console().page()));
            }
            ExitCode answer = confirmed || plans.isEmpty() || isCutShort()
                    ? ExitCode.DONE
                    : context.confirm((plans.size() == 1
                                    ? "Apply this plan"
                                    : "Apply these " + plans.size() + " plans, one after the other")
                            + PlanSummary.droppedFixes(plans.values()) + "?");
            results.getUpgradesBuilderList().stream()
                    .filter(result -> plans.containsKey(result.getCluster()))
                    .forEach(result -> apply(result, answer));
            if (context.json()) {
                context.console().line(results.build());
            }
            return BY_URGENCY.stream().filter(seen::contains).findFirst().orElse(ExitCode.DONE);
        });
    }

    private void plan(ClusterReleases cluster) {
        UpgradeResult.Builder result =
                results.addUpgradesBuilder().setCluster(cluster.getCluster()).setFrom(cluster.getRunning());
        if (!cluster.getProblem().isEmpty()) {
            end(result.setMessage(cluster.getProblem()), "unknown", ExitCode.NOT_FOUND);
        } else if (cluster.getAvailableCount() == 0) {
            end(result, "up-to-date", ExitCode.DONE);
        } else {
            result.setTo(cluster.getAvailable(cluster.getAvailableCount() - 1));
            attempt(result, () -> plans.put(cluster.getCluster(), newPlan(result)));
        }
    }

    private Plan newPlan(UpgradeResult.Builder result) throws IOException, InterruptedException {
        Plan plan = upgrade.plan(result).orElseThrow(InterruptedException::new);
        result.setPlan(plan.getId());
        return plan;
    }

    private void apply(UpgradeResult.Builder result, ExitCode answer) {
        attempt(result, () -> {
            ExitCode exit = answer == ExitCode.DONE
                    ? applyOrPlanAgain(Objects.requireNonNull(plans.get(result.getCluster())), result)
                    : answer;
            end(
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
        });
        print(SeriesView.result(result.build(), context.console().page()));
    }

    /** An earlier upgrade of the series may have made the plan stale. The operator's answer also covers a new one that says the same. */
    private ExitCode applyOrPlanAgain(Plan plan, UpgradeResult.Builder result)
            throws IOException, InterruptedException {
        try {
            return upgrade.apply(plan, result);
        } catch (CommandFailure failure) {
            if (!RefusalCode.STALE_PLAN.matches(failure.rotaCode())
                    || !result.getRollout().isEmpty()) {
                throw failure;
            }
            Plan again = newPlan(result);
            boolean saysTheSame = again.getPathList().equals(plan.getPathList())
                    && again.getMode().equals(plan.getMode())
                    && SeriesView.decisions(again).equals(SeriesView.decisions(plan));
            if (!confirmed && !saysTheSame) {
                throw failure;
            }
            return upgrade.apply(again, result);
        }
    }

    private boolean isCutShort() {
        if (Thread.interrupted()) {
            seen.add(ExitCode.INTERRUPTED);
        }
        return seen.contains(ExitCode.INTERRUPTED) || seen.contains(ExitCode.NO_COORDINATOR);
    }

    private void attempt(UpgradeResult.Builder result, Attempt attempt) {
        if (isCutShort()) {
            end(
                    result,
                    "not-tried",
                    seen.contains(ExitCode.INTERRUPTED) ? ExitCode.INTERRUPTED : ExitCode.NO_COORDINATOR);
            return;
        }
        try {
            attempt.run();
        } catch (CommandFailure failure) {
            failed(result, failure);
        } catch (InterruptedException e) {
            end(result, "interrupted", ExitCode.INTERRUPTED);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void failed(UpgradeResult.Builder result, CommandFailure failure) {
        String code = failure.rotaCode();
        if (Thread.interrupted()) {
            end(result, "interrupted", ExitCode.INTERRUPTED);
        } else if (RefusalCode.ALREADY_THERE.matches(code)) {
            end(result.clearTo(), "up-to-date", ExitCode.DONE);
        } else {
            if (context.json()) {
                context.console()
                        .note("rota: " + TextWidth.printable(failure.sentence())
                                + (code.isEmpty() ? "" : " [" + code + "]"));
            }
            failure.hints()
                    .forEach(hint -> context.console()
                            .note("hint for " + TextWidth.printable(result.getCluster()) + ": " + hint));
            // After a lost connection, the plan may have been applied.
            boolean refused = result.getRollout().isEmpty()
                    && failure.exitCode() != ExitCode.NO_COORDINATOR
                    && failure.exitCode() != ExitCode.INTERNAL;
            end(
                    result.setCode(code).setMessage(failure.sentence()),
                    refused ? "refused" : "unknown",
                    failure.exitCode());
        }
    }

    private void end(UpgradeResult.Builder result, String state, ExitCode exit) {
        seen.add(exit);
        result.setResult(state).setExitCode(exit.code());
    }

    private void print(String text) {
        if (!context.json()) {
            context.console().print(text);
        }
    }
}
