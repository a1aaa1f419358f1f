package dev.rota.crash;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.LoadFigures;
import dev.rota.demo.ServingMonitor;
import dev.rota.demo.Until;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks a finished rollout against independent observations. */
final class Verdict {

    private final CrashStage rig;
    private final JsonObject rollout;
    private final ServingMonitor monitor;
    private final Map<String, Long> evidence = new LinkedHashMap<>();

    /** Takes the rollout as {@code rota rollouts show --output json} prints it. */
    Verdict(CrashStage rig, JsonObject rollout, ServingMonitor monitor) {
        this.rig = rig;
        this.rollout = rollout;
        this.monitor = monitor;
    }

    /**
     * Stops the clients and runs all checks.
     *
     * @param plan the applied plan
     * @param to the version that every node must run
     * @param touched whether the product was killed, in which case clients may have noticed
     * @return the violations
     */
    List<String> judge(String plan, String to, boolean touched) throws IOException, InterruptedException {
        List<String> wrong = new ArrayList<>();
        if (!Json.text(rollout, "state").equals("succeeded")) {
            wrong.add("the rollout is " + Json.text(rollout, "state"));
        }
        if (!Json.text(rollout, "planId").equals(plan)) {
            wrong.add("plan " + plan + " was applied, the newest rollout is of " + Json.text(rollout, "planId"));
        }
        LoadFigures load = rig.product().stopLoad();
        wrong.addAll(Until.settled(() -> rig.product().verify(to)));
        monitor.close();
        int out = rig.product().nodes().size() - monitor.fewest().size();
        if (out > 1) {
            wrong.add(out + " nodes were out of service at once, leaving " + monitor.fewest());
        }
        if (load.lostWrites() > 0) {
            wrong.add(load.lostWrites() + " accepted writes are lost");
        }
        if (load.failedRequests() > 0 && !touched) {
            wrong.add(
                    load.failedRequests() + " requests failed: " + rig.product().reportExtras());
        }
        Evidence steps = new Evidence(rig, rollout);
        wrong.addAll(steps.judge());
        evidence.put("steps", steps.steps());
        evidence.put("actionsCounted", steps.runs());
        evidence.put("productOperations", steps.operations());
        evidence.put("looksAtTheBalancer", monitor.samples());
        evidence.put("mostNodesOut", (long) out);
        evidence.put("requests", load.requests());
        evidence.put("failedRequests", load.failedRequests());
        evidence.put("lostWrites", load.lostWrites());
        evidence.put("longestGapMs", load.maxGapMs());
        return wrong;
    }

    /** The counters by name. Each rollout has its own instance. */
    Map<String, Long> evidence() {
        return Collections.unmodifiableMap(evidence);
    }
}
