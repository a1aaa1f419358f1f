package dev.rota.coordinator.codec.domain;

import dev.rota.coordinator.domain.inventory.ObservedModule;
import dev.rota.coordinator.domain.inventory.ObservedModules;
import dev.rota.coordinator.domain.plan.Patch;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.journal.v1.ModuleChangeRecord;
import dev.rota.wire.journal.v1.NodeReloadRecord;
import dev.rota.wire.journal.v1.PatchRecord;
import dev.rota.wire.journal.v1.ReloadRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts module and package lists from agents, and encodes and decodes planned changes to them. */
public final class ReloadCodec {
    private ReloadCodec() {}

    /** The agents' lists, by node. */
    public static SortedMap<String, ObservedModules> fromWire(Map<String, ModuleList> lists) {
        SortedMap<String, ObservedModules> seen = new TreeMap<>();
        lists.forEach((node, list) -> seen.put(node, fromWire(list)));
        return seen;
    }

    /** Converts an agent's module list. */
    public static ObservedModules fromWire(ModuleList list) {
        return new ObservedModules(
                list.getCode(),
                list.getModulesList().stream()
                        .map(m -> new ObservedModule(
                                m.getName(),
                                m.getLoaded(),
                                m.getInstalled(),
                                m.getOffered(),
                                ObservedModule.Change.of(m.getChange()),
                                m.getDetail(),
                                m.getListed(),
                                m.getOwner(),
                                m.getIrreplaceable()))
                        .toList(),
                list.getProblemsList());
    }

    static ReloadRecord encode(Reload reload) {
        ReloadRecord.Builder b = ReloadRecord.newBuilder().addAllNodes(encode(reload.changes()));
        reload.artifact().ifPresent(a -> b.setArtifact(PlanCodec.encode(a)));
        return b.build();
    }

    static PatchRecord encode(Patch patch) {
        return PatchRecord.newBuilder()
                .addAllNodes(encode(patch.packages()))
                .setReboot(patch.reboot().label())
                .setSecurityOnly(patch.securityOnly())
                .setRecipeDigest(patch.recipeDigest())
                .build();
    }

    private static List<NodeReloadRecord> encode(SortedMap<String, List<Reload.Change>> all) {
        List<NodeReloadRecord> nodes = new ArrayList<>();
        all.forEach((node, changes) -> {
            NodeReloadRecord.Builder n = NodeReloadRecord.newBuilder().setNode(node);
            changes.forEach(c -> n.addModules(ModuleChangeRecord.newBuilder()
                    .setName(c.name())
                    .setBefore(c.before())
                    .setAfter(c.after())));
            nodes.add(n.build());
        });
        return nodes;
    }

    static Reload decode(ReloadRecord r, Optional<String> rollbackOf) {
        return new Reload(
                decode(r.getNodesList()),
                r.hasArtifact() ? Optional.of(PlanCodec.decode(r.getArtifact())) : Optional.empty(),
                rollbackOf);
    }

    static Patch decode(PatchRecord r) {
        return new Patch(decode(r.getNodesList()), reboot(r.getReboot()), r.getSecurityOnly(), r.getRecipeDigest());
    }

    static Patch.Reboot reboot(String label) {
        return Patch.Reboot.of(label).orElseThrow(() -> PlanCodec.unknown("reboot", label));
    }

    private static SortedMap<String, List<Reload.Change>> decode(List<NodeReloadRecord> nodes) {
        SortedMap<String, List<Reload.Change>> changes = new TreeMap<>();
        nodes.forEach(n -> changes.put(
                n.getNode(),
                n.getModulesList().stream()
                        .map(m -> new Reload.Change(m.getName(), m.getBefore(), m.getAfter()))
                        .toList()));
        return changes;
    }
}
