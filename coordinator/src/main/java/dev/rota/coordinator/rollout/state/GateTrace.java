package dev.rota.coordinator.rollout.state;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The history of a gate's result changes.
 *
 * @param flips the number of changes between passing and failing; a high count indicates flapping
 * @param changes the last results that differed from the one before, oldest first, at most {@value #KEPT}
 * @param sickSince since when the gate has failed continuously for a reason other than a blocker or {@code ok_to_stop}
 */
public record GateTrace(int flips, List<Change> changes, Optional<Instant> sickSince) {
    public static final int KEPT = 8;

    /** The most problems kept per change. */
    private static final int PROBLEMS = 10;

    public GateTrace {
        changes = List.copyOf(changes);
    }

    /**
     * A result that differed from the one before.
     *
     * @param problems why the gate failed, one line each; empty if it passed
     */
    public record Change(Instant at, List<String> problems) {
        public Change {
            problems = List.copyOf(problems);
        }

        public boolean holds() {
            return problems.isEmpty();
        }
    }

    public static GateTrace none() {
        return new GateTrace(0, List.of(), Optional.empty());
    }

    /** For a failing gate: whether it has relapsed at least twice. One relapse can be a change of leader or a restarted agent. */
    public boolean flaps() {
        return flips >= 3;
    }

    /** Since when every result has had this problem; empty if the last one does not. */
    public Optional<Instant> since(GateProblem problem) {
        Optional<Instant> since = Optional.empty();
        for (Change change : changes) {
            since = change.problems().contains(problem.sentence())
                    ? since.or(() -> Optional.of(change.at()))
                    : Optional.empty();
        }
        return since;
    }

    /** How often this problem has appeared in the kept results. */
    public int appearances(GateProblem problem) {
        int count = 0;
        boolean present = false;
        for (Change change : changes) {
            boolean before = present;
            present = change.problems().contains(problem.sentence());
            count += present && !before ? 1 : 0;
        }
        return count;
    }

    GateTrace shifted(Duration by) {
        return new GateTrace(
                flips,
                changes.stream()
                        .map(c -> new Change(c.at().plus(by), c.problems()))
                        .toList(),
                sickSince.map(t -> t.plus(by)));
    }

    /** Adds the result of an evaluation. */
    GateTrace and(Instant at, List<GateProblem> problems) {
        List<String> lines =
                problems.stream().limit(PROBLEMS).map(GateProblem::sentence).toList();
        boolean sick =
                problems.stream().anyMatch(p -> p.code() != HoldCode.BLOCKED && p.code() != HoldCode.NOT_OK_TO_STOP);
        Optional<Instant> since = sick ? sickSince.or(() -> Optional.of(at)) : Optional.empty();
        if (!changes.isEmpty() && changes.get(changes.size() - 1).problems().equals(lines)) {
            return new GateTrace(flips, changes, since);
        }
        boolean flip = !changes.isEmpty() && changes.get(changes.size() - 1).holds() != lines.isEmpty();
        List<Change> last = new ArrayList<>(changes);
        last.add(new Change(at, lines));
        return new GateTrace(
                flip ? flips + 1 : flips, last.subList(Math.max(0, last.size() - KEPT), last.size()), since);
    }

    /** The trace as named facts for reports; empty if no kept result is a failure. */
    public SortedMap<String, String> facts() {
        SortedMap<String, String> facts = new TreeMap<>();
        if (changes.stream().allMatch(Change::holds)) {
            return facts;
        }
        facts.put("flips", Integer.toString(flips));
        for (int i = 0; i < changes.size(); i++) {
            Change c = changes.get(i);
            facts.put("change." + (i + 1), c.at() + " " + (c.holds() ? "holds" : String.join("; ", c.problems())));
        }
        return facts;
    }
}
