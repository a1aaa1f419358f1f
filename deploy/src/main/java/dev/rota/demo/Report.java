package dev.rota.demo;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The figures and problems of one run. */
public final class Report {
    private static final Gson GSON = new GsonBuilder().setPrettyPrinting().create();
    private static final String FULL_STOP = "full-stop";

    private final Map<String, Object> fields;
    private final List<String> wrong;

    private Report(Map<String, Object> fields, List<String> wrong) {
        this.fields = fields;
        this.wrong = wrong;
    }

    /**
     * Builds the report.
     *
     * @param rollout as {@code rota rollouts show --output json} prints it
     * @param load what the clients counted
     * @param extras product-specific figures
     * @param wrong the problems that the product's verification found
     */
    public static Report of(JsonObject rollout, LoadFigures load, Map<String, Object> extras, List<String> wrong) {
        String mode = Json.text(rollout, "mode");
        boolean fullStop = mode.equals(FULL_STOP);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("product", Json.text(rollout, "product"));
        fields.put("mode", mode);
        fields.put("reason", Json.text(Json.object(rollout, "reason"), "code"));
        fields.put("nodes", Json.list(rollout, "nodes").size());
        fields.put("from", Json.text(rollout, "from"));
        fields.put("to", Json.text(rollout, "to"));
        fields.put("state", Json.text(rollout, "state"));
        fields.put("rolledBack", Json.strings(Json.object(rollout, "rollback"), "nodes"));
        fields.put("seconds", seconds(rollout));
        fields.put("requests", load.requests());
        fields.put("failedRequests", load.failedRequests());
        fields.put("lostWrites", load.lostWrites());
        fields.put("maxGapMs", load.maxGapMs());
        if (fullStop) {
            fields.put("downtimeMs", load.maxGapMs());
        }
        probe(rollout).ifPresent(p -> fields.put("probe", p));
        fields.put("phases", phases(rollout));
        fields.put("productMs", Json.number(rollout, "productMs"));
        fields.put("overheadMs", Json.number(rollout, "overheadMs"));
        fields.putAll(extras);
        List<String> all = new ArrayList<>(wrong);
        // Only a balancer can drain a node. Without one, a request in progress fails when its node stops.
        boolean drained = !"none".equals(extras.get("balancer"));
        if (!fullStop && drained && load.failedRequests() > 0) {
            all.add(load.failedRequests() + " requests failed");
        }
        if (load.lostWrites() > 0 && !stillStopped(fields)) {
            String finding =
                    unfinished(fields) ? "could not be verified, because the full stop has not ended" : "were lost";
            all.add(load.lostWrites() + " accepted writes " + finding);
        }
        fields.put("wrong", all);
        return new Report(fields, all);
    }

    /** Whether a held full stop may have left no node running to verify the writes. */
    private static boolean stillStopped(Map<String, Object> fields) {
        return FULL_STOP.equals(fields.get("mode")) && "held".equals(fields.get("state"));
    }

    /** Whether the demo was interrupted during a full stop. */
    private static boolean unfinished(Map<String, Object> fields) {
        return FULL_STOP.equals(fields.get("mode")) && "running".equals(fields.get("state"));
    }

    public List<String> wrong() {
        return List.copyOf(wrong);
    }

    /** One figure by its name in the file. */
    public Object figure(String name) {
        Object value = fields.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the report has no " + name + ": " + fields.keySet());
        }
        return value;
    }

    public void write(Path file) throws IOException {
        Files.writeString(file, GSON.toJson(fields) + "\n");
    }

    /** The result for the short transcript: mode, duration, downtime, failed requests, lost writes, and any problems. */
    public List<String> result() {
        String versions = figure("from").equals(figure("to")) ? "" : " -> " + figure("to");
        List<String> lines = new ArrayList<>();
        lines.add("%s of %s %s%s: %s, mode %s, duration %s s"
                .formatted(
                        fields.getOrDefault("operation", "upgrade"),
                        figure("product"),
                        figure("from"),
                        versions,
                        figure("state"),
                        figure("mode"),
                        Math.round((double) figure("seconds") * 10) / 10.0));
        lines.add("downtime: %s, failed requests: %s of %s, %s: %s"
                .formatted(
                        downtime(),
                        figure("failedRequests"),
                        figure("requests"),
                        stillStopped(fields)
                                ? "writes unreadable during the hold"
                                : unfinished(fields) ? "unverified writes" : "lost writes",
                        figure("lostWrites")));
        wrong.forEach(line -> lines.add("problem: " + line));
        return lines;
    }

    private String downtime() {
        if (fields.containsKey("downtimeMs")) {
            return figure("downtimeMs") + " ms";
        }
        return figure("failedRequests").equals(0L) ? "none" : "longest gap " + figure("maxGapMs") + " ms";
    }

    /** The figures in a few lines. */
    public List<String> summary() {
        List<String> lines = new ArrayList<>();
        lines.add("%s %s -> %s, %s (%s): %s in %s s on %s nodes"
                .formatted(
                        figure("product"),
                        figure("from"),
                        figure("to"),
                        figure("mode"),
                        figure("reason"),
                        figure("state"),
                        figure("seconds"),
                        figure("nodes")));
        lines.add("clients: %s requests, %s failed, %s accepted writes %s, longest gap %s ms"
                .formatted(
                        figure("requests"),
                        figure("failedRequests"),
                        figure("lostWrites"),
                        stillStopped(fields)
                                ? "unreadable during the hold"
                                : unfinished(fields) ? "unverified" : "lost",
                        figure("maxGapMs")));
        if (fields.get("probe") instanceof Map<?, ?> p) {
            lines.add("outside probe: %s probes, %s failed, unavailable for %s ms, longest gap %s ms, uncertainty %s ms"
                    .formatted(
                            p.get("probes"),
                            p.get("failed"),
                            p.get("unavailableMs"),
                            p.get("longestGapMs"),
                            p.get("uncertaintyMs")));
        }
        lines.add("time: %s ms in the product, %s ms overhead".formatted(figure("productMs"), figure("overheadMs")));
        return lines;
    }

    /** What the coordinator itself measured from outside the nodes. */
    private static Optional<Map<String, Object>> probe(JsonObject rollout) {
        JsonObject total = Json.object(Json.object(rollout, "probe"), "total");
        if (total.size() == 0) {
            return Optional.empty();
        }
        Map<String, Object> figures = new LinkedHashMap<>();
        for (String name : List.of(
                "probes", "failed", "unavailableMs", "longestGapMs", "outages", "unwatchedMs", "uncertaintyMs")) {
            figures.put(name, Json.number(total, name));
        }
        return Optional.of(figures);
    }

    static double seconds(JsonObject rollout) {
        String started = Json.text(rollout, "startedAt");
        String ended = Json.text(rollout, "endedAt");
        if (ended.isEmpty()) {
            // A held rollout has no end time, so the start of the hold is used.
            ended = Json.text(Json.object(rollout, "hold"), "since");
        }
        if (started.isEmpty() || ended.isEmpty()) {
            return 0;
        }
        return Duration.between(Instant.parse(started), Instant.parse(ended)).toMillis() / 1000.0;
    }

    /** For each phase the time each node took for it, in the order of the nodes; failed attempts count too. */
    private static Map<String, Map<String, List<Long>>> phases(JsonObject rollout) {
        Map<String, Map<String, Long>> byPhase = new LinkedHashMap<>();
        for (JsonObject node : Json.objects(rollout, "nodes")) {
            String name = Json.text(node, "node");
            for (JsonObject step : Json.objects(node, "steps")) {
                byPhase.computeIfAbsent(Json.text(step, "phase"), phase -> new LinkedHashMap<>())
                        .merge(name, Json.number(step, "tookMs"), Long::sum);
            }
        }
        Map<String, Map<String, List<Long>>> phases = new LinkedHashMap<>();
        byPhase.forEach((phase, times) -> phases.put(phase, Map.of("perNodeMs", List.copyOf(times.values()))));
        return phases;
    }
}
