package dev.rota.coordinator.script;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The retained script runs and the counter for their ids.
 *
 * @param all oldest first
 * @param begun how many there have ever been: no id is used twice, since requests are remembered by it
 */
public record Runs(List<Run> all, long begun) {
    /** Runs kept; older ended ones are forgotten. */
    public static final int MAX = 100;
    /** Runs that may be in progress, or have stopped, at one time. */
    public static final int MAX_UNFINISHED = 20;

    /** Copies the list. */
    public Runs {
        all = List.copyOf(all);
    }

    /** Nothing was ever run. */
    public static Runs none() {
        return new Runs(List.of(), 0);
    }

    /** The run with that id. */
    public Optional<Run> find(String id) {
        return all.stream().filter(r -> r.id().equals(id)).findFirst();
    }

    /** The run of a script's name that has not ended. */
    public Optional<Run> unfinished(String name) {
        return unfinished().stream().filter(r -> r.script().name().equals(name)).findFirst();
    }

    /** The run with that id, or of the script with that name: the one that has not ended, or else the newest. */
    public Optional<Run> named(String ref) {
        return find(ref)
                .or(() -> unfinished(ref))
                .or(() ->
                        all.stream().filter(r -> r.script().name().equals(ref)).reduce((a, b) -> b));
    }

    /** The run that did what that script is to be run for; a script that is run for nothing in particular has none. */
    public Optional<Run> done(Script script) {
        return all.stream()
                .filter(r -> r.ended() && !script.once().isEmpty())
                .filter(r -> r.script().name().equals(script.name())
                        && r.script().once().equals(script.once()))
                .findFirst();
    }

    /** Those that have not ended. */
    public List<Run> unfinished() {
        return all.stream().filter(r -> !r.ended()).toList();
    }

    /** The id of the next run of a script. */
    public String nextId(String name) {
        return name + "-" + (begun + 1);
    }

    /** With one that begins; the oldest that has ended is forgotten for it when there are too many. */
    public Runs started(Script script, String by, Instant now) {
        List<Run> runs = new ArrayList<>(all);
        runs.add(Run.start(nextId(script.name()), script, by, now));
        if (runs.size() > MAX) {
            runs.stream().filter(Run::ended).findFirst().ifPresent(runs::remove);
        }
        return new Runs(runs, begun + 1);
    }

    /** With one that has changed. */
    public Runs with(Run changed) {
        return new Runs(
                all.stream().map(r -> r.id().equals(changed.id()) ? changed : r).toList(), begun);
    }
}
