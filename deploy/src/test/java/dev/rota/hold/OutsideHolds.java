package dev.rota.hold;

import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.inventory.ObservedConfiguration;
import dev.rota.coordinator.domain.monitoring.BlockerResult;
import dev.rota.coordinator.domain.monitoring.CensusBaseline;
import dev.rota.coordinator.domain.monitoring.ExternalCheckResults;
import dev.rota.coordinator.domain.monitoring.MetricResult;
import dev.rota.coordinator.domain.monitoring.ProbeResult;
import dev.rota.coordinator.domain.plan.Reconfiguration;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Observations;
import dev.rota.coordinator.fixture.Watched;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Holds for what was seen from outside the nodes. */
final class OutsideHolds {
    private OutsideHolds() {}

    static Map<String, String> screens() {
        Map<String, String> all = new LinkedHashMap<>();
        Drive blocked = drive().untilGating("n2", Phase.DRAIN);
        look(blocked, OutsideHolds::blocked);
        all.put("blocked-so-far", Holds.why(blocked));
        look(blocked.wait(Duration.ofMinutes(10)), OutsideHolds::blocked);
        all.put("blocked", Holds.why(blocked));
        Drive failing = drive().untilGating("n2", Phase.DRAIN);
        look(failing, OutsideHolds::failing);
        look(failing.wait(Duration.ofMinutes(1)), OutsideHolds::failing);
        all.put("probe-fails", Holds.why(failing));
        all.put(
                "budget-exceeded",
                Holds.why(Watched.drive(Holds.chat(), Watched.budget(Duration.ofSeconds(5)))
                        .untilWorking("n2", Phase.START)
                        .wait(Duration.ofSeconds(7))
                        .away(Duration.ofMillis(5004))));
        Drive observed =
                Watched.drive(Holds.chat(), Watched.metrics(Watched.ERRORS)).untilObserving("n2");
        all.put("metrics-observed", Holds.why(observed));
        all.put("metrics-failed", Holds.why(observed.measure("n2", query -> MetricResult.of(Map.of("", 0.2)))));
        Drive tested = Watched.drive(
                        Holds.chat(),
                        Holds.chat().plan().monitoringPolicy().withSmokeTests(List.of("login"), List.of()))
                .until(r -> r.node("n1") instanceof Gating g && g.purpose() == GatePurpose.SMOKE);
        for (int look = 0; look < 2; look++) {
            tested.wait(Duration.ofSeconds(40L * look)).look("n1", view -> {
                view.computeIfPresent("n3", (node, o) -> Observations.tested(o, "login"));
                return view;
            });
        }
        all.put("smoke-failed", Holds.why(tested));
        all.put("census-differs", Holds.why(lostModule()));
        all.put("configuration-changed", Holds.why(editedAgain()));
        return all;
    }

    private static Drive editedAgain() {
        var planned = new Reconfiguration.Change(Activation.RESTART, "planned", new TreeMap<>(), List.of());
        var edited = new ObservedConfiguration(
                "edited",
                Map.of(),
                new TreeMap<>(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                "",
                Optional.empty(),
                false,
                "");
        Drive d = Drive.of(
                        Holds.chat(),
                        Holds.chat()
                                .plan()
                                .withOperation(new Reconfiguration(new TreeMap<>(Map.of("n1", planned)), false, false)))
                .untilGating("n1", Phase.DRAIN);
        while (d.rollout().node("n1") instanceof Gating) {
            d.wait(Duration.ofSeconds(40)).look("n1", view -> {
                view.replaceAll((node, o) -> o.withConfiguration(Optional.of(edited)));
                return view;
            });
        }
        return d;
    }

    private static Drive lostModule() {
        Drive d = Watched.drive(
                Holds.chat(), Holds.chat().plan().monitoringPolicy().withCensus(List.of("ejabberd")));
        for (GatePurpose purpose : List.of(GatePurpose.TAKE_OUT, GatePurpose.SMOKE, GatePurpose.SMOKE)) {
            d.until(r -> r.node("n1") instanceof Gating g && g.purpose() == purpose)
                    .wait(Duration.ofSeconds(40))
                    .look("n1", view -> {
                        view.replaceAll((node, o) -> Observations.tested(o)
                                .withCensus(CensusBaseline.parse(Map.of(
                                        "ejabberd",
                                        node.equals("n1") && purpose == GatePurpose.SMOKE ? "" : "module mod_mam"))));
                        return view;
                    });
        }
        return d;
    }

    private static Drive drive() {
        return Watched.drive(Holds.chat(), Watched.blocker());
    }

    private static void look(Drive d, Function<Instant, ExternalCheckResults> sight) {
        if (d.rollout().node("n2") instanceof Gating g) {
            d.send(new Event.GateObserved("n2", g.purpose(), g.attempt(), d.view(), sight.apply(d.now()), d.now()));
        }
    }

    private static ExternalCheckResults blocked(Instant now) {
        return new ExternalCheckResults(
                Optional.of(new ProbeResult(now, true, "", Optional.empty())),
                List.of(new BlockerResult(
                        Watched.ALERTS.name(),
                        true,
                        "the response contains '\"state\":\"active\"': \"state\":\"active\"")));
    }

    private static ExternalCheckResults failing(Instant now) {
        return new ExternalCheckResults(
                Optional.of(new ProbeResult(now, false, "no connection: Connection refused", Optional.of(now))),
                List.of(new BlockerResult(Watched.ALERTS.name(), false, "")));
    }
}
