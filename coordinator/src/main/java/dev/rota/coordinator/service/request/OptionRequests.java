package dev.rota.coordinator.service.request;

import static dev.rota.coordinator.service.request.Requests.usage;

import dev.rota.contract.ClusterLimits;
import dev.rota.contract.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.TurnCommands;
import dev.rota.coordinator.domain.monitoring.Budget;
import dev.rota.coordinator.domain.monitoring.MonitoringPolicy;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.CountOrPercent;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.domain.plan.RestorePolicy;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Names;
import dev.rota.internal.CommandDefinition;
import dev.rota.internal.release.ImageNames;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads and validates the rollout options of a request. */
final class OptionRequests {
    private static final int MAX_CANARIES = 50;
    private static final int MAX_NAME = 255;
    private static final Duration LONGEST = Duration.ofHours(24);

    private OptionRequests() {}

    static RolloutOptions of(CreatePlanRequest q) throws Refusal {
        Optional<Mode> mode = Mode.of(q.getMode());
        if (!q.getMode().isEmpty() && mode.isEmpty()) {
            throw usage("the mode must be soft or full-stop, not '" + q.getMode() + "'");
        }
        return new RolloutOptions(
                mode,
                new RolloutOptions.GateOverrides(
                        gate("wait", q.hasGateWaitMs(), q.getGateWaitMs(), 0),
                        gate("stable", q.hasGateStableMs(), q.getGateStableMs(), 0),
                        gate("retry", q.hasGateRetryMs(), q.getGateRetryMs(), 0),
                        gate("every", q.hasGateEveryMs(), q.getGateEveryMs(), 10)),
                bound("max-unavailable", q.getMaxUnavailable(), q.getMaxUnavailablePercent()),
                bound("min-serving", q.getMinServing(), q.getMinServingPercent()),
                canaries(q),
                failure(q),
                mixedLimit(q.getMixedLimitMs()),
                monitoringPolicy(q),
                binding(q),
                repository(q.getImage()),
                new NodeSelection(nodes("--nodes", q.getNodesList()), nodes("--exclude", q.getExcludeList())),
                q.getDeferFinalize(),
                q.getWatchDrained(),
                RestorePolicy.UNGUARDED,
                commands(q));
    }

    /** The commands as the request spells them, {@code none} included. */
    static TurnCommands givenCommands(CreatePlanRequest q) {
        return TurnCommands.named(q.getBeforeTurn(), q.getWhileStopped(), q.getAfterTurn());
    }

    private static TurnCommands commands(CreatePlanRequest q) throws Refusal {
        TurnCommands given = givenCommands(q);
        for (Map.Entry<Phase, String> command : given.names().entrySet()) {
            if (!Names.valid(command.getValue())) {
                throw usage("--" + command.getKey().label()
                        + " takes the name of a command in the agents' configuration: " + Names.RULE);
            }
        }
        TurnCommands commands = given.only(phase -> !given.name(phase).equals(CommandDefinition.NONE));
        if (q.hasReload() && commands.names().containsKey(Phase.WHILE_STOPPED)) {
            throw usage("a reload stops no node, so it cannot have --while-stopped");
        }
        return commands;
    }

    private static String repository(String image) throws Refusal {
        Requests.text("an image", image, Requests.MAX_TEXT);
        String repository = ImageNames.repository(image);
        if (!image.isEmpty() && !repository.matches("\\w[\\w.:/-]*")) {
            throw usage("--image takes the name of an image, not '" + image + "'");
        }
        return repository;
    }

    /** Sorted, so that the order of the names changes no plan id or script digest. */
    static List<String> nodes(String option, List<String> names) throws Refusal {
        if (names.size() > ClusterLimits.MAX_NODES) {
            throw usage(option + " takes at most " + ClusterLimits.MAX_NODES + " names, found " + names.size());
        }
        SortedSet<String> sorted = new TreeSet<>();
        for (String name : names) {
            Requests.text("a node name", name, MAX_NAME);
            if (!Names.valid(name)) {
                throw usage(option + ": '" + name + "' is not a valid node name: " + Names.RULE);
            }
            if (!sorted.add(name)) {
                throw usage(option + " names " + name + " twice");
            }
        }
        return List.copyOf(sorted);
    }

    private static CountOrPercent bound(String name, int count, int percent) throws Refusal {
        if (count < 0 || count > 10_000) {
            throw usage(name + " must be from 1 to 10000");
        }
        if (percent < 0 || percent > 100) {
            throw usage(name + " must be from 1% to 100%, not " + Integer.toUnsignedString(percent) + "%");
        }
        return CountOrPercent.of(Math.max(1, count), percent);
    }

    /** The requested window binding. The phase allowances are added during planning. */
    private static Optional<WindowBinding> binding(CreatePlanRequest q) throws Refusal {
        if (q.getInWindow().isEmpty()) {
            if (!q.getAtClose().isEmpty()) {
                throw usage("--at-close requires --in-window NAME");
            }
            return Optional.empty();
        }
        WindowBinding.AtClose atClose = q.getAtClose().isEmpty()
                ? WindowBinding.AtClose.FINISH
                : WindowBinding.AtClose.of(q.getAtClose())
                        .orElseThrow(() ->
                                usage("--at-close must be finish, rollback or hold, not '" + q.getAtClose() + "'"));
        boolean any = q.getInWindow().equals(CalendarRequests.ANY);
        String window = any ? "" : CalendarRequests.name("window", q.getInWindow());
        return Optional.of(new WindowBinding(window, atClose, new TreeMap<>()));
    }

    private static Duration mixedLimit(int ms) throws Refusal {
        Duration limit = ms == 0 ? RolloutOptions.DEFAULT_MIXED_LIMIT : Duration.ofMillis(Integer.toUnsignedLong(ms));
        if (limit.compareTo(RolloutOptions.MIN_MIXED_LIMIT) < 0
                || limit.compareTo(RolloutOptions.DEFAULT_MIXED_LIMIT) > 0) {
            throw usage("the limit for running mixed versions must be from 1 minute to 24 hours");
        }
        return limit;
    }

    private static FailurePolicy failure(CreatePlanRequest q) throws Refusal {
        boolean undoes =
                q.hasReload() || (q.hasReconfigure() && !q.getReconfigure().getLastGood());
        return failure(q.getFailure(), (undoes ? FailurePolicy.OF_RELOADS : FailurePolicy.DEFAULT).then());
    }

    private static FailurePolicy failure(dev.rota.wire.operator.v1.FailurePolicy f, FailurePolicy.Then fallback)
            throws Refusal {
        FailurePolicy.Then then = f.getThen().isEmpty()
                ? fallback
                : FailurePolicy.Then.of(f.getThen())
                        .filter(FailurePolicy.Then::isOption)
                        .orElseThrow(() -> usage("the failure policy must be hold, rollback-node or rollback-all, not '"
                                + f.getThen() + "'"));
        if (f.getRetries() < 0 || f.getRetries() > FailurePolicy.MAX_RETRIES) {
            throw usage("the number of retries must be from 0 to " + FailurePolicy.MAX_RETRIES);
        }
        Duration backoff = f.getBackoffMs() == 0
                ? FailurePolicy.DEFAULT_BACKOFF
                : Duration.ofMillis(Integer.toUnsignedLong(f.getBackoffMs()));
        if (backoff.compareTo(FailurePolicy.MAX_PAUSE) > 0) {
            throw usage("the pause before a retry must be at most " + FailurePolicy.MAX_PAUSE.toMinutes() + " minutes");
        }
        return new FailurePolicy(f.getRetries(), backoff, then);
    }

    private static Canaries canaries(CreatePlanRequest q) throws Refusal {
        int count = q.getCanaryCount();
        if (count < 0 || count > MAX_CANARIES || q.getCanariesCount() > MAX_CANARIES) {
            throw usage("expected 1 to " + MAX_CANARIES + " canaries, found "
                    + (q.getCanariesCount() > 0 ? q.getCanariesCount() : Integer.toUnsignedString(count)));
        }
        if (count > 0 && q.getCanariesCount() > 0) {
            throw usage("give either the number of canaries or their names, not both");
        }
        if (q.getPauseAfterCanary() && count == 0 && q.getCanariesCount() == 0) {
            throw usage("pausing after the canaries requires canaries; give their number or names");
        }
        for (String node : q.getCanariesList()) {
            Requests.text("the name of a canary", node, MAX_NAME);
        }
        if (new HashSet<>(q.getCanariesList()).size() < q.getCanariesCount()) {
            throw usage("a canary is named twice: " + String.join(", ", q.getCanariesList()));
        }
        return new Canaries(count, q.getCanariesList(), q.getPauseAfterCanary());
    }

    private static Optional<Duration> gate(String name, boolean given, int ms, int least) throws Refusal {
        if (!given) {
            return Optional.empty();
        }
        long value = Integer.toUnsignedLong(ms);
        if (value < least || value > LONGEST.toMillis()) {
            throw usage("the gate's " + name + " is " + value + " ms; it must be from " + least + " ms to 24 h");
        }
        return Optional.of(Duration.ofMillis(value));
    }

    private static MonitoringPolicy monitoringPolicy(CreatePlanRequest q) throws Refusal {
        return new MonitoringPolicy(
                Optional.empty(),
                new Budget(
                        time("downtime-budget", q.hasDowntimeBudgetMs(), q.getDowntimeBudgetMs()),
                        q.hasFailedProbesBudget()
                                ? Optional.of(Integer.toUnsignedLong(q.getFailedProbesBudget()))
                                : Optional.empty()),
                List.of(),
                time("blocked-limit", q.hasBlockedLimitMs(), q.getBlockedLimitMs())
                        .orElse(MonitoringPolicy.BLOCKED_LIMIT),
                time("between-stable", q.hasBetweenStableMs(), q.getBetweenStableMs()),
                List.of());
    }

    private static Optional<Duration> time(String name, boolean given, int ms) throws Refusal {
        if (!given) {
            return Optional.empty();
        }
        Duration time = Duration.ofMillis(Integer.toUnsignedLong(ms));
        if (time.compareTo(LONGEST) > 0) {
            throw usage("--" + name + " must be at most 24 hours");
        }
        return Optional.of(time);
    }
}
