package dev.rota.coordinator.legacy.engine;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.domain.Admission;
import dev.rota.coordinator.legacy.domain.Lengths;
import dev.rota.coordinator.legacy.engine.SafetyRules.Violation;
import dev.rota.coordinator.legacy.plan.Mode;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.plan.Plan.Batch;
import dev.rota.coordinator.legacy.plan.Plan.PlannedStep;
import dev.rota.coordinator.legacy.state.GatePurpose;
import dev.rota.coordinator.legacy.state.NodeState.Gating;
import dev.rota.coordinator.legacy.state.NodeState.Ready;
import dev.rota.coordinator.legacy.state.NodeState.Waiting;
import dev.rota.coordinator.legacy.state.NodeState.Working;
import dev.rota.coordinator.legacy.state.RolloutStatus.Barred;
import dev.rota.coordinator.legacy.state.RolloutStatus.Paused;
import dev.rota.coordinator.legacy.state.RolloutStatus.Running;
import dev.rota.coordinator.legacy.state.RolloutStatus.Stopping;
import dev.rota.coordinator.legacy.state.Stretch;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

final class Admitting {
    private static final Set<String> STOPS_ALL =
            Set.of(Admission.FROZEN, Admission.ALL_HELD, Admission.STALE_PLAN, Admission.WINDOW_CLOSED);

    private Admitting() {}

    static Optional<Barred> bars(RolloutState s, boolean onward, Instant now) {
        boolean asks = !s.admission().equals(Admission.FREE)
                && s.back().isEmpty()
                && s.currentBatch().filter(Batch::safePoint).isPresent()
                && unbegun(s, s.batch())
                && !Advance.undoing(s)
                && allServe(s);
        if (!asks
                || lanes(s).allMatch(
                                n -> s.node(n) instanceof Waiting || s.lane(n).isEmpty())) {
            return Optional.empty();
        }
        return refused(s.plan(), s.batch(), onward, s.admission(), now);
    }

    private static Optional<Barred> refused(Plan plan, int batch, boolean onward, Admission a, Instant now) {
        Stretch next = Stretch.from(plan, batch);
        if (!a.code().isEmpty()) {
            boolean begun = onward && Stretch.goesOn(plan, batch);
            boolean stops = next.touches() || (!begun && STOPS_ALL.contains(a.code()));
            return stops ? Optional.of(closed(a, now)) : Optional.empty();
        }
        String title = plan.batches().get(batch).title();
        return next.touches() ? tooShort("'" + title + "'", next.needs(), a, now) : Optional.empty();
    }

    private static Barred closed(Admission a, Instant now) {
        return new Barred(a.code(), a.sentence(), a.next(), now);
    }

    private static Optional<Barred> tooShort(String what, Duration needs, Admission a, Instant now) {
        return a.until().filter(end -> now.plus(needs).isAfter(end)).map(end -> {
            String left = Lengths.text(Duration.between(now, end));
            String sentence = what + " may take " + Lengths.text(needs) + ", with the time to take it back, and " + left
                    + (left.equals("1s") ? " is" : " are") + " left until " + end;
            return new Barred(Admission.TOO_SHORT, sentence, a.next(), now);
        });
    }

    static Optional<Barred> keepsIn(RolloutState s, String node, int step, Instant now) {
        List<PlannedStep> lane = s.lane(node);
        boolean goesOut = !s.admission().equals(Admission.FREE)
                && !s.back().containsKey(node)
                && step < lane.size()
                && Advance.gateBefore(s, node, step, lane.get(step))
                        .filter(GatePurpose.TAKE_OUT::equals)
                        .isPresent();
        if (!goesOut) {
            return Optional.empty();
        }
        return s.admission().code().isEmpty()
                ? tooShort("the turn of " + node, Stretch.turn(s.plan(), lane, step), s.admission(), now)
                : Optional.of(closed(s.admission(), now));
    }

    static RolloutState keepIn(RolloutState state, Instant now) {
        RolloutState s = state;
        for (String node : state.nodes().keySet()) {
            if (s.node(node) instanceof Gating g
                    && g.purpose() == GatePurpose.TAKE_OUT
                    && keepsIn(s, node, g.step(), now).isPresent()) {
                s = s.with(node, g.stay());
            }
        }
        return s;
    }

    static Optional<Barred> rests(RolloutState s, Instant now) {
        if (s.admission().equals(Admission.FREE) || !s.back().isEmpty()) {
            return Optional.empty();
        }
        Optional<Barred> why = Optional.empty();
        for (String node : lanes(s).toList()) {
            if (s.node(node) instanceof Waiting) {
                continue;
            }
            Optional<Barred> stays =
                    s.node(node) instanceof Ready r ? keepsIn(s, node, r.step(), now) : Optional.empty();
            if (stays.isEmpty()) {
                return Optional.empty();
            }
            why = why.or(() -> stays);
        }
        return why;
    }

    static Optional<Barred> allHeld(RolloutState s, Instant now) {
        return s.admission().code().equals(Admission.ALL_HELD)
                ? Optional.of(closed(s.admission(), now))
                : Optional.empty();
    }

    static RolloutState wait(RolloutState s, Barred why, Instant now) {
        if (s.status() instanceof Stopping st) {
            return st.abort() ? Advance.abort(s, st.by(), now) : s.with(new Paused(st.by(), now));
        }
        return s.with(why).closing("");
    }

    static RolloutState again(RolloutState s, Instant now) {
        if (!(s.status() instanceof Barred b)) {
            return s;
        }
        RolloutState on = Anew.goesOn(s.with(new Running()), now);
        return (s.back().isEmpty() ? bars(on, false, now) : allHeld(s, now))
                .map(why -> s.with(new Barred(why.code(), why.sentence(), why.next(), b.since())))
                .orElse(on);
    }

    static boolean waited(RolloutState s) {
        return s.plan().policy().binding().isPresent()
                || !s.admission().equals(Admission.FREE)
                || (s.status() instanceof Paused && open(s));
    }

    static boolean open(RolloutState s) {
        return lanes(s).anyMatch(n -> s.node(n) instanceof Ready);
    }

    private static boolean unbegun(RolloutState s, int batch) {
        return s.batch() < batch
                || lanes(s).allMatch(
                                n -> s.node(n) instanceof Waiting || (s.node(n) instanceof Ready r && r.step() == 0));
    }

    private static boolean allServe(RolloutState s) {
        return out(s).isEmpty();
    }

    private static Stream<String> lanes(RolloutState s) {
        return s.currentBatch().stream().flatMap(b -> b.lanes().stream()).map(Plan.Lane::node);
    }

    static Optional<Violation> rule(RolloutState before, RolloutState after) {
        Admission a = after.admission();
        if (a.equals(Admission.FREE) || !after.back().isEmpty() || Advance.undoing(after)) {
            return Optional.empty();
        }
        SortedSet<String> out = out(after);
        out.removeAll(out(before));
        boolean goes = !out.isEmpty() && (after.hop().mode() == Mode.SOFT || allServe(before));
        if (goes && !a.code().isEmpty()) {
            return broken(out.first(), "would go out of service: " + a.sentence());
        }
        Optional<Instant> begun = begun(after);
        if (begun.isEmpty() || !allServe(before) || !unbegun(before, after.batch())) {
            return Optional.empty();
        }
        return refused(after.plan(), after.batch(), before.batch() < after.batch(), a, begun.get())
                .flatMap(why -> broken(lanes(after).findFirst().orElse(""), "would begin: " + why.sentence()));
    }

    private static SortedSet<String> out(RolloutState s) {
        SortedSet<String> out = new TreeSet<>(s.facts().outOfService());
        out.addAll(Reloading.unproven(s));
        return out;
    }

    private static Optional<Instant> begun(RolloutState s) {
        return lanes(s).flatMap(n -> s.node(n) instanceof Working w
                        ? Stream.of(w.since())
                        : s.node(n) instanceof Gating g ? Stream.of(g.since()) : Stream.empty())
                .min(Comparator.naturalOrder());
    }

    private static Optional<Violation> broken(String node, String what) {
        return Optional.of(new Violation(8, node, Phase.DRAIN, "rule 8: " + node + " " + what));
    }
}
