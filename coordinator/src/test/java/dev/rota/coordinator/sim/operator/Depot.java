package dev.rota.coordinator.sim.operator;

import dev.rota.contract.loader.Recipes;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.sim.Breach;
import dev.rota.coordinator.sim.NodeModel;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.ListModules;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.Observe;
import dev.rota.wire.agent.v1.RunStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A second product on the hosts of the {@link Shop}, with a quorum of three. The node {@code s1} shares the host of {@code n1}, and so on. */
final class Depot {
    static final String NAME = "depot";
    static final String RECIPE = """
            format: 1
            recipe: depot
            version: {detect: {run: [/bin/version], capture: '(?<version>[0-9.]+)'}}
            path: {rule: direct}
            members: {run: [/bin/members], each: '(?<member>\\S+)'}
            quorum: majority
            ok_to_stop: [{run: [/bin/spare]}]
            health: [{run: [/bin/ready]}]
            installed: /opt/depot/current
            gate: {wait: 0s, stable: 0s, retry: 6s, every: 2s}
            phases:
              drain: {within: 10s, estimate: 1s, do: [{run: [/bin/drain]}]}
              stop: {within: 15s, estimate: 1s, do: [{run: [/bin/stop], until: [{process: {pid: /run/depot.pid, runs: false}}]}]}
              install: {within: 10s, estimate: 1s, do: [{run: [/bin/install]}]}
              start: {within: 10s, estimate: 1s, do: [{run: [/bin/start]}]}
              undrain: {within: 10s, estimate: 1s, do: [{run: [/bin/undrain]}]}
            """;

    private final OperatorWorld world;
    private final List<Member> members;

    /** A member has crashed since the last rollout began. */
    private boolean disturbed;

    Depot(OperatorWorld world, boolean exists) {
        this.world = world;
        this.members = Stream.of("s1", "s2", "s3")
                .filter(name -> exists)
                .map(Member::new)
                .toList();
    }

    List<Member> members() {
        return members;
    }

    Optional<Member> member(String name) {
        return members.stream().filter(m -> m.name.equals(name)).findFirst();
    }

    boolean allServe() {
        return members.stream().allMatch(m -> m.runs && !m.drained);
    }

    void rolloutBegins() {
        disturbed = false;
    }

    void crash(Member m) {
        m.runs = false;
        disturbed = true;
    }

    private boolean hasQuorum() {
        return members.stream().filter(m -> m.runs).count() >= 2;
    }

    /** A host's packages are installed only while none of its products runs. */
    void checkPatch(RunStep order, String node) {
        String host = node.substring(1);
        if (order.getRecipe().equals(Recipes.SYSTEM)
                && order.getId().getPhase().equals("install")
                && !members.isEmpty()
                && inProgress(order).isPresent()
                && (member("s" + host).filter(m -> m.runs).isPresent()
                        || world.shop().server("n" + host).filter(Server::runs).isPresent())) {
            throw new Breach("a host is patched under a running product", node);
        }
    }

    private Optional<RolloutState> inProgress(RunStep order) {
        return world.committed()
                .rollout(order.getId().getRolloutId())
                .filter(r -> !r.status().ended());
    }

    @Override
    public String toString() {
        return members.stream()
                .map(m -> "; " + m.name + (m.runs ? " runs" : " stopped") + (m.drained ? ", drained" : ""))
                .collect(Collectors.joining());
    }

    /** One node, as its agent sees it. */
    final class Member implements NodeModel {
        final String name;
        boolean runs = true;
        boolean drained;

        Member(String name) {
            this.name = name;
        }

        String host() {
            return "n" + name.substring(1);
        }

        @Override
        public Hello.Builder hello() {
            Recipes recipes = ShopRecipe.of(Set.of(), 0);
            String digest = recipes.find(NAME).orElseThrow().digest();
            return Hello.newBuilder()
                    .setRecipe(NAME)
                    .setRecipeDigest(digest)
                    .addRecipeRevisions(digest)
                    .addRecipeRevisions(recipes.system().digest());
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
                    .setMember(name)
                    .setHealthy(runs && hasQuorum())
                    .setSurveyKnown(ask.getSurvey())
                    .setInstalledVersion("1.0")
                    .setNotStopped(runs ? "the process of /run/depot.pid runs" : "");
            if (ask.getOkToStop()) {
                b.setStopObjection("");
            }
            if (runs) {
                b.setRunningVersion("1.0").setMembersKnown(true);
                members.stream().filter(m -> m.runs).forEach(m -> b.addMembers(m.name));
            }
            return b.build();
        }

        @Override
        public ModuleList modules(ListModules ask) {
            return ModuleList.newBuilder()
                    .setRequestId(ask.getRequestId())
                    .setRecipe(ask.getRecipe())
                    .addModules(dev.rota.wire.agent.v1.Module.newBuilder()
                            .setName("libc")
                            .setLoaded("a")
                            .setInstalled("b")
                            .setChange("code"))
                    .build();
        }

        @Override
        public void begins(RunStep order) {
            if (!List.of(NAME, Recipes.SYSTEM).contains(order.getRecipe())) {
                throw new Breach("an agent gets a step of another product", name);
            }
            world.begun(order.getId());
        }

        @Override
        public String perform(RunStep order) {
            checkPatch(order, name);
            switch (order.getId().getPhase()) {
                case "drain" -> drained = true;
                case "undrain" -> drained = false;
                case "start" -> runs = true;
                case "stop" -> stop(order);
                default -> {}
            }
            return "";
        }

        private void stop(RunStep order) {
            boolean had = hasQuorum();
            if (runs && !drained) {
                throw new Breach("a neighbour is stopped undrained", name);
            }
            runs = false;
            boolean accepted = inProgress(order)
                    .filter(r ->
                            r.hop().mode() == Mode.SOFT || !r.plan().cluster().equals(NAME))
                    .isEmpty();
            if (had && !hasQuorum() && !disturbed && !accepted) {
                throw new Breach("a neighbour loses its quorum", name + Depot.this);
            }
        }

        @Override
        public void breaksOff(RunStep order) {}
    }
}
