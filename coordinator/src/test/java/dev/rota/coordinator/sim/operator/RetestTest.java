package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.notification.NotificationKind;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.notification.NotificationRules;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.web.view.Attention;
import dev.rota.wire.agent.v1.LoggedError;
import dev.rota.wire.agent.v1.SmokeResults;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.DiagnoseRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.Node;
import dev.rota.wire.operator.v1.NodeList;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader repeats the smoke tests between rollouts. */
class RetestTest {
    private static final String RELOAD = "rota reload shop --apply";

    private final List<Notification> told = new ArrayList<>();
    private boolean losesAlarms;

    private void run(Set<Trait> traits, Consumer<Scripted> script) {
        Scripted.run(traits, s -> {
            s.world().plant((before, entry) -> {
                if (losesAlarms && entry instanceof Entry.RegistryChanged) {
                    return new Outcome.Rejected(RefusalCode.STALE, "lost");
                }
                Outcome outcome = CoordinatorStateMachine.apply(before, entry);
                if (outcome instanceof Outcome.Accepted accepted && entry instanceof Entry.Announced) {
                    told.addAll(NotificationRules.of(1, entry, before, accepted.state()));
                }
                return outcome;
            });
            script.accept(s);
            s.world().shop().servers().forEach(server -> server.alsoReports = SmokeResults.getDefaultInstance());
        });
    }

    private void run(Consumer<Scripted> script) {
        run(EnumSet.of(Trait.DOWNGRADE, Trait.RESTORE), script);
    }

    private void afterReload(Consumer<Scripted> script) {
        run(s -> {
            s.run(RELOAD, "settle");
            script.accept(s);
        });
    }

    private static Server server(Scripted s, String node) {
        return s.world().shop().server(node).orElseThrow();
    }

    private static Status status(Scripted s) {
        return Futures.unchecked(() -> new Client(s.world())
                .call(
                        "GetStatus",
                        (to, id) -> to.api().status().getStatus(Client.ADMIN, GetStatusRequest.getDefaultInstance())));
    }

    private static List<String> alarms(Scripted s) {
        return status(s).getClustersList().stream()
                .map(Cluster::getAlarmsList)
                .flatMap(List::stream)
                .toList();
    }

    private static List<Problem> problems(Scripted s) {
        return Futures.unchecked(() -> new Client(s.world())
                        .call(
                                "Diagnose",
                                (to, id) -> to.api()
                                        .doctor()
                                        .diagnose(
                                                Client.ADMIN,
                                                DiagnoseRequest.newBuilder()
                                                        .setCluster("shop")
                                                        .build(),
                                                Duration.ofSeconds(30))))
                .getProblemsList();
    }

    private static int runsDuring(Scripted s, String node, int seconds) {
        int before = server(s, node).smokeRuns;
        s.run("sleep " + seconds);
        return server(s, node).smokeRuns - before;
    }

    @Test
    void aLateFaultIsReportedOnceWithItsChangeUntilItEnds() {
        afterReload(s -> {
            s.run("sleep 100", "fail-smoke n1", "fail-smoke n2", "sleep 140");
            assertThat(told).singleElement().satisfies(n -> {
                assertThat(n.kind()).isEqualTo(NotificationKind.HELD);
                assertThat(n.code()).isEqualTo("SMOKE_FAILED");
                assertThat(n.rollout()).isEqualTo("shop-1");
                assertThat(n.command()).isEqualTo("rota rollback shop --of shop-1");
                assertThat(n.sentence())
                        .contains("'checkout' fails on n1, n2", "after the reload of cart from ")
                        .doesNotContain("the cart is empty");
            });
            assertThat(alarms(s))
                    .singleElement()
                    .asString()
                    .startsWith("SMOKE_FAILED: ")
                    .contains("the cart is empty", "shop-1", "rota rollback shop");
            assertThat(s.output("rota why shop")).contains("n1 fails", "n2 fails", "rota rollback shop");
            assertThat(problems(s)).hasSize(2).allSatisfy(p -> {
                assertThat(p.getRollout()).isEqualTo("shop-1");
                assertThat(p.getAdvice()).contains("rota rollback shop");
            });

            s.run("fail-smoke n3", "sleep 140");
            assertThat(alarms(s)).singleElement().asString().contains("n1, n2, n3");
            s.run("heal", "sleep 1210");
            assertThat(alarms(s)).isEmpty();
            assertThat(told).hasSize(1);

            s.run("fail-smoke n1", "sleep 140");
            assertThat(told).hasSize(2);
        });
    }

    @Test
    void theConsoleShowsAnAlarmOnItsOverviewAndAtItsNode() {
        afterReload(s -> {
            s.run("fail-smoke n2", "sleep 140");
            assertThat(Attention.of(status(s), List.of(), List.of()))
                    .singleElement()
                    .satisfies(item -> assertThat(item.text())
                            .contains("n2 fails the smoke test 'checkout'", "rota rollback shop"));
            NodeList nodes = Futures.unchecked(() -> new Client(s.world())
                    .call(
                            "ListNodes",
                            (to, id) ->
                                    to.api().status().listNodes(Client.ADMIN, ListNodesRequest.getDefaultInstance())));
            assertThat(nodes.getNodesList())
                    .filteredOn(node -> node.getProblemsCount() > 0)
                    .extracting(Node::getName)
                    .containsExactly("n2");
        });
    }

    @Test
    void theDoctorEndsAnAlarmThatItDisproves() {
        afterReload(s -> {
            s.run("fail-smoke n1", "sleep 140", "mend-smoke n1");
            assertThat(alarms(s)).hasSize(1);
            assertThat(problems(s)).isEmpty();
            s.run("sleep 1");
            assertThat(alarms(s)).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader killed", "leader deposed", "outage 20"})
    void aNewLeaderContinuesTheWatchAndRepeatsNoNotification(String failover) {
        run(EnumSet.of(Trait.THREE_COORDINATORS), s -> {
            s.run(RELOAD, "settle", failover, "sleep 60", "fail-smoke n1", "sleep 140");
            assertThat(told).hasSize(1);
            s.run(failover, "sleep 30");
            assertThat(alarms(s)).hasSize(1);
            s.run("sleep 400");
            assertThat(told).hasSize(1);
        });
    }

    @Test
    void aNotificationWhoseAlarmWasNotCommittedIsNotRepeated() {
        afterReload(s -> {
            losesAlarms = true;
            s.run("fail-smoke n1", "sleep 140");
            assertThat(alarms(s)).isEmpty();
            losesAlarms = false;
            s.run("sleep 140");
            assertThat(alarms(s)).hasSize(1);
            assertThat(told).hasSize(1);
        });
    }

    @Test
    void briefFailuresAndStoppedNodesRaiseNoAlarm() {
        afterReload(s -> {
            for (int i = 0; i < 5; i++) {
                s.run("fail-smoke n1", "sleep 55", "heal", "sleep 40", "slow n2", "sleep 110", "heal", "sleep 40");
            }
            s.run("fail-smoke n3", "crash n3", "sleep 300");
            assertThat(told).isEmpty();
        });
    }

    @Test
    void aTestThatKeepsHangingRaisesAnAlarm() {
        afterReload(s -> {
            s.run("slow n2", "sleep 200");
            assertThat(told).extracting(Notification::rollout).containsExactly("shop-1");
        });
    }

    @Test
    void theRateFollowsChangesAndFailures() {
        afterReload(s -> {
            assertThat(runsDuring(s, "n1", 3600)).isBetween(55, 60);
            assertThat(runsDuring(s, "n1", 3610)).isEqualTo(4);
            s.run("rota backup shop --apply", "settle");
            assertThat(runsDuring(s, "n1", 600)).isLessThan(2);

            s.run("fail-smoke n1");
            int before = server(s, "n1").smokeRuns;
            s.world().await(1_000_000, () -> server(s, "n1").smokeRuns > before);
            assertThat(runsDuring(s, "n1", 20 * 60))
                    .as("further refusals before an account would be locked")
                    .isEqualTo(3);
            assertThat(runsDuring(s, "n1", 3600)).isEqualTo(3);
            assertThat(told).singleElement().satisfies(n -> {
                assertThat(n.rollout()).as("a change that is long past").isEmpty();
                assertThat(n.command()).isEqualTo("rota doctor shop");
            });
        });
    }

    @Test
    void aFailureOfTheBaselineIsNotBlamedAndHidesNoNewOne() {
        run(s -> {
            server(s, "n1").alsoReports = SmokeResults.newBuilder()
                    .addTests("mail")
                    .putFailures("mail", "full")
                    .build();
            s.run(RELOAD, "settle", "sleep 140");
            assertThat(told).extracting(Notification::rollout).containsExactly("");

            s.run("fail-smoke n1", "sleep 240");
            assertThat(told).extracting(Notification::rollout).containsExactly("", "shop-1");
        });
    }

    @Test
    void onlyTheLastChangeIsOfferedForARollback() {
        afterReload(s -> {
            s.run("fail-smoke n1", "sleep 140", "rota upgrade shop --to 2.0", "settle", "sleep 140");
            assertThat(s.rollouts()).endsWith("shop-2 succeeded");
            assertThat(alarms(s)).singleElement().asString().contains("shop-1", "rota recover shop");
            assertThat(told).hasSize(1);
        });
    }

    @Test
    void aRolloutIsLeftAloneUnlessItRestsWithEveryNodeInService() {
        run(s -> {
            s.run(
                    "fail start FAILS_BEFORE_EFFECT",
                    "rota upgrade shop --to 2.0 --canary 1 --pause-after-canary",
                    "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 held");
            assertThat(runsDuring(s, "n2", 1000)).isZero();

            s.run("rota rollouts retry shop", "settle", "fail-smoke n1", "sleep 140");
            assertThat(s.rollouts()).containsExactly("shop-1 paused");
            assertThat(told).extracting(Notification::rollout).containsExactly("shop-1");
        });
    }

    @Test
    void aNewErrorInTheLogCountsUntilTheNodeHasForgottenIt() {
        afterReload(s -> {
            LoggedError.Builder error = LoggedError.newBuilder().setKind("k");
            server(s, "n1").alsoReports =
                    logging(error.clone().setRollout("shop-1").setText("hook crashed"));
            server(s, "n2").alsoReports = logging(error.clone().setKind("other").setRollout("shop-0"));
            s.run("sleep 140");
            assertThat(told)
                    .singleElement()
                    .satisfies(n -> assertThat(n.sentence())
                            .contains("'error log' fails on n1 of", "shop-1")
                            .doesNotContain("hook"));

            server(s, "n1").alsoReports = logging(error);
            assertThat(problems(s))
                    .singleElement()
                    .satisfies(p -> assertThat(p.getSentence()).contains("hook crashed"));
            server(s, "n1").alsoReports = SmokeResults.getDefaultInstance();
            s.run("sleep 310");
            assertThat(alarms(s)).isEmpty();
        });
    }

    @Test
    void anotherServiceOfTheHostMattersOnlyAfterAChange() {
        run(s -> {
            server(s, "n1").alsoReports = SmokeResults.newBuilder()
                    .addTests("systemd units")
                    .putFailures("systemd units/cron.service", "failed")
                    .build();
            s.run("sleep 1100");
            assertThat(server(s, "n1").smokeRuns).isPositive();
            assertThat(told).isEmpty();
        });
    }

    private static SmokeResults logging(LoggedError.Builder error) {
        return SmokeResults.newBuilder().addTests("error log").addErrors(error).build();
    }
}
