package dev.rota.coordinator.service.module;

import dev.rota.coordinator.domain.inventory.ModuleDigests;
import dev.rota.coordinator.domain.inventory.ObservedModule;
import dev.rota.coordinator.domain.inventory.ObservedModules;
import dev.rota.wire.operator.v1.NodeModule;
import dev.rota.wire.operator.v1.NodeModuleList;
import java.util.List;
import java.util.SortedMap;

/**
 * Builds the response that lists the modules of nodes.
 *
 * @param nodes the queried nodes
 * @param seen the responses, by node; nodes that did not respond are absent
 * @param apart the modules whose versions differ between the cluster's nodes
 */
public record ModuleListView(
        String cluster,
        List<String> nodes,
        SortedMap<String, ObservedModules> seen,
        SortedMap<String, ModuleDigests> apart) {
    private static final int SHOWN = 20;

    /** With {@code changed}, lists only modules whose running code differs from their files or between nodes. */
    public NodeModuleList view(boolean changed) {
        NodeModuleList.Builder all = NodeModuleList.newBuilder();
        for (String node : nodes) {
            ObservedModules list = seen.get(node);
            if (list == null) {
                all.addProblems("the agent of " + node + " did not report its modules");
                continue;
            }
            if (!list.code().isEmpty()) {
                all.addProblems(node + ": " + list.code());
            }
            list.problems().forEach(p -> all.addProblems(node + ": " + p));
            list.modules().stream()
                    .filter(m -> !changed
                            || m.listed()
                            || m.change() != ObservedModule.Change.NONE
                            || apart.containsKey(m.name()))
                    .forEach(m -> all.addModules(view(node, m)));
        }
        apart.entrySet().stream()
                .limit(SHOWN)
                .forEach(e -> all.addApart(e.getKey() + ": " + e.getValue().text()));
        return all.build();
    }

    private NodeModule view(String node, ObservedModule m) {
        return NodeModule.newBuilder()
                .setCluster(cluster)
                .setNode(node)
                .setName(m.name())
                .setLoaded(m.loaded())
                .setInstalled(m.installed())
                .setChange(m.change().label())
                .setDetail(m.detail())
                .setListed(m.listed())
                .setOwner(m.owner())
                .build();
    }
}
