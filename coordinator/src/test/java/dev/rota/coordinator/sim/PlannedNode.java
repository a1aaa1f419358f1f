package dev.rota.coordinator.sim;

import dev.rota.contract.template.Values;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.ListModules;
import dev.rota.wire.agent.v1.Module;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.Observe;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepResult;
import java.util.Optional;

/** A node of the {@link Product}, as its agent sees it. */
record PlannedNode(World world, String node) implements NodeModel {

    @Override
    public Hello.Builder hello() {
        return Hello.newBuilder()
                .setRecipe(world.plan().product())
                .setRecipeDigest(world.plan().recipeDigest());
    }

    @Override
    public Observation observe(Observe ask) {
        Observation plain =
                Observations.toWire(ask.getRequestId(), world.product().observe(node));
        return world.consensus().map(c -> c.observe(node, ask, plain)).orElse(plain);
    }

    @Override
    public ModuleList modules(ListModules ask) {
        return ModuleList.newBuilder()
                .setRequestId(ask.getRequestId())
                .addModules(Module.newBuilder()
                        .setName(ask.getNames(0))
                        .setLoaded(world.product().runs(node)))
                .build();
    }

    @Override
    public void begins(RunStep order) {
        world.begins(StepCodec.key(order.getId()));
    }

    @Override
    public String perform(RunStep order) {
        StepKey key = StepCodec.key(order.getId());
        Optional<String> peer = Optional.ofNullable(order.getValuesMap().get(Values.PEER_NAME));
        world.consensus().ifPresent(c -> c.performs(key));
        return world.product().perform(key, node, peer, order.getUndo());
    }

    @Override
    public void breaksOff(RunStep order) {
        world.product().halfJoin(StepCodec.key(order.getId()));
    }

    @Override
    public void acknowledged(StepResult result) {
        world.promises()
                .acknowledged(
                        StepCodec.key(result.getId()),
                        StepCodec.fromWire(result).outcome());
    }
}
