package dev.rota.cli;

import static dev.rota.cli.Samples.NOON;
import static dev.rota.cli.Samples.at;

import com.google.protobuf.Timestamp;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Barred;
import dev.rota.wire.operator.v1.Binding;
import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Forecast;
import dev.rota.wire.operator.v1.Freeze;
import dev.rota.wire.operator.v1.Opening;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PreviewedOpening;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.Scope;
import dev.rota.wire.operator.v1.Standstill;
import dev.rota.wire.operator.v1.Status;
import dev.rota.wire.operator.v1.Window;
import dev.rota.wire.operator.v1.WindowPreview;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;

/** Windows, freezes, and what they make of plans and rollouts. */
public final class CalendarSamples {
    public static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    private static final int HOUR = 3_600_000;
    private static final int MINUTE = 60_000;

    private CalendarSamples() {}

    private static Timestamp instant(String time) {
        return at(Duration.between(NOON, Instant.parse(time)).toMillis());
    }

    private static Opening opening(String window, String from, Duration length, ZoneId zone) {
        Instant begins = Instant.parse(from);
        Instant ends = begins.plus(length);
        return Opening.newBuilder()
                .setWindow(window)
                .setFrom(instant(from))
                .setTo(instant(ends.toString()))
                .setLocalFrom(begins.atZone(zone).toOffsetDateTime().toString())
                .setLocalTo(ends.atZone(zone).toOffsetDateTime().toString())
                .build();
    }

    private static Opening sunday(String from) {
        return opening("sunday", from, Duration.ofHours(4), BERLIN);
    }

    /** The third of its next openings begins where clocks are put forward. */
    public static Window sunday() {
        return Window.newBuilder()
                .setName("sunday")
                .setZone("Europe/Berlin")
                .setStart("2026-01-04T02:00")
                .setRule("FREQ=WEEKLY;BYDAY=SU")
                .addExcept("2026-04-05T02:00")
                .setDurationMs(4 * HOUR)
                .setBy("ops")
                .setAt(at(-HOUR))
                .addNext(sunday("2026-03-15T01:00:00Z"))
                .addNext(sunday("2026-03-22T01:00:00Z"))
                .addNext(sunday("2026-03-29T01:00:00Z"))
                .build();
    }

    /** One that is open, one that was open for the last time, one that is broken. */
    public static Calendar calendar() {
        return Calendar.newBuilder()
                .addWindows(Window.newBuilder()
                        .setName("days")
                        .setZone("UTC")
                        .setStart("2026-01-01T10:00")
                        .setRule("FREQ=DAILY;UNTIL=20261231T235959")
                        .setDurationMs(90 * MINUTE + 2 * HOUR)
                        .setScope(Scope.newBuilder()
                                .addClusters("chat")
                                .addClusters("files")
                                .addOperations("upgrade")
                                .addModes("soft"))
                        .addNext(opening("days", "2026-03-01T10:00:00Z", Duration.ofMinutes(210), ZoneId.of("UTC"))))
                .addWindows(Window.newBuilder()
                        .setName("far")
                        .setZone("Mars/Olympus")
                        .setStart("2026-01-01T10:00")
                        .setRule("FREQ=MONTHLY;BYDAY=2TU,-1FR")
                        .setDurationMs(2 * 24 * HOUR)
                        .setProblem("unknown time zone Mars/Olympus"))
                .addWindows(Window.newBuilder()
                        .setName("move")
                        .setZone("Asia/Tokyo")
                        .setStart("2026-02-01T01:00")
                        .setDurationMs(12 * HOUR))
                .addWindows(sunday())
                .addFreezes(incident())
                .addFreezes(endOfYear())
                .setNow(at(0))
                .build();
    }

    /** In force. */
    public static Freeze incident() {
        return Freeze.newBuilder()
                .setName("freeze-1")
                .setFrom(at(-HOUR + 1234))
                .setTo(at(HOUR + 1234))
                .setScope(Scope.newBuilder().addClusters("files"))
                .setReason("incident 4711")
                .setBy("ops")
                .setAt(at(-HOUR + 1234))
                .build();
    }

    public static Freeze endOfYear() {
        return Freeze.newBuilder()
                .setName("end-of-year")
                .setFrom(instant("2026-12-20T23:00:00Z"))
                .setTo(instant("2027-01-03T23:00:00Z"))
                .setReason("end of the year")
                .setBy("ops")
                .setAt(at(-HOUR))
                .build();
    }

    public static Calendar held() {
        return calendar().toBuilder().setStandstill(standstill()).build();
    }

    private static Standstill.Builder standstill() {
        return Standstill.newBuilder()
                .setReason("the storage is failing")
                .setBy("ops")
                .setAt(at(10_000));
    }

    public static WindowPreview preview() {
        return WindowPreview.newBuilder()
                .addOpenings(PreviewedOpening.newBuilder()
                        .setOpening(sunday("2026-03-15T01:00:00Z"))
                        .addWork(forecast("turn of n2", "2026-03-15T01:00:00Z", 20, 1)
                                .setRollout("chat-7")
                                .setCluster("chat"))
                        .addWork(forecast("turn of n3", "2026-03-15T01:20:00Z", 20, 1)
                                .setRollout("chat-7")
                                .setCluster("chat")))
                .addOpenings(PreviewedOpening.newBuilder()
                        .setOpening(sunday("2026-03-22T01:00:00Z"))
                        .addFreezes("audit")
                        .setFrozen(true))
                .addOpenings(PreviewedOpening.newBuilder()
                        .setOpening(opening("", "2026-03-29T01:00:00Z", Duration.ofHours(26), BERLIN))
                        .addFreezes("freeze-1"))
                .addAlarms(
                        "files-3 needs 6h for the turn of files-a, and no opening until 2028-03-01T12:00:00Z is longer than 4h")
                .setNow(at(0))
                .build();
    }

    private static Forecast.Builder forecast(String title, String from, int minutes, int opening) {
        return Forecast.newBuilder()
                .setTitle(title)
                .setFrom(instant(from))
                .setTo(instant(
                        Instant.parse(from).plus(Duration.ofMinutes(minutes)).toString()))
                .setOpening(opening);
    }

    /** Two turns fit into the first opening. */
    private static Binding binding() {
        return Binding.newBuilder()
                .setWindow("sunday")
                .setAtClose("finish")
                .setNeedsMs(35 * MINUTE)
                .addForecast(forecast("prepare", "2026-03-01T12:00:00Z", 3, 0))
                .addForecast(forecast("turn of n2", "2026-03-15T01:00:00Z", 110, 1))
                .addForecast(forecast("turn of n3", "2026-03-15T02:50:00Z", 110, 1))
                .addForecast(forecast("turn of n1", "2026-03-22T01:00:00Z", 110, 2))
                .build();
    }

    public static Plan plan() {
        return PlanSamples.softPlan().toBuilder().setBinding(binding()).build();
    }

    public static Plan planThatNeverFits() {
        return plan().toBuilder()
                .setDryRun(true)
                .setBinding(Binding.newBuilder()
                        .setAtClose("rollback")
                        .setNeedsMs(5 * HOUR)
                        .setAlarm("turn of n2 needs 5h, and the longest opening of the next two years has 4h"))
                .build();
    }

    /** Staged and checked, and not begun. */
    public static Rollout waiting() {
        return Samples.started().toBuilder()
                .setRevision(3)
                .setState("waiting")
                .setBinding(binding())
                .setBarred(barred())
                .build();
    }

    private static Barred.Builder barred() {
        return Barred.newBuilder()
                .setCode("OUTSIDE_WINDOW")
                .setSentence("window sunday is closed")
                .setSince(at(5_000))
                .setNext(instant("2026-03-15T01:00:00Z"));
    }

    /** As the coordinator explains it. */
    public static Explanation explanation() {
        return Explanation.newBuilder()
                .setSubject(waiting().getId())
                .setState("waiting")
                .setWaitingFor("the calendar: window sunday is closed")
                .setCode("OUTSIDE_WINDOW")
                .setSince(at(5_000))
                .addEvidence("the next batch, 'turn of n2', needs 35m of window time: 20m to run and 15m to roll back")
                .addEvidence("the rollout resumes automatically at 2026-03-15T01:00:00Z")
                .addAnswers(Answer.newBuilder()
                        .setName("pause")
                        .setEffect("stay paused until an operator resumes the rollout")
                        .setCommand("rota rollouts pause chat-7"))
                .addAnswers(Answer.newBuilder()
                        .setName("abort")
                        .setEffect("end the rollout here; it keeps no node out of service")
                        .setCommand("rota rollouts abort chat-7"))
                .build();
    }

    /** The window that it waited for has been removed. */
    public static Rollout withoutWindow() {
        return waiting().toBuilder()
                .setRevision(4)
                .setBarred(Barred.newBuilder()
                        .setCode("NO_WINDOW")
                        .setSentence("window sunday no longer exists")
                        .setSince(at(6_000)))
                .build();
    }

    /** Under way while its window is open. */
    public static Rollout open() {
        return Samples.running().toBuilder()
                .setBinding(binding().toBuilder().clearForecast().setAtClose("hold"))
                .setClosesAt(at(4 * HOUR))
                .setStopsAfter("turn of n2")
                .build();
    }

    public static List<Rollout> rollouts() {
        return List.of(
                open(),
                waiting().toBuilder().setId("files-3").setCluster("files").build());
    }

    public static Status status() {
        Status status = Samples.status();
        return status.toBuilder()
                .setStandstill(standstill())
                .addFreezes(incident())
                .setClockProblem("the clock of c1 is 14 s ahead of c2, c3 and 5 agents")
                .setClusters(
                        0,
                        status.getClusters(0).toBuilder()
                                .setActiveRolloutState("waiting")
                                .setBarred(barred()))
                .build();
    }
}
