package dev.rota.coordinator.service;

import static dev.rota.coordinator.grpc.operator.ShopCalls.hourly;
import static dev.rota.coordinator.grpc.operator.ShopCalls.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.grpc.operator.ShopCalls;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.wire.operator.v1.AddWindowRequest;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.Binding;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.DiagnoseRequest;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Forecast;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.HoldAllRequest;
import dev.rota.wire.operator.v1.Limit;
import dev.rota.wire.operator.v1.ModuleChoice;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.Scope;
import dev.rota.wire.operator.v1.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans that are carried out in a window, from their making to why their rollout waits. */
class WindowBoundPlanTest {
    /** Two nodes have their turns in it. */
    private static final Duration TWO_TURNS = Duration.ofMinutes(35);

    private ShopCalls calls;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        calls = new ShopCalls(directory);
    }

    @AfterEach
    void stop() {
        calls.close();
    }

    private Plan plan(CreatePlanRequest.Builder request) {
        return calls.stub().createPlan(request.build());
    }

    private Rollout apply(Plan plan) {
        return calls.stub().applyPlan(application(plan).build());
    }

    private ApplyPlanRequest.Builder application(Plan plan) {
        return ApplyPlanRequest.newBuilder().setRequestId(calls.id()).setPlanId(plan.getId());
    }

    private void replace(String window, Duration length) {
        calls.stub()
                .addWindow(AddWindowRequest.newBuilder()
                        .setRequestId(calls.id())
                        .setReplace(true)
                        .setWindow(hourly(window, length))
                        .build());
    }

    private Explanation why(String subject) {
        return calls.stub()
                .explain(ExplainRequest.newBuilder().setSubject(subject).build());
    }

    private Status status() {
        return calls.stub().getStatus(GetStatusRequest.getDefaultInstance());
    }

    private List<String> problems() {
        return calls.stub().diagnose(DiagnoseRequest.getDefaultInstance()).getProblemsList().stream()
                .map(Problem::getCode)
                .toList();
    }

    private static List<String> forecast(Binding b) {
        return b.getForecastList().stream()
                .map(f -> f.getOpening() + " " + f.getTitle() + " " + time(f))
                .toList();
    }

    private static String time(Forecast f) {
        return TimeCodec.instant(f.getFrom()).toString().substring(11, 19) + " to "
                + TimeCodec.instant(f.getTo()).toString().substring(11, 19);
    }

    @Test
    void theWindowMustBeThere() {
        assertThat(refusal(() -> plan(calls.upgrade("any"))))
                .isEqualTo("NO_WINDOW: no window exists; create one with 'rota windows add'");
        calls.add(hourly("night", TWO_TURNS));
        assertThat(refusal(() -> plan(calls.upgrade("nigth"))))
                .isEqualTo("NO_WINDOW: there is no window 'nigth'; known windows: night");
        assertThat(refusal(() -> plan(calls.upgrade("").setAtClose("hold"))))
                .startsWith("USAGE: --at-close needs --in-window");
        assertThat(refusal(() -> plan(calls.upgrade("night").setAtClose("stop"))))
                .isEqualTo("USAGE: Invalid value for option '--at-close': 'stop' is not one of finish, rollback, hold");
    }

    @Test
    void theWindowMustBeAboutThePlan() {
        calls.add(hourly("night", TWO_TURNS).setScope(Scope.newBuilder().addOperations("restart")));

        assertThat(refusal(() -> plan(calls.upgrade("night"))))
                .isEqualTo(
                        "WINDOW_SCOPE: window night does not apply to this plan (upgrade of chat, soft): it is limited to the"
                                + " operation restart");
        assertThat(refusal(() -> plan(calls.upgrade("any"))))
                .startsWith("NO_WINDOW: no window applies to this plan (upgrade of chat, soft)");
        assertThat(plan(calls.upgrade("night").clearTo().setRestart(true))
                        .getBinding()
                        .getWindow())
                .isEqualTo("night");
    }

    @Test
    void whatNeverFitsIsRefusedWithTheNumbersAndAdvice() {
        calls.add(hourly("night", Duration.ofMinutes(15)));

        assertThat(refusal(() -> plan(calls.upgrade("night"))))
                .isEqualTo(
                        "NEVER_FITS: the upgrade of chat does not fit: 'upgrade n1' needs 20m10s, including time for a rollback; the longest upcoming opening is 15m; 'rota windows preview night' lists the next openings; add or extend openings, or shorten the health gate (--stable)");

        Plan looked = plan(calls.upgrade("night").setDryRun(true));
        assertThat(looked.getBinding().getAlarm()).startsWith("'upgrade n1' needs 20m10s");
    }

    @Test
    void aPlanSaysWhenItWouldBeginAndEndOverSeveralOpenings() {
        calls.add(hourly("night", TWO_TURNS));

        Binding binding = plan(calls.upgrade("night").setAtClose("rollback")).getBinding();

        assertThat(binding.getAtClose()).isEqualTo("rollback");
        assertThat(Duration.ofMillis(binding.getNeedsMs())).isEqualTo(Duration.ofSeconds(1210));
        assertThat(binding.getAlarm()).isEmpty();
        assertThat(forecast(binding))
                .containsExactly(
                        "0 prepare 12:00:00 to 12:00:20",
                        "1 upgrade n1 13:00:00 to 13:10:00",
                        "1 upgrade n2 13:10:00 to 13:20:00",
                        "2 upgrade n3 14:00:00 to 14:10:00");
    }

    @Test
    void everyOperationCanBeBoundToAWindow() {
        calls.add(hourly("night", TWO_TURNS));
        calls.shop().moduleChanged();
        CreatePlanRequest.Builder nothingNew = calls.upgrade("night").clearTo();
        String upgrade = apply(plan(calls.upgrade(""))).getId();
        assertThat(ended(upgrade)).isEqualTo("succeeded");

        assertThat(Stream.of(
                                nothingNew.clone().setRestart(true),
                                nothingNew
                                        .clone()
                                        .setReload(ModuleChoice.newBuilder().addNames("carts")),
                                nothingNew.clone().setRollbackOf(upgrade).setAcceptLoss(true))
                        .map(request -> plan(request.setRequestId(calls.id())))
                        .map(plan -> plan.getOperation() + " "
                                + plan.getBinding().getForecastList().stream()
                                        .filter(f -> f.getOpening() == 1)
                                        .map(WindowBoundPlanTest::time)
                                        .findFirst()
                                        .orElse("never")))
                .allMatch(line -> line.matches("(restart|reload|rollback) 13:00:00 to 13:.*"));
    }

    /** How the rollout has ended, once it has. */
    private String ended(String id) {
        return until(id, Rollout::hasEndedAt).getState();
    }

    @Test
    void phasesMayTakeWhatEarlierRolloutsSay() {
        calls.add(hourly("night", TWO_TURNS));
        ended(apply(plan(calls.upgrade(""))).getId());

        Plan restart = plan(calls.upgrade("night").clearTo().setRestart(true));

        assertThat(restart.getLimitsList())
                .contains(Limit.newBuilder()
                        .setName("  of that, stop")
                        .setValue("0s")
                        .setSource("history")
                        .setThen("nothing: this is an estimate; the last 3 times in this cluster it took 0s, at most"
                                + " 0s")
                        .build());
    }

    @Test
    void howLongAPhaseMayTakeIsAmongTheLimitsOfThePlan() {
        calls.add(hourly("night", TWO_TURNS));

        List<Limit> limits = plan(calls.upgrade("night")).getLimitsList();

        assertThat(limits)
                .contains(
                        Limit.newBuilder()
                                .setName("longest turn with rollback")
                                .setValue("20m10s")
                                .setThen("a turn starts only if this fits before the window closes")
                                .build(),
                        Limit.newBuilder()
                                .setName("  of that, install")
                                .setValue("4m")
                                .setSource("recipe")
                                .setThen("nothing: this is an estimate")
                                .build());
    }

    @Test
    void aRolloutWaitsForItsWindowAndEverybodyCanSeeWhyAndUntilWhen() {
        calls.add(hourly("night", TWO_TURNS));
        Plan plan = plan(calls.upgrade("night"));
        assertThat(why(plan.getId()).getEvidenceList())
                .containsExactly(
                        "if applied now, its first turn would start at 2027-03-01T13:00:00Z",
                        "with the current calendar, the remaining work would end by 2027-03-01T14:10:00Z");
        assertThat(refusal(() ->
                        calls.stub().applyPlan(application(plan).setNoWait(true).build())))
                .isEqualTo(
                        "OUTSIDE_WINDOW: the rollout would have to wait: window night is closed; the next opening starts at"
                                + " 2027-03-01T13:00:00Z");

        String id = apply(plan).getId();
        Rollout rollout = waiting(id);

        assertThat(rollout.getBarred().getCode()).isEqualTo("OUTSIDE_WINDOW");
        assertThat(rollout.getBarred().getNext()).isEqualTo(TimeCodec.timestamp(Shop.NOON.plusSeconds(3600)));
        assertThat(forecast(rollout.getBinding())).hasSize(3).last().isEqualTo("2 upgrade n3 14:00:00 to 14:10:00");
        assertThat(status().getClusters(0).getBarred()).isEqualTo(rollout.getBarred());
        Explanation why = why("chat");
        assertThat(why.getWaitingFor()).contains("window night is closed");
        assertThat(why.getEvidenceList())
                .contains("with the current calendar, the remaining work would end by 2027-03-01T14:10:00Z");
    }

    private Rollout waiting(String id) {
        return waiting(id, "");
    }

    /** The rollout once it waits for the calendar, for this reason if there is one; staging and checks come before. */
    private Rollout waiting(String id, String code) {
        return until(id, r -> r.hasBarred() && r.getBarred().getCode().startsWith(code));
    }

    private Rollout until(String id, Predicate<Rollout> wanted) {
        GetRolloutRequest request =
                GetRolloutRequest.newBuilder().setRollout(id).build();
        var changes = calls.stub().watchRollout(request);
        while (changes.hasNext()) {
            if (wanted.test(changes.next())) {
                return calls.stub().getRollout(request);
            }
        }
        throw new AssertionError("it has ended before that");
    }

    @Test
    void aRolloutWhoseClusterChangesWhileItWaitsIsStaleUntilThatIsPutRight() {
        calls.add(hourly("night", TWO_TURNS));
        String id = apply(plan(calls.upgrade("night"))).getId();
        waiting(id, "OUTSIDE_WINDOW");

        calls.shop().version("n2", "1.5");
        calls.shop().at(Shop.NOON.plusSeconds(3601));

        assertThat(waiting(id, "STALE_PLAN").getBarred().getSentence())
                .endsWith("is stale: node n2 ran 1.0 and now runs 1.5; make a new plan; end this rollout first:"
                        + " 'rota rollouts abort " + id + "'");
        assertThat(problems()).containsExactly("STALE_PLAN");
        assertThat(why(id).getAnswersList().stream().map(Answer::getCommand)).contains("rota rollouts abort " + id);

        calls.shop().version("n2", "1.0");
        calls.shop().at(Shop.NOON.plusSeconds(3620));

        assertThat(ended(id)).isEqualTo("succeeded");
    }

    @Test
    void nothingBeginsWhileTheClockIsOffAndEverybodyCanSeeThat() {
        Instant opening = Shop.NOON.plusSeconds(3600);
        calls.shop().at(opening.minusSeconds(60));
        calls.add(hourly("night", TWO_TURNS));
        String id = apply(plan(calls.upgrade("night"))).getId();
        waiting(id, "OUTSIDE_WINDOW");

        calls.shop().agentsAt(opening.minusSeconds(3600));
        calls.shop().at(opening.minusSeconds(58));
        waiting(id, "CLOCK_SKEW");
        calls.shop().at(opening);
        // With every change the calendar is read anew.
        calls.add(hourly("other", TWO_TURNS));

        Rollout rollout = waiting(id, "CLOCK_SKEW");
        assertThat(rollout.getBarred().getNext()).isEqualTo(TimeCodec.timestamp(opening));
        assertThat(status().getClockProblem())
                .isEqualTo("the clock of coordinator c1 is more than 5s ahead of those of the agents and the other"
                        + " coordinators; correct it, and work resumes automatically");
        assertThat(problems()).containsExactly("CLOCK_SKEW");

        calls.shop().agentsAt(opening);
        calls.shop().at(opening.plusSeconds(1));

        assertThat(ended(id)).isEqualTo("succeeded");
    }

    @Test
    void anAlarmTellsWhenWhatIsLeftWillNotFitAnyMore() {
        calls.add(hourly("night", TWO_TURNS));
        Plan kept = plan(calls.upgrade("night").setMinServing(2));
        String id = apply(plan(calls.upgrade("night"))).getId();
        waiting(id);
        assertThat(problems()).isEmpty();
        var watched = calls.stub()
                .watchRollout(GetRolloutRequest.newBuilder().setRollout(id).build());
        assertThat(watched.next().getBinding().getAlarm()).isEmpty();

        replace("night", Duration.ofMinutes(15));

        assertThat(watched.next().getBinding().getAlarm()).startsWith("'upgrade n1' needs 20m10s");
        assertThat(problems()).containsExactly("NEVER_FITS");
        assertThat(status().getClusters(0).getAlarmsList())
                .containsExactly(
                        "NEVER_FITS: 'upgrade n1' needs 20m10s, including time for a rollback; the longest upcoming opening is 15m");
        assertThat(why(id).getEvidenceList()).anyMatch(e -> e.startsWith("[NEVER_FITS] 'upgrade n1' needs 20m10s"));
        assertThat(why(kept.getId()).getRequirementsList())
                .anyMatch(r -> r.getCode().equals("NEVER_FITS"));
    }

    @Test
    void aPlanIsNotAppliedThatDoesNotFitAnyMoreOrIsStale() {
        calls.add(hourly("night", TWO_TURNS));
        Plan plan = plan(calls.upgrade("night"));
        replace("night", Duration.ofMinutes(15));

        assertThat(refusal(() -> apply(plan))).startsWith("NEVER_FITS: the upgrade of chat does not fit");

        replace("night", TWO_TURNS);
        calls.shop().version("n2", "1.5");

        assertThat(refusal(() -> apply(plan))).endsWith("is stale: node n2 ran 1.0 and now runs 1.5; make a new plan");
        assertThat(why(plan.getId()).getCode()).isEqualTo("STALE_PLAN");
    }

    @Test
    void noTimeIsPredictedWhileAllRolloutsArePaused() {
        calls.add(hourly("night", TWO_TURNS));
        Rollout waiting = apply(plan(calls.upgrade("night")));
        GetRolloutRequest show =
                GetRolloutRequest.newBuilder().setRollout(waiting.getId()).build();
        assertThat(calls.stub().getRollout(show).getBinding().getForecastList()).isNotEmpty();

        calls.stub()
                .holdAll(HoldAllRequest.newBuilder()
                        .setRequestId("hold")
                        .setReason("fire")
                        .build());

        assertThat(calls.stub().getRollout(show).getBinding().getForecastList()).isEmpty();
        assertThat(why(waiting.getId()).getEvidenceList()).noneMatch(line -> line.contains("would end by"));
    }

    @Test
    void whoHasStoppedEverythingIsNamedEverywhere() {
        calls.add(hourly("night", TWO_TURNS));
        calls.stub()
                .holdAll(HoldAllRequest.newBuilder()
                        .setRequestId("hold")
                        .setReason("fire")
                        .build());

        assertThat(status().getStandstill().getReason()).isEqualTo("fire");
        assertThat(why("chat").getEvidenceList()).contains("ada paused all rollouts: fire");
        assertThat(why("chat").getAnswersList().stream().map(Answer::getCommand))
                .contains("rota hold --release");
        assertThat(problems()).as("that it was forgotten shows after a day").doesNotContain("ALL_HELD");
        calls.shop().at(Shop.NOON.plus(Duration.ofHours(25)));
        assertThat(problems()).contains("ALL_HELD");

        Rollout rollout = waiting(apply(plan(calls.upgrade("night"))).getId());
        assertThat(rollout.getBarred().getCode()).isEqualTo("ALL_HELD");
    }
}
