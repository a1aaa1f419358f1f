package dev.rota.bench.fleet;

import dev.rota.contract.protocol.Phase;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepResult;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** A product cluster with fixed membership. It records, independently of Rota, which nodes are out of service and which are upgraded. */
public final class SimulatedCluster {
    private final List<String> members;
    private final String recipeDigest;
    private final String version;
    private final Set<String> out = new HashSet<>();
    private final Set<String> returned = new HashSet<>();
    private final AtomicLong observations = new AtomicLong();
    private int mostOut;

    /** All members run {@code version} at first. */
    public SimulatedCluster(List<String> members, String recipeDigest, String version) {
        this.members = List.copyOf(members);
        this.recipeDigest = recipeDigest;
        this.version = version;
    }

    /** Creates the node of one member. */
    public SimulatedNode node(String name) {
        return new Member(name);
    }

    /** The most nodes that were drained or stopped at the same time. */
    public synchronized int mostOut() {
        return mostOut;
    }

    /** How many nodes were started with another version and undrained. */
    public synchronized int upgraded() {
        return returned.size();
    }

    /** How many observations all nodes together have reported. */
    public long observations() {
        return observations.get();
    }

    private synchronized void takenOut(String node) {
        out.add(node);
        mostOut = Math.max(mostOut, out.size());
    }

    private synchronized void undrained(String node, String runs) {
        if (!runs.isEmpty()) {
            out.remove(node);
            if (!runs.equals(version)) {
                returned.add(node);
            }
        }
    }

    private final class Member implements SimulatedNode {
        private final String name;
        private final ObedientNode running;
        private boolean stopped;

        Member(String name) {
            this.name = name;
            this.running = new ObedientNode(name, recipeDigest, members, version);
        }

        @Override
        public String recipeDigest() {
            return recipeDigest;
        }

        @Override
        public Observation.Builder look() {
            observations.incrementAndGet();
            return state();
        }

        @Override
        public List<String> voters() {
            return stopped ? List.of() : members;
        }

        private Observation.Builder state() {
            return stopped ? Observation.newBuilder().setMember(name).setUnhealthyReason("stopped") : running.look();
        }

        @Override
        public StepResult run(RunStep step) {
            switch (Phase.of(step.getId().getPhase()).orElseThrow()) {
                case DRAIN -> takenOut(name);
                case STOP -> {
                    takenOut(name);
                    stopped = true;
                }
                case START -> stopped = false;
                case UNDRAIN -> undrained(name, state().getRunningVersion());
                default -> {}
            }
            return running.run(step);
        }
    }
}
