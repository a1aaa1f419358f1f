package dev.rota.coordinator.legacy.script;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

public record Runs(List<Run> all, long begun) {
    public static final int MAX = 100;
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

    public Optional<Run> unfinished(String name) {
        return unfinished().stream().filter(r -> r.script().name().equals(name)).findFirst();
    }

    public List<Run> unfinished() {
        return all.stream().filter(r -> !r.ended()).toList();
    }

    public String nextId(String name) {
        return name + "-" + (begun + 1);
    }

    public Runs started(Script script, String by, Instant now) {
        List<Run> runs = new ArrayList<>(all);
        runs.add(Run.start(nextId(script.name()), script, by, now));
        if (runs.size() > MAX) {
            runs.stream().filter(Run::ended).findFirst().ifPresent(runs::remove);
        }
        return new Runs(runs, begun + 1);
    }

    public Runs with(Run changed) {
        return new Runs(
                all.stream().map(r -> r.id().equals(changed.id()) ? changed : r).toList(), begun);
    }
}
