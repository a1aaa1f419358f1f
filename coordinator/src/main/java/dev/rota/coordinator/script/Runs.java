package dev.rota.coordinator.script;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The retained script runs, the counter for their ids, and the standing scripts.
 *
 * @param all oldest first
 * @param begun the number of runs ever started; ids are never reused, because request deduplication depends on them
 * @param standing by name
 */
public record Runs(List<Run> all, long begun, SortedMap<String, StandingScript> standing) {

    /** The number of retained runs. Older ended ones are evicted. */
    public static final int MAX = 100;
    /** The maximum number of runs that are in progress or stopped. */
    public static final int MAX_UNFINISHED = 20;

    public Runs {
        all = List.copyOf(all);
        standing = Collections.unmodifiableSortedMap(new TreeMap<>(standing));
    }

    public static Runs none() {
        return new Runs(List.of(), 0, new TreeMap<>());
    }

    public Optional<Run> find(String id) {
        return all.stream().filter(r -> r.id().equals(id)).findFirst();
    }

    /** The unfinished run of the named script. */
    public Optional<Run> unfinished(String name) {
        return unfinished().stream().filter(r -> r.script().name().equals(name)).findFirst();
    }

    /** Finds a run by id, or else by script name: the unfinished run, else one that awaits an answer, else the newest. */
    public Optional<Run> named(String ref) {
        return find(ref)
                .or(() -> unfinished(ref))
                .or(() -> blocking(ref))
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

    /** Adds a new run, and evicts the oldest one that needs nothing more if there are too many. */
    public Runs started(Script script, String by, Instant now) {
        List<Run> runs = new ArrayList<>(all);
        runs.add(Run.start(nextId(script.name()), script, by, now));
        if (runs.size() > MAX) {
            runs.stream()
                    .filter(run -> !run.active() && !run.awaitsAnswer())
                    .findFirst()
                    .ifPresent(runs::remove);
        }
        return new Runs(runs, begun + 1, standing);
    }

    /** Replaces the run with the same id. */
    public Runs with(Run changed) {
        return new Runs(
                all.stream().map(r -> r.id().equals(changed.id()) ? changed : r).toList(), begun, standing);
    }

    /** The runs for which the leader has anything left to do. */
    public List<Run> active() {
        return all.stream().filter(Run::active).toList();
    }

    /** The run that keeps a standing script from starting its next one. */
    public Optional<Run> blocking(String name) {
        return all.stream()
                .filter(run -> run.script().name().equals(name) && (run.active() || run.awaitsAnswer()))
                .findFirst();
    }

    /** The run whose current step is working through the nodes of that cluster with a command. */
    public Optional<Run> commandingNodesOf(String cluster) {
        return all.stream()
                .filter(run -> !run.cleansUp() && run.work().isPresent())
                .filter(run -> run.commands().all().stream()
                        .anyMatch(c -> c.step() == run.number()
                                && c.task().cluster().equals(cluster)
                                && (c.state() == CommandRun.State.RUNNING || c.state() == CommandRun.State.DONE)))
                .findFirst();
    }

    /** Adds, replaces or removes a standing script. */
    public Runs withStanding(String name, Optional<StandingScript> script) {
        SortedMap<String, StandingScript> changed = new TreeMap<>(standing);
        script.ifPresentOrElse(s -> changed.put(name, s), () -> changed.remove(name));
        return new Runs(all, begun, changed);
    }
}
