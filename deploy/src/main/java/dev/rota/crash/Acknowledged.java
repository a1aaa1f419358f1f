package dev.rota.crash;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Records the rollouts that were acknowledged to the operator, and checks that every coordinator still has them. */
final class Acknowledged {
    private static final int ROUNDS_MAX = 9;

    private final CrashStage rig;
    private final Map<String, Promise> rollouts = new LinkedHashMap<>();

    private record Promise(List<Cell> cells, String plan) {}

    Acknowledged(CrashStage rig) {
        this.rig = rig;
    }

    /** Records a successful rollout of a plan. */
    void rollout(List<Cell> cells, String rollout, String plan) {
        rollouts.put(rollout, new Promise(cells, plan));
    }

    int size() {
        return rollouts.size();
    }

    /**
     * Makes each coordinator the leader in turn by killing the current one, and queries it for every rollout.
     *
     * @param asked receives the names of the queried coordinators
     * @return what is missing, by cell name; problems that affect all cells are under the empty name
     */
    Map<String, List<String>> lost(Set<String> asked) throws IOException, InterruptedException {
        Map<String, List<String>> lost = new TreeMap<>();
        List<String> names = rig.coordinators().names();
        Set<String> led = new TreeSet<>();
        for (int round = 0; round < ROUNDS_MAX && led.size() < names.size(); round++) {
            String leader = rig.awaitLeader();
            if (led.add(leader)) {
                ask(leader)
                        .forEach((cell, what) -> lost.computeIfAbsent(cell, c -> new ArrayList<>())
                                .addAll(what));
            }
            if (led.size() < names.size()) {
                rig.coordinators().kill(leader);
                rig.awaitLeader();
                rig.coordinators().start(leader);
            }
        }
        asked.addAll(led);
        names.stream()
                .filter(name -> !led.contains(name))
                .forEach(name -> lost.computeIfAbsent("", c -> new ArrayList<>())
                        .add(name + " never became the leader, so it could not be queried"));
        return lost;
    }

    private Map<String, List<String>> ask(String leader) throws IOException, InterruptedException {
        Map<String, JsonObject> known = new TreeMap<>();
        JsonObject list = rig.rota().query("rollouts", "list");
        for (JsonObject r : Json.objects(list, "rollouts")) {
            known.put(Json.text(r, "id"), r);
        }
        Map<String, List<String>> lost = new TreeMap<>();
        rollouts.forEach((id, promise) -> {
            JsonObject rollout = known.get(id);
            List<String> what = new ArrayList<>();
            if (rollout == null) {
                what.add(leader + " does not know rollout " + id);
            } else if (!Json.text(rollout, "planId").equals(promise.plan())
                    || !Json.text(rollout, "state").equals("succeeded")) {
                what.add(leader + " has a different record of rollout " + id + ": " + Json.text(rollout, "state")
                        + ", plan " + Json.text(rollout, "planId"));
            }
            if (!what.isEmpty()) {
                promise.cells().forEach(cell -> lost.put(cell.toString(), what));
            }
        });
        return lost;
    }
}
