package dev.rota.coordinator.codec.domain;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.inventory.GroupId;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.domain.inventory.NodeGroup;
import dev.rota.coordinator.domain.plan.Safeguards;
import dev.rota.wire.journal.v1.NeighbourRecord;
import dev.rota.wire.journal.v1.NodeGroupRecord;
import dev.rota.wire.journal.v1.SafeguardsRecord;
import java.util.TreeSet;

/** Converts a plan's safeguards to and from their journal record. */
final class SafeguardsCodec {
    private SafeguardsCodec() {}

    static SafeguardsRecord encode(Safeguards s) {
        SafeguardsRecord.Builder b = SafeguardsRecord.newBuilder()
                .setQuorum(s.quorum())
                .setVotersListed(s.votersListed())
                .setOkToStop(s.okToStop())
                .setFinalizes(s.finalizes())
                .addAllAbsent(s.absent());
        s.groups().forEach(g -> b.addGroups(encode(g)));
        s.neighbours()
                .forEach(n -> b.addNeighboursBuilder()
                        .setNode(n.node())
                        .setBeside(n.beside())
                        .setCluster(n.cluster())
                        .setProduct(n.product())
                        .setRecipeDigest(n.recipeDigest())
                        .setVersion(n.version().text())
                        .setMember(n.member())
                        .addAllPhases(n.phases().stream().map(Phase::label).toList())
                        .setGroup(encode(n.group()))
                        .addAllFailingTests(n.failingTests()));
        return b.build();
    }

    private static NodeGroupRecord encode(NodeGroup g) {
        return NodeGroupRecord.newBuilder()
                .setRole(g.id().role())
                .setShard(g.id().shard())
                .addAllNodes(g.nodes())
                .setAbsent(g.absent())
                .setMaxUnavailable(g.maxUnavailable())
                .setMinServing(g.minServing())
                .setQuorum(g.checks().quorum())
                .setVotersListed(g.checks().votersListed())
                .setOkToStop(g.checks().okToStop())
                .setMembersCompared(g.checks().membersCompared())
                .setReplicasCompared(g.checks().replicasCompared())
                .build();
    }

    static Safeguards decode(SafeguardsRecord r) {
        return new Safeguards(
                r.getQuorum(),
                r.getVotersListed(),
                r.getOkToStop(),
                r.getFinalizes(),
                r.getAbsentList(),
                r.getGroupsList().stream().map(SafeguardsCodec::decode).toList(),
                r.getNeighboursList().stream().map(SafeguardsCodec::decode).toList());
    }

    private static NodeGroup decode(NodeGroupRecord r) {
        return new NodeGroup(
                new GroupId(r.getRole(), r.getShard()),
                new TreeSet<>(r.getNodesList()),
                r.getAbsent(),
                r.getMaxUnavailable(),
                r.getMinServing(),
                new NodeGroup.Checks(
                        r.getQuorum(),
                        r.getVotersListed(),
                        r.getOkToStop(),
                        r.getMembersCompared(),
                        r.getReplicasCompared()));
    }

    private static Neighbour decode(NeighbourRecord r) {
        return new Neighbour(
                r.getNode(),
                r.getBeside(),
                r.getCluster(),
                r.getProduct(),
                r.getRecipeDigest(),
                Version.parse(r.getVersion()),
                r.getMember(),
                r.getPhasesList().stream()
                        .map(label -> Phase.of(label).orElseThrow())
                        .toList(),
                decode(r.getGroup()),
                r.getFailingTestsList());
    }
}
