package dev.rota.coordinator.runtime.request;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.PlainOptions;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.TurnCommands;
import dev.rota.coordinator.domain.monitoring.Budget;
import dev.rota.coordinator.domain.monitoring.MonitoringPolicy;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.CountOrPercent;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.plan.RolloutOptions.GateOverrides;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.internal.CommandDefinition;
import dev.rota.internal.release.ImageNames;
import dev.rota.option.PlanOption;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/** Converts between the options of a plan request and {@link RolloutOptions}. */
public final class RequestOptions {
    private static final String ANY_WINDOW = "any";

    private RequestOptions() {}

    /** The options of a valid request. Those that it omits are inherited, or take their built-in default. */
    public static RolloutOptions read(CreatePlanRequest given, PlanDefaults inherited) {
        CreatePlanRequest.Builder q = given.toBuilder();
        for (PlanOption option : PlanOption.values()) {
            if (option != PlanOption.ON_FAILURE && !option.isGiven(given)) {
                option.set(
                        q,
                        inherited.value(option).or(option::builtInDefault).stream()
                                .toList());
            }
        }
        q.setImage(ImageNames.repository(q.getImage()));
        TurnCommands commands = TurnCommands.named(q.getBeforeTurn(), q.getWhileStopped(), q.getAfterTurn());
        return PlainOptions.read(q)
                .withMode(Mode.of(q.getMode()))
                .withGate(new GateOverrides(
                        time(q.hasGateWaitMs(), q.getGateWaitMs()),
                        time(q.hasGateStableMs(), q.getGateStableMs()),
                        time(q.hasGateRetryMs(), q.getGateRetryMs()),
                        time(q.hasGateEveryMs(), q.getGateEveryMs())))
                .withMaxUnavailable(CountOrPercent.of(q.getMaxUnavailable(), q.getMaxUnavailablePercent()))
                .withMinServing(CountOrPercent.of(q.getMinServing(), q.getMinServingPercent()))
                .withCanaries(new Canaries(q.getCanaryCount(), q.getCanariesList(), q.getPauseAfterCanary()))
                .withFailure(failure(q, inherited))
                .withMonitoring(monitoring(q))
                .withBinding(binding(q))
                .withSelection(new NodeSelection(sorted(q.getNodesList()), sorted(q.getExcludeList())))
                .withCommands(commands.only(phase -> !commands.name(phase).equals(CommandDefinition.NONE)));
    }

    /** A request that spells out the options, including those at their built-in default. */
    static CreatePlanRequest write(RolloutOptions o) {
        CreatePlanRequest.Builder q = CreatePlanRequest.newBuilder()
                .setMode(o.mode().map(Mode::label).orElse(""))
                .addAllNodes(o.selection().only())
                .addAllExclude(o.selection().excluded())
                .setCanaryCount(o.canaries().nodes().isEmpty() ? o.canaries().count() : 0)
                .addAllCanaries(o.canaries().nodes())
                .setPauseAfterCanary(o.canaries().pauseAfter())
                .setNoRetries(o.failure().retries() == 0)
                .setBlockedLimitMs(millis(o.monitoring().blockedLimit()))
                .setBeforeTurn(command(o, Phase.BEFORE_TURN))
                .setWhileStopped(command(o, Phase.WHILE_STOPPED))
                .setAfterTurn(command(o, Phase.AFTER_TURN));
        PlainOptions.writeAll(o, q);
        bound(o.maxUnavailable(), q::setMaxUnavailable, q::setMaxUnavailablePercent);
        bound(o.minServing(), q::setMinServing, q::setMinServingPercent);
        q.getFailureBuilder()
                .setThen(o.failure().then().isOption() ? o.failure().then().label() : "")
                .setRetries(o.failure().retries())
                .setBackoffMs(millis(o.failure().backoff()));
        o.gate().initial().map(RequestOptions::millis).ifPresent(q::setGateWaitMs);
        o.gate().stable().map(RequestOptions::millis).ifPresent(q::setGateStableMs);
        o.gate().retry().map(RequestOptions::millis).ifPresent(q::setGateRetryMs);
        o.gate().every().map(RequestOptions::millis).ifPresent(q::setGateEveryMs);
        o.monitoring().between().map(RequestOptions::millis).ifPresent(q::setBetweenStableMs);
        o.monitoring().budget().downtime().map(RequestOptions::millis).ifPresent(q::setDowntimeBudgetMs);
        o.monitoring().budget().failedProbes().map(Long::intValue).ifPresent(q::setFailedProbesBudget);
        o.binding()
                .ifPresent(b -> q.setInWindow(b.window().isEmpty() ? ANY_WINDOW : b.window())
                        .setAtClose(b.atClose().label()));
        return q.build();
    }

    private static FailurePolicy failure(CreatePlanRequest.Builder q, PlanDefaults inherited) {
        boolean undoes =
                q.hasReload() || (q.hasReconfigure() && !q.getReconfigure().getLastGood());
        FailurePolicy usual = undoes ? FailurePolicy.OF_RELOADS : FailurePolicy.DEFAULT;
        var given = q.getFailure();
        return new FailurePolicy(
                given.getRetries(),
                Duration.ofMillis(given.getBackoffMs()),
                FailurePolicy.Then.of(given.getThen()).or(inherited::onFailure).orElse(usual.then()));
    }

    private static MonitoringPolicy monitoring(CreatePlanRequest.Builder q) {
        Optional<Long> failedProbes =
                q.hasFailedProbesBudget() ? Optional.of((long) q.getFailedProbesBudget()) : Optional.empty();
        return new MonitoringPolicy(
                Optional.empty(),
                new Budget(time(q.hasDowntimeBudgetMs(), q.getDowntimeBudgetMs()), failedProbes),
                List.of(),
                Duration.ofMillis(q.getBlockedLimitMs()),
                time(q.hasBetweenStableMs(), q.getBetweenStableMs()),
                List.of());
    }

    /** The phase allowances are added during planning. */
    private static Optional<WindowBinding> binding(CreatePlanRequest.Builder q) {
        String window = q.getInWindow().equals(ANY_WINDOW) ? "" : q.getInWindow();
        return WindowBinding.AtClose.of(q.getAtClose())
                .filter(atClose -> PlanOption.IN_WINDOW.isGiven(q))
                .map(atClose -> new WindowBinding(window, atClose, new TreeMap<>()));
    }

    /** The order of the names must change no plan id or script digest. */
    private static List<String> sorted(List<String> names) {
        return names.stream().sorted().toList();
    }

    private static String command(RolloutOptions options, Phase phase) {
        return options.commands().names().getOrDefault(phase, CommandDefinition.NONE);
    }

    private static void bound(CountOrPercent bound, IntConsumer count, IntConsumer percent) {
        (bound.percent() ? percent : count).accept(bound.value());
    }

    private static Optional<Duration> time(boolean given, int ms) {
        return given ? Optional.of(Duration.ofMillis(ms)) : Optional.empty();
    }

    private static int millis(Duration time) {
        return (int) time.toMillis();
    }
}
