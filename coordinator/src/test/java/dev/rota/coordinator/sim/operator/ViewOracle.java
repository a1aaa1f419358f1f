package dev.rota.coordinator.sim.operator;

import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.sim.Breach;
import dev.rota.coordinator.web.view.Attention;
import dev.rota.wire.operator.v1.DiagnoseRequest;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.GetRecoveryRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Checks that the doctor, the status, the explanation, the remedies and the console's overview agree on whether the shop needs an operator. */
record ViewOracle(OperatorWorld world, Client client) {
    private static final String SHOP = ShopRecipe.NAME;

    /** Returns the codes of the doctor's problems. Nothing is compared if they change meanwhile. */
    List<String> check() {
        try {
            List<String> diagnosed = diagnosed();
            Status status = client.call(
                    "GetStatus",
                    (s, id) -> s.api().status().getStatus(Client.ADMIN, GetStatusRequest.getDefaultInstance()));
            Status own = status.toBuilder()
                    .clearClusters()
                    .addAllClusters(status.getClustersList().stream()
                            .filter(c -> c.getName().equals(SHOP))
                            .map(c -> c.toBuilder().clearFinalizePending().build())
                            .toList())
                    .build();
            Explanation why = client.call(
                    "Explain",
                    (s, id) -> s.api()
                            .status()
                            .explain(
                                    Client.ADMIN,
                                    ExplainRequest.newBuilder().setSubject(SHOP).build()));
            Recovery recovery = client.call(
                    "GetRecovery",
                    (s, id) -> s.api()
                            .recovery()
                            .get(
                                    Client.ADMIN,
                                    GetRecoveryRequest.newBuilder()
                                            .setCluster(SHOP)
                                            .build()));
            Map<String, Boolean> needsOperator = Map.of(
                    "doctor", !diagnosed.isEmpty(),
                    "status", own.getClusters(0).getProblemsCount() > 0,
                    "why", why.getProblemsCount() > 0,
                    "recover", recovery.getFindingsCount() > 0,
                    "overview", !Attention.of(own, List.of(), List.of()).isEmpty());
            boolean moves = world.active()
                    .filter(r -> r.status().waitsSince().isEmpty())
                    .isPresent();
            if (Set.copyOf(needsOperator.values()).size() > 1 && !moves && diagnosed.equals(diagnosed())) {
                throw new Breach(
                        "the views disagree",
                        new TreeMap<>(needsOperator) + " " + diagnosed + " "
                                + own.getClusters(0).getProblemsList() + recovery.getProblemsList());
            }
            return diagnosed;
        } catch (Refusal no) {
            throw new Breach("a view is refused", String.valueOf(no.getMessage()));
        }
    }

    /** Only the doctor runs the upgrade checks, and asks for replaced data. */
    private List<String> diagnosed() throws Refusal {
        DiagnoseRequest q = DiagnoseRequest.newBuilder().setCluster(SHOP).build();
        return client
                .call("Diagnose", (s, id) -> s.api().doctor().diagnose(Client.ADMIN, q, Duration.ZERO))
                .getProblemsList()
                .stream()
                .map(Problem::getCode)
                .filter(code -> !code.equals("CHECK_FAILED") && !code.startsWith("REPLACED"))
                .toList();
    }
}
