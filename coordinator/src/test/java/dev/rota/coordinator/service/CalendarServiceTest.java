package dev.rota.coordinator.service;

import static dev.rota.coordinator.grpc.operator.ShopCalls.hourly;
import static dev.rota.coordinator.grpc.operator.ShopCalls.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.grpc.operator.ShopCalls;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.coordinator.security.Role;
import dev.rota.wire.operator.v1.AddFreezeRequest;
import dev.rota.wire.operator.v1.AddWindowRequest;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.Forecast;
import dev.rota.wire.operator.v1.Freeze;
import dev.rota.wire.operator.v1.GetCalendarRequest;
import dev.rota.wire.operator.v1.HoldAllRequest;
import dev.rota.wire.operator.v1.Opening;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PreviewWindowsRequest;
import dev.rota.wire.operator.v1.PreviewedOpening;
import dev.rota.wire.operator.v1.ReleaseAllRequest;
import dev.rota.wire.operator.v1.RemoveFromCalendarRequest;
import dev.rota.wire.operator.v1.Scope;
import dev.rota.wire.operator.v1.Window;
import dev.rota.wire.operator.v1.WindowPreview;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Windows, freezes and {@code hold --all} over the wire. */
class CalendarServiceTest {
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

    private static Timestamp at(String time) {
        return TimeCodec.timestamp(Instant.parse(time));
    }

    private static Freeze.Builder freeze(String name) {
        return Freeze.newBuilder()
                .setName(name)
                .setFrom(at("2027-03-01T14:00:00Z"))
                .setTo(at("2027-03-01T16:00:00Z"))
                .setReason("sales");
    }

    private Freeze add(Freeze.Builder freeze) {
        return calls.stub().addFreeze(add(freeze, calls.id(), false));
    }

    private static AddFreezeRequest add(Freeze.Builder freeze, String id, boolean replace) {
        return AddFreezeRequest.newBuilder()
                .setRequestId(id)
                .setFreeze(freeze)
                .setReplace(replace)
                .build();
    }

    private static RemoveFromCalendarRequest remove(String id, String name) {
        return RemoveFromCalendarRequest.newBuilder()
                .setRequestId(id)
                .setName(name)
                .build();
    }

    private Calendar calendar() {
        return calls.stub().getCalendar(GetCalendarRequest.getDefaultInstance());
    }

    @Test
    void aWindowIsShownWithItsNextOpeningsInItsOwnTimeAndAsInstants() {
        Window added = calls.add(hourly("sales", TWO_TURNS));

        assertThat(added.getBy()).isEqualTo("ada");
        assertThat(added.getNextList()).hasSize(3);
        assertThat(added.getNext(0))
                .isEqualTo(Opening.newBuilder()
                        .setFrom(at("2027-03-01T13:00:00Z"))
                        .setTo(at("2027-03-01T13:35:00Z"))
                        .setLocalFrom("2027-03-01T14:00+01:00")
                        .setLocalTo("2027-03-01T14:35+01:00")
                        .setWindow("sales")
                        .build());
        assertThat(calendar().getWindowsList()).containsExactly(added);
    }

    @Test
    void aRequestThatIsSentAgainIsExecutedOnce() {
        AddWindowRequest add = AddWindowRequest.newBuilder()
                .setRequestId("add")
                .setWindow(hourly("sales", TWO_TURNS))
                .build();
        Window added = calls.stub().addWindow(add);
        calls.shop().at(Shop.NOON.plusSeconds(1));
        assertThat(calls.stub().addWindow(add)).isEqualTo(added);

        Freeze freeze = calls.stub().addFreeze(add(freeze(""), "freeze", false));
        assertThat(freeze.getName()).isEqualTo("freeze-1");
        assertThat(calls.stub().addFreeze(add(freeze(""), "freeze", false))).isEqualTo(freeze);
        assertThat(calendar().getFreezesList()).containsExactly(freeze);

        Window frozen = calendar().getWindows(0);
        assertThat(calls.stub().removeWindow(remove("gone", "sales"))).isEqualTo(frozen);
        assertThat(calls.stub().removeWindow(remove("gone", "sales")).getName()).isEqualTo("sales");
        assertThat(calls.stub().removeFreeze(remove("thaw", "freeze-1"))).isEqualTo(freeze);
        assertThat(calls.stub().removeFreeze(remove("thaw", "freeze-1")).getName())
                .isEqualTo("freeze-1");
        assertThat(calendar().getWindowsCount() + calendar().getFreezesCount()).isZero();
    }

    @Test
    void anIdThatWasUsedForSomethingElseIsNotTakenForARepetition() {
        calls.stub().addFreeze(add(freeze("sales"), "q1", false));

        assertThat(refusal(() -> calls.stub().addFreeze(add(freeze("stock"), "q1", false))))
                .isEqualTo("REQUEST_ID: request id q1 was already used for sales; use a new id for stock");
        assertThat(refusal(() -> calls.stub().addFreeze(add(freeze("stock"), "", false))))
                .startsWith("USAGE: a request that changes something needs an id");
    }

    @Test
    void nothingIsReplacedUnlessThatIsAskedFor() {
        calls.add(hourly("sales", TWO_TURNS));
        add(freeze("stock"));

        assertThat(refusal(() -> calls.add(hourly("sales", Duration.ofMinutes(20)))))
                .startsWith(
                        "WINDOW_EXISTS: window sales already exists, added by ada; choose another name, or use --replace");
        assertThat(refusal(() -> add(freeze("stock")))).startsWith("FREEZE_EXISTS: freeze stock already exists");

        calls.stub()
                .addWindow(AddWindowRequest.newBuilder()
                        .setRequestId("replace")
                        .setWindow(hourly("sales", Duration.ofMinutes(20)))
                        .setReplace(true)
                        .build());
        calls.stub().addFreeze(add(freeze("stock").setReason("more sales"), "replace freeze", true));

        assertThat(calendar().getWindows(0).getDurationMs()).isEqualTo(1_200_000);
        assertThat(calendar().getFreezes(0).getReason()).isEqualTo("more sales");
    }

    private static Arguments window(String named, UnaryOperator<Window.Builder> wrong, String refusal) {
        return Arguments.of(Named.of(named, wrong.apply(hourly("sales", TWO_TURNS))), refusal);
    }

    static Stream<Arguments> badWindows() {
        return Stream.of(
                window("no name", w -> w.setName(""), "USAGE: '' is not a valid window name: expected 1 to 60 letters"),
                window("a name that means something", w -> w.setName("any"), "USAGE: 'any' is not a valid window name"),
                window(
                        "a name with a space",
                        w -> w.setName("on sunday"),
                        "USAGE: 'on sunday' is not a valid window name"),
                window("no zone", w -> w.setZone(""), "USAGE: a window requires a time zone"),
                window(
                        "a mistyped zone",
                        w -> w.setZone("europe/berlin"),
                        "WINDOW_BROKEN: window sales: there is no time zone 'europe/berlin'; did you mean Europe/Berlin?"),
                window(
                        "an offset",
                        w -> w.setZone("+01:00"),
                        "WINDOW_BROKEN: window sales: its zone '+01:00' is an offset"),
                window(
                        "a start with an offset",
                        w -> w.setStart("2027-03-01T14:00+01:00"),
                        "USAGE: the start must be a local time such as 2027-03-28T02:30, without zone or offset; found"
                                + " '2027-03-01T14:00+01:00'"),
                window(
                        "no such day",
                        w -> w.addDates("2027-02-30T14:00"),
                        "USAGE: each of the additional starts must be a local"),
                window(
                        "open for no time",
                        w -> w.setDurationMs(0),
                        "USAGE: expected a window duration of 1 minute to 31 days"),
                window(
                        "open for less than no time",
                        w -> w.setDurationMs(-1),
                        "USAGE: expected a window duration of 1 minute"),
                window(
                        "open for a second",
                        w -> w.setDurationMs(1000),
                        "WINDOW_BROKEN: window sales: its duration is 1s"),
                window("a rule that is none", w -> w.setRule("weekly"), "WINDOW_BROKEN: window sales: "),
                window(
                        "a rule that never happens",
                        w -> w.setRule("FREQ=YEARLY;BYMONTH=2;BYMONTHDAY=30"),
                        "WINDOW_BROKEN: window sales: "),
                window(
                        "it is over",
                        w -> w.setRule("").setStart("2027-02-01T14:00"),
                        "WINDOW_BROKEN: window sales: it has no opening after 2027-03-01T12:00:00Z"),
                window(
                        "an unknown cluster",
                        w -> w.setScope(Scope.newBuilder().addClusters("caht")),
                        "NO_CLUSTER: there is no cluster 'caht'; known clusters: chat"),
                window(
                        "an unknown operation",
                        w -> w.setScope(Scope.newBuilder().addOperations("update")),
                        "USAGE: the operation must be one of backup, patch, reconfigure, reload, restart, restore, rollback, upgrade, not 'update'"),
                window(
                        "an unknown mode",
                        w -> w.setScope(Scope.newBuilder().addModes("hard")),
                        "USAGE: the mode must be soft or full-stop, not 'hard'"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("badWindows")
    void aWindowThatCannotBeIsRefusedWithWhatIsWrong(Window.Builder window, String refusal) {
        assertThat(refusal(() -> calls.add(window))).startsWith(refusal);
        assertThat(calendar().getWindowsCount()).isZero();
    }

    private static Arguments freeze(String named, UnaryOperator<Freeze.Builder> wrong, String refusal) {
        return Arguments.of(Named.of(named, wrong.apply(freeze("sales"))), refusal);
    }

    static Stream<Arguments> badFreezes() {
        return Stream.of(
                freeze(
                        "no end",
                        Freeze.Builder::clearTo,
                        "USAGE: a freeze requires an end; to pause all rollouts indefinitely, use 'rota hold --all REASON'"),
                freeze("no reason", f -> f.setReason(" "), "USAGE: a reason of 1 to 500 characters is required"),
                freeze(
                        "it ends before it begins",
                        f -> f.setTo(at("2027-03-01T13:00:00Z")),
                        "USAGE: the freeze must end after it starts: it ends at 2027-03-01T13:00:00Z and starts at"
                                + " 2027-03-01T14:00:00Z"),
                freeze(
                        "it is over",
                        f -> f.setFrom(at("2027-03-01T10:00:00Z")).setTo(at("2027-03-01T11:00:00Z")),
                        "USAGE: the freeze is in the past: it ends at 2027-03-01T11:00:00Z, and it is now"
                                + " 2027-03-01T12:00:00Z"),
                freeze(
                        "it lasts for years",
                        f -> f.setTo(at("2029-03-01T13:00:00Z")),
                        "USAGE: a freeze may last at most 400 days"),
                freeze(
                        "a mistyped year",
                        f -> f.setTo(at("2207-03-01T13:00:00Z")),
                        "USAGE: 'to' of a freeze is more than ten years away; is the year right?"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("badFreezes")
    void aFreezeThatCannotBeIsRefusedWithWhatIsWrong(Freeze.Builder freeze, String refusal) {
        assertThat(refusal(() -> add(freeze))).startsWith(refusal);
        assertThat(calendar().getFreezesCount()).isZero();
    }

    @Test
    void whatIsNotThereIsNotFoundAndWhatIsThereIsNamed() {
        assertThat(refusal(() -> calls.stub().removeWindow(remove("1", "sales"))))
                .isEqualTo("NO_WINDOW: there is no window 'sales'; none exists; create one with 'rota windows add'");
        calls.add(hourly("night", TWO_TURNS));
        assertThat(refusal(() -> calls.stub().removeWindow(remove("2", "sales"))))
                .isEqualTo("NO_WINDOW: there is no window 'sales'; known windows: night");
        assertThat(refusal(() -> calls.stub().removeFreeze(remove("3", "sales"))))
                .startsWith("NO_FREEZE: there is no freeze 'sales'; none exists");
    }

    @Test
    void aWindowThatAPlanNeedsGoesOnlyByForceAndNeverUnderARollout() {
        calls.add(hourly("night", TWO_TURNS));
        Plan plan = calls.stub().createPlan(calls.upgrade("night").build());
        RemoveFromCalendarRequest force =
                remove("force", "night").toBuilder().setForce(true).build();

        assertThat(refusal(() -> calls.stub().removeWindow(remove("1", "night"))))
                .isEqualTo(
                        "WINDOW_IN_USE: plan " + plan.getId().substring(0, 12)
                                + " (upgrade of chat, by ada) can still be applied and would be left without a window; use --force to remove window night anyway");

        calls.stub()
                .applyPlan(ApplyPlanRequest.newBuilder()
                        .setRequestId("apply")
                        .setPlanId(plan.getId())
                        .build());

        assertThat(refusal(() -> calls.stub().removeWindow(force)))
                .startsWith("WINDOW_IN_USE: rollout chat-1 of cluster chat uses window night; abort it first"
                        + " (rota rollouts abort chat-1)");
        assertThat(refusal(() -> calls.stub()
                        .addWindow(AddWindowRequest.newBuilder()
                                .setRequestId("other")
                                .setReplace(true)
                                .setWindow(hourly("night", TWO_TURNS)
                                        .setScope(Scope.newBuilder().addOperations("restart")))
                                .build())))
                .startsWith("WINDOW_IN_USE: rollout chat-1");
    }

    @Test
    void aWindowThatOnlyPlansNeedGoesByForce() {
        calls.add(hourly("night", TWO_TURNS));
        Plan plan = calls.stub().createPlan(calls.upgrade("any").build());

        calls.stub()
                .removeWindow(remove("1", "night").toBuilder().setForce(true).build());

        assertThat(refusal(() -> calls.stub()
                        .applyPlan(ApplyPlanRequest.newBuilder()
                                .setRequestId("apply")
                                .setPlanId(plan.getId())
                                .build())))
                .isEqualTo("NO_WINDOW: no window exists; create one with 'rota windows add'");
    }

    @Test
    void everythingIsHeldAndReleased() {
        HoldAllRequest hold = HoldAllRequest.newBuilder()
                .setRequestId("hold")
                .setReason("fire")
                .build();
        ReleaseAllRequest release =
                ReleaseAllRequest.newBuilder().setRequestId("release").build();
        assertThat(refusal(() -> calls.stub().releaseAll(release)))
                .startsWith("NOT_HELD: 'rota hold --all' is not active");

        assertThat(calls.stub().holdAll(hold).getStandstill().getReason()).isEqualTo("fire");
        assertThat(calendar().getStandstill().getBy()).isEqualTo("ada");
        assertThat(calls.stub().releaseAll(release).hasStandstill()).isFalse();
        assertThat(calls.stub().holdAll(hold).hasStandstill())
                .as("the answer to a request that comes late changes nothing")
                .isFalse();
        assertThat(refusal(() ->
                        calls.stub().holdAll(hold.toBuilder().clearReason().build())))
                .startsWith("USAGE: a reason of 1 to 500 characters is required");
    }

    @Test
    void whoMayOnlyLookChangesNothing() {
        calls.role(Role.VIEWER);

        assertThat(List.of(
                        refusal(() -> calls.add(hourly("sales", TWO_TURNS))),
                        refusal(() -> calls.stub().removeWindow(remove("1", "sales"))),
                        refusal(() -> add(freeze("sales"))),
                        refusal(() -> calls.stub().removeFreeze(remove("2", "sales"))),
                        refusal(() -> calls.stub().holdAll(HoldAllRequest.getDefaultInstance())),
                        refusal(() -> calls.stub().releaseAll(ReleaseAllRequest.getDefaultInstance()))))
                .allMatch(r -> r.startsWith("PERMISSION_DENIED: ") && r.endsWith("the role operator is needed"));
        assertThat(calendar().getNow()).isEqualTo(TimeCodec.timestamp(Shop.NOON));
        assertThat(calls.stub()
                        .previewWindows(PreviewWindowsRequest.getDefaultInstance())
                        .getOpeningsCount())
                .isZero();
    }

    @Test
    void thePreviewShowsWhatFreezesLeaveAndWhatWouldBeDone() {
        calls.add(hourly("night", TWO_TURNS));
        Plan plan = calls.stub().createPlan(calls.upgrade("night").build());
        calls.stub()
                .applyPlan(ApplyPlanRequest.newBuilder()
                        .setRequestId("apply")
                        .setPlanId(plan.getId())
                        .build());
        add(freeze("sales").setTo(at("2027-03-01T15:10:00Z")));

        WindowPreview preview = calls.stub()
                .previewWindows(PreviewWindowsRequest.newBuilder()
                        .setName("night")
                        .setCount(3)
                        .build());

        assertThat(preview.getOpeningsList().stream().map(CalendarServiceTest::line))
                .containsExactly(
                        "2027-03-01T14:00+01:00 2027-03-01T13:00:00Z to 13:35 [] upgrade n1, upgrade n2",
                        "2027-03-01T15:00+01:00 2027-03-01T14:00:00Z to 14:35 [sales] frozen",
                        "2027-03-01T16:10+01:00 2027-03-01T15:10:00Z to 15:35 [sales] upgrade n3",
                        "2027-03-01T17:00+01:00 2027-03-01T16:00:00Z to 16:35 [] ");
        assertThat(preview.getAlarmsList()).isEmpty();
    }

    private static String line(PreviewedOpening o) {
        Instant to = TimeCodec.instant(o.getOpening().getTo());
        return o.getOpening().getLocalFrom() + " "
                + TimeCodec.instant(o.getOpening().getFrom()) + " to "
                + to.toString().substring(11, 16) + " " + o.getFreezesList() + " "
                + (o.getFrozen()
                        ? "frozen"
                        : String.join(
                                ", ",
                                o.getWorkList().stream().map(Forecast::getTitle).toList()));
    }

    @Test
    void aWindowCanBePreviewedBeforeItExists() {
        WindowPreview preview = calls.stub()
                .previewWindows(PreviewWindowsRequest.newBuilder()
                        .setDraft(hourly("", TWO_TURNS))
                        .setCount(2)
                        .build());

        assertThat(preview.getOpeningsList().stream().map(o -> o.getOpening().getLocalFrom()))
                .containsExactly("2027-03-01T14:00+01:00", "2027-03-01T15:00+01:00");
        assertThat(refusal(() -> calls.stub()
                        .previewWindows(PreviewWindowsRequest.newBuilder()
                                .setDraft(hourly("", TWO_TURNS).setZone("Mars/Olympus"))
                                .build())))
                .startsWith("WINDOW_BROKEN: window draft: there is no time zone 'Mars/Olympus'");
        assertThat(calendar().getWindowsCount()).isZero();
    }

    @Test
    void noMoreIsShownThanMayBeAskedFor() {
        assertThat(refusal(() -> calls.stub()
                        .previewWindows(PreviewWindowsRequest.newBuilder()
                                .setCount(1001)
                                .build())))
                .isEqualTo("USAGE: expected at most 1000 openings, found 1001");
        assertThat(refusal(() -> calls.stub()
                        .getCalendar(
                                GetCalendarRequest.newBuilder().setOpenings(-1).build())))
                .isEqualTo("USAGE: expected at most 100 openings, found 4294967295");
    }
}
