package dev.rota.coordinator.sim.operator;

import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.sim.Breach;
import dev.rota.coordinator.sim.NodeModel;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.ListModules;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.Observe;
import dev.rota.wire.agent.v1.RunStep;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** The only node of the cluster that tries each release before the shop's policy may install it. It is changed without Rota. */
final class Staging implements NodeModel {
    static final String NAME = "staging";
    static final String NODE = "t1";

    private final OperatorWorld world;
    private final Map<Integer, Long> servedMs = new HashMap<>();
    private int running = 1;
    private long sinceMs;

    Staging(OperatorWorld world) {
        this.world = world;
    }

    /** Runs this release from now on; 0 stops the product. */
    void run(int release) {
        servedMs.put(running, served(running).toMillis());
        sinceMs = world.schedule().nowMs();
        running = release;
        world.changedOutside();
    }

    Duration served(int release) {
        return Duration.ofMillis(servedMs.getOrDefault(release, 0L)
                + (release == running ? world.schedule().nowMs() - sinceMs : 0));
    }

    @Override
    public Hello.Builder hello() {
        return Hello.newBuilder()
                .setRecipe(world.product())
                .setRecipeDigest(world.recipeDigests().get(0));
    }

    @Override
    public boolean reportsUnasked() {
        return true;
    }

    @Override
    public Observation observe(Observe ask) {
        Observation.Builder b = Observation.newBuilder()
                .setRequestId(ask.getRequestId())
                .setAt(TimeCodec.timestamp(world.schedule().now()))
                .setMember(NODE);
        if (ask.getSmoke()) {
            b.getSmokeBuilder().addTests("checkout");
        }
        if (running > 0) {
            b.setHealthy(true)
                    .setRunningVersion(ShopNode.version(running))
                    .setMembersKnown(true)
                    .addMembers(NODE);
        }
        return b.build();
    }

    @Override
    public ModuleList modules(ListModules ask) {
        return ModuleList.newBuilder().setRequestId(ask.getRequestId()).build();
    }

    @Override
    public void begins(RunStep order) {
        throw new Breach("a step runs on the trial cluster", order.getId().toString());
    }

    @Override
    public String perform(RunStep order) {
        throw new UnsupportedOperationException("no step begins");
    }

    @Override
    public void breaksOff(RunStep order) {
        throw new UnsupportedOperationException("no step begins");
    }
}
