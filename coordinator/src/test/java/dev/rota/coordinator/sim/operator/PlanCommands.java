package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.Client.ADMIN;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.sim.Breach;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.Batch;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.Lane;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Rollout;
import java.util.List;
import java.util.Set;

/** The commands that make and apply plans, with the checks of what a plan says. */
final class PlanCommands {

    private final OperatorWorld world;
    private final Client client;
    private String last = "0000";

    PlanCommands(OperatorWorld world, Client client) {
        this.world = world;
        this.client = client;
    }

    String last() {
        return last;
    }

    void plan(Arguments a) throws Refusal {
        CreatePlanRequest.Builder q = request(a);
        boolean promised =
                a.has("--rollback-of") && !a.has("--mode") && !a.has("--from-backups") && keepsData(q.getRollbackOf());

        last = "0000";
        boolean idle = world.active().isEmpty();
        Set<String> masters = world.shop().masters();
        Plan plan;
        try {
            plan = client.call(
                    "CreatePlan",
                    (s, id) -> s.api().plans().create(ADMIN, q.setRequestId(id).build()));
        } catch (Refusal no) {
            if (promised
                    && idle
                    && Set.of("DATA_LOST", "NO_BACKUP", "NO_WAY_BACK").contains(no.code())) {
                throw new Breach("a rollback that was said to keep the data is refused", no.code());
            }
            if (String.valueOf(no.getMessage()).contains("was withdrawn")
                    && world.committed()
                            .rollout(q.getRollbackOf())
                            .filter(r -> r.plan().operation().kind() == OperationKind.UPGRADE)
                            .isPresent()) {
                throw new Breach("the return to a withdrawn release is refused", no.code());
            }
            throw no;
        }
        last = plan.getId();
        world.edits().planned(plan);
        world.trace(() -> "> " + plan.getMode() + " "
                + plan.getBatchesList().stream().map(Batch::getTitle).toList());
        if (a.has("--accept-loss")) {
            world.acceptLoss(plan.getId());
        }
        if (idle && a.has("--to") && masters.equals(world.shop().masters())) {
            masters.forEach(master -> checkMasterIsLast(plan, master));
        }
        if (a.has("--apply") || a.at(1).equals("upgrade")) {
            apply(last);
        }
    }

    void apply(String plan) throws Refusal {
        var q = ApplyPlanRequest.newBuilder().setPlanId(plan);
        client.call(
                "ApplyPlan",
                (s, id) -> s.api().rollouts().apply(ADMIN, q.setRequestId(id).build()));
    }

    private boolean keepsData(String rollout) throws Refusal {
        var q = GetRolloutRequest.newBuilder().setRollout(rollout).build();
        Rollout shown = client.call("GetRollout", (s, id) -> s.api().rollouts().get(ADMIN, q));
        return shown.getReversibility().equals("reversible")
                && shown.getGoingBack().matches("(?s)possible(:| without a restore).*");
    }

    private void checkMasterIsLast(Plan plan, String master) {
        List<Server> group = world.shop().alike(world.shop().server(master).orElseThrow());
        boolean known = group.stream()
                .anyMatch(s -> s.runs() && !s.mute && world.agent(s.name).up());
        List<List<String>> turns = plan.getBatchesList().stream()
                .limit(plan.getHops(0).getBatches())
                .map(b -> b.getLanesList().stream()
                        .filter(l -> l.getPhasesList().contains("stop"))
                        .map(Lane::getNode)
                        .filter(node -> group.stream().anyMatch(s -> s.name.equals(node)))
                        .toList())
                .filter(nodes -> !nodes.isEmpty())
                .toList();
        if (known
                && plan.getHops(0).getMode().equals("soft")
                && turns.stream().limit(Math.max(0, turns.size() - 1)).anyMatch(t -> t.contains(master))) {
            throw new Breach("a serving master is not planned last", master + " in " + turns);
        }
    }

    private static CreatePlanRequest.Builder request(Arguments a) {
        CreatePlanRequest.Builder q = CreatePlanRequest.newBuilder()
                .setCluster(a.has(Depot.NAME) ? Depot.NAME : ShopRecipe.NAME)
                .setTo(a.value("--to"))
                .setMode(a.value("--mode"))
                .addAllNodes(a.list("--nodes"))
                .addAllExclude(a.list("--exclude"))
                .setMaxUnavailable(a.number("--max-unavailable"))
                .setCanaryCount(a.number("--canary"))
                .setPauseAfterCanary(a.has("--pause-after-canary") || a.has("--pause-after"))
                .setAfterAbort(a.has("--after-abort"))
                .setBeforeTurn(a.value("--before-turn"))
                .setWhileStopped(a.value("--while-stopped"))
                .setAfterTurn(a.value("--after-turn"))
                .setInWindow(a.value("--in-window"))
                .setAllowDowngrade(a.has("--allow-downgrade"))
                .setAgain(a.has("--again") ? "repaired" : "")
                .setRollbackOf(a.value("--rollback-of"))
                .setFromBackups(a.has("--from-backups"))
                .setAcceptLoss(a.has("--accept-loss"))
                .setPauseWhenPrepared(a.has("--pause-when-prepared"))
                .setNoBackup(a.has("--no-backup"))
                .setRestart(a.at(1).equals("restart"))
                .setBackup(a.at(1).equals("backup"));
        if (a.has("--stable")) {
            q.setGateStableMs(1_000 * a.number("--stable"));
        }
        if (a.has("--watch-drained")) {
            q.setWatchDrained(true);
        }
        if (a.has("--verify")) {
            q.setVerify(true);
        }
        if (a.has("--defer-finalize")) {
            q.setDeferFinalize(true);
        }
        if (a.has("--retries") || a.has("--on-failure")) {
            q.getFailureBuilder()
                    .setRetries(a.number("--retries"))
                    .setBackoffMs(2_000)
                    .setThen(a.value("--on-failure"));
        }
        switch (a.at(1)) {
            case "patch" -> q.getPatchBuilder().setReboot("never");
            case "reload" -> q.getReloadBuilder().addNames(ShopNode.MODULE).setRollout(a.value("--from"));
            case "reconfigure" ->
                q.getReconfigureBuilder().setRestart(a.has("--restart")).setLastGood(a.has("--last-good"));
            case "nodes" -> {
                if (a.at(2).equals("rejoin")) {
                    q.addAllRejoin(a.words().stream()
                            .skip(3)
                            .takeWhile(word -> !word.startsWith("--"))
                            .toList());
                } else {
                    q.setRestoreNode(a.at(3)).setRestoreBackup(a.value("--backup"));
                }
            }
            default -> {}
        }
        return q;
    }
}
