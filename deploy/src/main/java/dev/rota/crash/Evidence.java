package dev.rota.crash;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Points;
import dev.rota.demo.SampleProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The traces of one rollout's steps: the lines they logged, the agents' job directories and the product's counters. Every step must have
 * run exactly as often as it was dispatched.
 */
final class Evidence {
    private static final List<String> OPERATIONS = List.of("backup", "leave", "join");

    private final CrashStage rig;
    private final JsonObject rollout;
    private final Map<String, Integer> attempts = new TreeMap<>();
    private final List<String> wrong = new ArrayList<>();
    private long steps;
    private long runs;
    private long operations;

    /** Takes the rollout as {@code rota rollouts show --output json} prints it. */
    Evidence(CrashStage rig, JsonObject rollout) {
        this.rig = rig;
        this.rollout = rollout;
    }

    /** Checks all traces and returns the violations. */
    List<String> judge() throws IOException {
        Map<String, String> ordered = ordered();
        steps = ordered.size();
        compare(ordered, jobDirectories());
        countRuns();
        countOperations();
        return List.copyOf(wrong);
    }

    /** The number of dispatched steps. */
    long steps() {
        return steps;
    }

    /** How often a step's first or last action ran. */
    long runs() {
        return runs;
    }

    /** The number of operations that the product received. */
    long operations() {
        return operations;
    }

    /** Maps {@code node.phase.attempt} of each dispatched step to the node whose agent ran it. */
    private Map<String, String> ordered() {
        Map<String, String> ordered = new TreeMap<>();
        for (JsonObject n : Json.objects(rollout, "nodes")) {
            String node = Json.text(n, "node");
            for (JsonObject step : Json.objects(n, "steps")) {
                String phase = Json.text(step, "phase");
                int attempt = (int) Json.number(step, "attempt");
                attempts.merge(phase + "-" + node, attempt, Math::max);
                if (ordered.put(node + "." + phase + "." + attempt, Json.text(step, "executor")) != null) {
                    wrong.add(phase + " of " + node + ", attempt " + attempt + ", was requested twice");
                }
            }
        }
        return ordered;
    }

    private Map<String, List<String>> jobDirectories() throws IOException {
        Map<String, List<String>> holders = new TreeMap<>();
        for (String node : rig.product().nodes()) {
            Path jobs = rig.rota().jobs(node).resolve(Json.text(rollout, "id"));
            if (Files.isDirectory(jobs)) {
                try (Stream<Path> list = Files.list(jobs)) {
                    list.forEach(
                            job -> holders.computeIfAbsent(String.valueOf(job.getFileName()), j -> new ArrayList<>())
                                    .add(node));
                }
            }
        }
        return holders;
    }

    private void compare(Map<String, String> ordered, Map<String, List<String>> found) {
        found.forEach((job, holders) -> {
            if (holders.size() > 1) {
                wrong.add("step " + job + " was run by the agents of " + holders);
            }
            if (!ordered.containsKey(job)) {
                wrong.add("step " + job + " was run by the agent of " + holders + " and is not in the rollout");
            }
        });
        ordered.forEach((job, executor) -> {
            if (!found.getOrDefault(job, List.of()).contains(executor)) {
                wrong.add("step " + job + " is in the rollout, but the agent of " + executor + " has no record of it");
            }
        });
    }

    private void countRuns() throws IOException {
        Map<String, Integer> counts = new TreeMap<>();
        for (String line : rig.points().runs(Json.text(rollout, "id"))) {
            counts.merge(line, 1, Integer::sum);
            runs++;
        }
        attempts.forEach((step, most) -> {
            for (String point : List.of(Points.BEGIN, Points.END)) {
                int count = counts.getOrDefault(step + "-" + point, 0);
                if (count < 1 || count > most) {
                    wrong.add("the " + point + " of " + step + " ran " + count + " times in " + most + " attempts");
                }
            }
        });
    }

    /** Checks that the product received each operation at most once per attempt. A step may skip one that is already done. */
    private void countOperations() throws IOException {
        SampleProduct product = rig.product();
        String prefix = Json.text(rollout, "id") + ".";
        for (String node : product.nodes()) {
            for (String operation : OPERATIONS) {
                long count = product.askers(node, operation).stream()
                        .filter(by -> by.startsWith(prefix))
                        .count();
                operations += count;
                int most = attempts.getOrDefault(operation + "-" + node, 0);
                if (count > most) {
                    wrong.add(node + " was asked to " + operation + " " + count + " times in " + most + " attempts");
                }
            }
        }
    }
}
