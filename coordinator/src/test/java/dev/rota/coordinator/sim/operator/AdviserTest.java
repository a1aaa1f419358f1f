package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.RollbackCommandTest.after;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.rota.coordinator.domain.plan.Patch;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.RolloutDescriptions;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.request.Steps;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyStep;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which remedies the adviser offers, and in which order. */
class AdviserTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            downgrade restore                  | up; settle                                                      | serving  | ''
            downgrade restore                  | fail start FAILS_BEFORE_EFFECT; up; settle                      | degraded | retry rollback abort
            full-stop migrate restore          | fail migrate HALF_DONE; up; settle                              | down     | retry restore abort
            full-stop migrate                  | fail migrate HALF_DONE; up; settle                              | down     | retry abort
            downgrade restore breaks-old-nodes | up; settle                                                      | degraded | finish restore retry skip abort waive-evidence
            downgrade restore                  | up; settle; crash n2                                            | degraded | restart manual-n2 downgrade
            join                               | crash n2                                                        | degraded | manual-n2 rejoin-n2
            downgrade                          | up --nodes n1; settle                                           | serving  | finish downgrade
            downgrade                          | fail drain FAILS_AFTER_EFFECT; up; settle; rota rollouts abort shop; settle | degraded | repair finish
            """)
    void theRemediesAreRanked(String traits, String lines, String service, String names) {
        after(traits, lines, s -> {
            Recovery advice = s.session().advice();
            assertThat(advice.getService()).isEqualTo(service);
            assertThat(advice.getRemediesList().stream().map(Remedy::getName).collect(Collectors.joining(" ")))
                    .isEqualTo(names);
        });
    }

    @Test
    void aRolloutThatOnlyWaitsForTheCalendarShouldContinue() {
        after(
                "downgrade",
                "up; until start; rota hold --all; settle",
                s -> assertThat(s.session().advice().getRemedies(0).getName()).isEqualTo("follow"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            up --exclude n3 --defer-finalize | rota upgrade shop --to 2.0 --defer-finalize
            rota patch shop --reboot never --nodes n1,n2 --apply | rota patch shop --reboot never --nodes n3
            rota restart shop --exclude n3 --apply | rota restart shop --nodes n3
            rota restart shop --nodes n1 --apply | ''
            """)
    void theRestOfAPartialRolloutKeepsItsOptions(String command, String completion) {
        after("downgrade finalize", command + "; settle", s -> {
            RolloutState r = s.world().committed().inOrder().get(0);
            List<String> remaining =
                    Stream.of("n1", "n2", "n3").filter(r::passedOver).toList();
            assertThat(Steps.completion(r, remaining, PlanDefaults.NONE)).isEqualTo(completion);
        });
    }

    @Test
    void aSkipIsPartOfTheResult() {
        after("downgrade", "fail backup FAILS_BEFORE_EFFECT; up; settle; rota rollouts skip shop; settle", s -> {
            RolloutState r = s.world().committed().inOrder().get(0);
            assertThat(RolloutDescriptions.skips(r)).hasSize(1);
            assertThat(RolloutDescriptions.finished(r))
                    .endsWith(RolloutDescriptions.skips(r).get(0));
        });
    }

    @Test
    void theFirstRemedyAllowsForTheDriftThatAnAbortWouldShow() {
        String lines =
                "up --canary 1 --pause-after-canary; settle; install n1 1.0; sleep 20; rota rollouts resume shop; settle";
        after(
                "downgrade",
                lines,
                s -> assertThat(s.session().advice().getRemediesList())
                        .noneMatch(r -> r.getStepsList().stream().anyMatch(RemedyStep::hasPlan)));
    }

    @Test
    void joiningNodesToARestoredOneIsALoss() {
        String restore = "rota plan shop --rollback-of shop-1 --from-backups --accept-loss --apply; settle";
        after(
                "join shrink restore",
                "up; settle; fail start FAILS_BEFORE_EFFECT; " + restore,
                s -> assertThat(s.session().advice().getRollbacksList())
                        .isNotEmpty()
                        .noneMatch(r -> r.getLoses().isEmpty()));
    }

    @Test
    void theLossOfAnAbortedRestoreIsAnnouncedByThePlanThatCompletesIt() {
        String restore = "rota plan shop --rollback-of shop-1 --from-backups --accept-loss --apply; settle";
        after(
                "join shrink restore downgrade",
                "up; settle; fail start FAILS_BEFORE_EFFECT; " + restore + "; rota rollouts abort shop; settle",
                s -> {
                    assertThat(s.session().advice().getRollbacksList())
                            .isNotEmpty()
                            .noneMatch(r -> r.getLoses().isEmpty());
                    assertThat(s.output("rota plan shop --rollback-of shop-1 --mode full-stop"))
                            .endsWith("[DATA_LOST]");
                });
    }

    @Test
    void aJoinIsDoubtedWhenEveryPeerHasBegunToFailItsUsers() {
        after("join two-nodes", "fail join FAILS_BEFORE_EFFECT; up; settle", s -> {
            assertThat(remedy(s, "retry").getDoubt()).isEmpty();
            s.run("fail-smoke n1", "fail-smoke n2");
            assertThat(remedy(s, "retry").getDoubt()).isNotEmpty();
            assertThat(s.output("rota recover shop --choose retry")).endsWith("[DATA_LOST]");
        });
    }

    @Test
    void aPageThatRefreshesItselfDoesNotWaitForASurvey() {
        after("downgrade", "fail start FAILS_BEFORE_EFFECT; up; settle; mute n3", s -> {
            long before = s.world().schedule().nowMs();
            ExplainRequest q = ExplainRequest.newBuilder().setSubject("shop").build();
            assertThatNoException()
                    .isThrownBy(() -> s.session()
                            .client()
                            .call("Explain", (c, id) -> c.api().status().explainAtOnce(Client.ADMIN, q)));
            assertThat(s.world().schedule().nowMs() - before).as("simulated ms").isLessThan(2_000);
        });
    }

    @Test
    void aRetryIsBlockedWhileItsGateWouldFail() {
        after("downgrade", "up; until undrain; sicken n3; settle", s -> {
            assertThat(remedy(s, "retry").getPrecondition().getBlocks()).isTrue();
            s.run("heal");
            assertThat(remedy(s, "retry").getPrecondition().getBlocks()).isFalse();
        });
    }

    @Test
    void finishingKeepsTheOptionsOfTheUpgrade() {
        after(
                "downgrade finalize",
                "up --exclude n3 --defer-finalize --retries 2; until start; rota rollouts abort shop; settle",
                s -> {
                    CreatePlanRequest again = remedy(s, "finish").getSteps(0).getPlan();
                    assertThat(again.getExcludeList()).containsExactly("n3");
                    assertThat(again.getDeferFinalize()).isTrue();
                    assertThat(again.getFailure().getRetries()).isEqualTo(2);
                });
    }

    @Test
    void aStalePatchIsPlannedAgainWithItsOptions() {
        String patch = "rota patch shop --reboot never --exclude n3 --in-window night";
        after("downgrade", "rota windows add night; " + patch + "; config recipe; sleep 5", s -> {
            assertThat(s.output("rota why PLAN").lines()).contains(patch);
            Plan plan = s.world().committed().plans().values().iterator().next();
            Plan security = plan.withOperation(new Patch(new TreeMap<>(), Patch.Reboot.NEVER, true, ""));
            assertThat(Steps.replan(security, PlanDefaults.NONE).getCommand())
                    .isEqualTo(patch.replace("shop", "shop --security-only"));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"revert n2", "revert all with-store", "install n2 1.0", "install all 1.0"})
    void noCommandOfTheDoctorIsRefusedAfterAManualRevert(String revert) {
        after("migrate restore", "snapshot; up; settle; " + revert + "; sleep 25", s -> {
            assertThat(s.output("rota doctor"))
                    .contains("rota nodes accept")
                    .doesNotContain("rota upgrade", "rota plan");
            s.run("answer");
            Pattern.compile("'(rota (recover|rollback) [^']*)'")
                    .matcher(s.output("rota doctor"))
                    .results()
                    .forEach(m -> s.run(m.group(1)));
            assertThat(s.world().shop().allServe()).isTrue();
        });
    }

    private static Remedy remedy(Scripted s, String name) {
        return s.session().advice().getRemediesList().stream()
                .filter(r -> r.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
