package dev.rota.demo;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A reload of changed modules, with each node's responses before and after it. */
final class Reload {
    private final Reloadable product;
    private final List<String> nodes;
    private final Path files;
    private final List<String> modules;
    private final Map<String, Map<String, String>> before;
    private final Map<String, Map<String, Long>> own = new LinkedHashMap<>();
    private final List<String> wrong = new ArrayList<>();

    /** Builds the changed modules, records each node's current responses, and times the product's own commands. */
    Reload(Reloadable product, List<String> nodes, Path files) throws IOException, InterruptedException {
        this.product = product;
        this.nodes = nodes;
        this.files = files;
        this.modules = product.changeModules(files);
        this.before = answers();
        for (String node : nodes) {
            own.put(node, product.ownCommands(node, modules));
        }
    }

    /** The arguments of {@code rota}. */
    List<String> words(String cluster) {
        return List.of("reload", cluster, "--modules", String.join(",", modules), "--from", files.toString());
    }

    private Map<String, Map<String, String>> answers() throws InterruptedException {
        Map<String, Map<String, String>> answers = new LinkedHashMap<>();
        for (String node : nodes) {
            Map<String, String> own = new LinkedHashMap<>();
            for (String module : modules) {
                own.put(module, product.answer(node, module));
            }
            answers.put(node, own);
        }
        return answers;
    }

    /**
     * The figures for the report.
     *
     * @param rollout as {@code rota rollouts show --output json} prints it, when it has ended
     * @param seconds how long it took
     */
    Map<String, Object> figures(JsonObject rollout, double seconds) throws InterruptedException {
        Map<String, Map<String, String>> after = answers();
        Map<String, Object> byNode = new LinkedHashMap<>();
        for (JsonObject node : Json.objects(rollout, "nodes")) {
            String name = Json.text(node, "node");
            JsonObject facts = facts(node);
            Map<String, Object> all = new LinkedHashMap<>();
            if (facts.has("sessions.before")) {
                all.put("sessionsBefore", Json.number(facts, "sessions.before"));
                all.put("sessionsAfter", Json.number(facts, "sessions.after"));
            }
            for (String module : modules) {
                all.put(module, module(name, module, facts, said(before, name, module), said(after, name, module)));
            }
            byNode.put(name, all);
        }
        long ownMs = own.values().stream()
                .flatMap(times -> times.values().stream())
                .mapToLong(Long::longValue)
                .sum();
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("modules", byNode);
        figures.put("reloadMs", Math.round(seconds * 1000));
        if (ownMs > 0) {
            figures.put("ownCommands", own);
            figures.put("ownCommandsMs", ownMs);
            figures.put("timesOwnCommands", Math.round(seconds * 100_000 / ownMs) / 100.0);
        }
        return figures;
    }

    /**
     * The figures of a reload that failed on its first node: the version it rolled back to, and the nodes left untouched.
     *
     * @param rollout as {@code rota rollouts show --output json} prints it, when it has ended
     */
    Map<String, Object> rolledBack(JsonObject rollout) throws InterruptedException {
        Map<String, Map<String, String>> after = answers();
        List<String> untouched = new ArrayList<>();
        List<String> back = new ArrayList<>();
        for (JsonObject node : Json.objects(rollout, "nodes")) {
            String name = Json.text(node, "node");
            boolean touched = Json.objects(node, "steps").stream()
                    .map(step -> Json.text(step, "phase"))
                    .anyMatch(phase -> phase.equals("install") || phase.equals("reload"));
            (touched ? back : untouched).add(name);
            for (String module : modules) {
                if (!said(before, name, module).equals(said(after, name, module))) {
                    wrong.add("%s: the output of %s changed: %s".formatted(name, module, said(after, name, module)));
                }
            }
        }
        for (JsonObject node : Json.objects(rollout, "reloads")) {
            for (JsonObject m : Json.objects(node, "modules")) {
                String ran = Json.text(m, "before");
                String runs = Json.text(m, "after");
                if (back.contains(Json.text(node, "node")) && !runs.equals(ran)) {
                    wrong.add("%s runs '%s' of %s, expected %s"
                            .formatted(Json.text(node, "node"), runs, Json.text(m, "name"), ran));
                }
            }
        }
        if (back.size() != 1) {
            wrong.add("expected one changed node, found " + back);
        }
        return Map.of("takenBack", back, "untouched", untouched);
    }

    private static String said(Map<String, Map<String, String>> answers, String node, String module) {
        return answers.getOrDefault(node, Map.of()).getOrDefault(module, "");
    }

    /** The problems found while collecting the figures. */
    List<String> wrong() {
        return List.copyOf(wrong);
    }

    private Map<String, Object> module(String node, String module, JsonObject facts, String said, String says) {
        String fact = "module." + module + ".";
        String runs = Json.text(facts, fact + "after");
        String file = Json.text(facts, fact + "file");
        if (runs.isEmpty() || !runs.equals(file)) {
            wrong.add("%s: expected %s to have digest %s, found '%s'".formatted(node, module, file, runs));
        }
        if (said.equals(says)) {
            wrong.add("%s: the output of %s did not change after the reload: %s".formatted(node, module, says));
        }
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("before", Json.text(facts, fact + "before"));
        figures.put("after", runs);
        figures.put("file", file);
        figures.put("loadMs", Json.number(facts, fact + "load_ms"));
        figures.put("said", said);
        figures.put("says", says);
        figures.put("behaviourChanged", !said.equals(says));
        return figures;
    }

    /** Merges the facts of all steps of a node. Later values win. */
    private static JsonObject facts(JsonObject node) {
        JsonObject all = new JsonObject();
        for (JsonObject step : Json.objects(node, "steps")) {
            Json.object(step, "facts").entrySet().forEach(f -> all.add(f.getKey(), f.getValue()));
        }
        return all;
    }
}
