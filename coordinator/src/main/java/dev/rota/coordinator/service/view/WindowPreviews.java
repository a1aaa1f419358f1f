package dev.rota.coordinator.service.view;

import dev.rota.coordinator.calendar.Forecast;
import dev.rota.coordinator.calendar.OpeningPreview;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.calendar.Forecasts;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.script.RunAdmission;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Runs;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.StandingScript;
import dev.rota.coordinator.service.rights.ClusterRights;
import dev.rota.wire.operator.v1.PreviewedOpening;
import dev.rota.wire.operator.v1.WindowPreview;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Builds previews of upcoming openings and the work scheduled in them. */
public record WindowPreviews(StateReader state, Forecasts forecasts) {

    private record Planned(RolloutState rollout, Forecast forecast) {}

    /**
     * Previews the openings of the windows.
     *
     * @param calendar the committed calendar, possibly with a draft window
     * @param cluster the only cluster to include; empty for all
     */
    public WindowPreview of(
            Calendar calendar,
            Collection<Window> windows,
            Optional<String> cluster,
            ClusterRights rights,
            int count,
            Instant now) {
        List<Planned> planned = state.get().inOrder().stream()
                .filter(r -> !r.status().ended()
                        && cluster.filter(c -> !c.equals(r.plan().cluster())).isEmpty())
                .filter(r -> rights.sees(r.plan()))
                .map(r -> new Planned(r, forecasts.of(r, calendar)))
                .toList();
        WindowPreview.Builder b = WindowPreview.newBuilder().setNow(TimeCodec.timestamp(now));
        for (OpeningPreview.Piece p :
                OpeningPreview.of(windows, calendar.freezes().values(), cluster, now, count)) {
            b.addOpenings(PreviewedOpening.newBuilder()
                    .setOpening(CalendarViews.opening(p.window(), p.opening()))
                    .addAllFreezes(p.freezes())
                    .setFrozen(p.frozen())
                    .addAllScripts(
                            p.frozen()
                                    ? List.of()
                                    : scripts(calendar, p, cluster, now).stream()
                                            .filter(rights::seesRun)
                                            .toList())
                    .addAllWork(p.frozen() ? List.of() : work(planned, p)));
        }
        planned.stream()
                .filter(p -> !p.forecast().alarm().isEmpty())
                .forEach(p -> b.addAlarms(p.rollout().id() + ": " + p.forecast().alarm()));
        return b.build();
    }

    /** The runs that wait for this opening, and the standing scripts that are due in it. */
    private List<String> scripts(Calendar calendar, OpeningPreview.Piece piece, Optional<String> cluster, Instant now) {
        Runs runs = state.get().runs();
        Predicate<Script> wanted =
                script -> cluster.isEmpty() || script.clusters().contains(cluster.get());
        List<Run> waiting = runs.unfinished().stream()
                .filter(run -> run.status() instanceof RunStatus.Waiting && wanted.test(run.script()))
                .filter(run -> List.of(piece.window().name(), Script.ANY_WINDOW)
                        .contains(run.script().window()))
                .filter(run -> RunAdmission.admission(calendar, run.script(), now)
                        .next()
                        .filter(piece.opening()::covers)
                        .isPresent())
                .toList();
        Stream<String> standing = runs.standing().values().stream()
                .filter(s -> !s.paused()
                        && wanted.test(s.script())
                        && s.script().window().equals(piece.window().name()))
                .filter(s -> !piece.opening().from().isBefore(s.dueFrom()))
                .filter(s -> RunAdmission.unfrozen(
                                calendar, s.script(), List.of(piece.opening()).iterator(), now)
                        .isPresent())
                .map(StandingScript::name)
                .filter(name ->
                        waiting.stream().noneMatch(run -> run.script().name().equals(name)));
        return Stream.concat(waiting.stream().map(Run::id), standing).toList();
    }

    private static List<dev.rota.wire.operator.v1.Forecast> work(List<Planned> planned, OpeningPreview.Piece piece) {
        List<dev.rota.wire.operator.v1.Forecast> work = new ArrayList<>();
        for (Planned p : planned) {
            if (about(p.rollout().plan(), piece.window())) {
                ScheduleViews.slots(p.rollout().id(), p.rollout().plan(), p.forecast()).stream()
                        .filter(f -> f.getOpening() > 0 && within(piece, f))
                        .forEach(work::add);
            }
        }
        return work;
    }

    private static boolean about(Plan plan, Window window) {
        return window.scope().covers(plan)
                && plan.options()
                        .binding()
                        .filter(b -> b.window().isEmpty() || b.window().equals(window.name()))
                        .isPresent();
    }

    private static boolean within(OpeningPreview.Piece piece, dev.rota.wire.operator.v1.Forecast f) {
        Instant from =
                Instant.ofEpochSecond(f.getFrom().getSeconds(), f.getFrom().getNanos());
        return !from.isBefore(piece.opening().from())
                && from.isBefore(piece.opening().to());
    }
}
