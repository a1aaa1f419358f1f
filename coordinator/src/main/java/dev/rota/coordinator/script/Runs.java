package dev.rota.coordinator.script;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The retained script runs and the counter for their ids.
 *
 * @param all oldest first
 * @param begun the number of runs ever started; ids are never reused, because request deduplication depends on them
 */
public record Runs(List<Run> all, long begun) {
    /** The number of retained runs. Older ended ones are evicted. */
    public static final int MAX = 100;
    /** The maximum number of runs that are in progress or stopped. */
    public static final int MAX_UNFINISHED = 20;

    public Runs {
        all = List.copyOf(all);
    }

    public static Runs none() {
        return new Runs(List.of(), 0);
    }

    public Optional<Run> find(String id) {
        return all.stream().filter(r -> r.id().equals(id)).findFirst();
    }

    /** The unfinished run of the named script. */
    public Optional<Run> unfinished(String name) {
        return unfinished().stream().filter(r -> r.script().name().equals(name)).findFirst();
    }

    /** Finds a run by id, or else by script name: the unfinished run, otherwise the newest. */
    public Optional<Run> named(String ref) {
        return find(ref)
                .or(() -> unfinished(ref))
                .or(() ->
                        all.stream().filter(r -> r.script().name().equals(ref)).reduce((a, b) -> b));
    }

    /** The ended run with the script's name and {@code once} key; empty if the script has no such key. */
    public Optional<Run> done(Script script) {
        return all.stream()
                .filter(r -> r.ended() && !script.once().isEmpty())
                .filter(r -> r.script().name().equals(script.name())
                        && r.script().once().equals(script.once()))
                .findFirst();
    }

    public List<Run> unfinished() {
        return all.stream().filter(r -> !r.ended()).toList();
    }

    /** The id of the next run of a script. */
    public String nextId(String name) {
        return name + "-" + (begun + 1);
    }

    /** Adds a new run, and evicts the oldest ended one if there are too many. */
    public Runs started(Script script, String by, Instant now) {
        List<Run> runs = new ArrayList<>(all);
        runs.add(Run.start(nextId(script.name()), script, by, now));
        if (runs.size() > MAX) {
            runs.stream().filter(Run::ended).findFirst().ifPresent(runs::remove);
        }
        return new Runs(runs, begun + 1);
    }

    /** Replaces the run with the same id. */
    public Runs with(Run changed) {
        return new Runs(
                all.stream().map(r -> r.id().equals(changed.id()) ? changed : r).toList(), begun);
    }
}
