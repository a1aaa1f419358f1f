package dev.rota.coordinator.legacy.plan;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.contract.Recipe.GateSettings;
import dev.rota.coordinator.legacy.contract.Recipe.On;
import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.wire.journal.v1.PatchRecord;
import dev.rota.wire.journal.v1.PlanRecord;
import dev.rota.wire.journal.v1.ReloadRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

public record Plan(
        String id,
        String cluster,
        String product,
        String recipeDigest,
        List<PlannedHop> hops,
        List<Member> members,
        List<Batch> batches,
        GateSettings gate,
        int maxUnavailable,
        int minServing,
        boolean membersCompared,
        boolean replicasCompared,
        Evidence evidence,
        Policy policy,
        PlanRecord stored) {

    public String operation() {
        if (patch().isPresent()) {
            return "patch";
        }
        if (reload().isPresent()) {
            return "reload";
        }
        return restarts()
                ? "restart"
                : restores().isPresent() ? "restore" : takesBack().isPresent() ? "rollback" : "upgrade";
    }

    public Optional<ReloadRecord> reload() {
        return hops.get(0).reload();
    }

    public Optional<PatchRecord> patch() {
        return hops.get(0).patch();
    }

    public boolean restarts() {
        return gives("RESTART");
    }

    public boolean staysAsItIs() {
        return repair() || restarts() || reload().isPresent();
    }

    private boolean gives(String code) {
        return hops.stream().allMatch(h -> h.reasons().contains(code));
    }

    public Optional<String> takesBack() {
        return restores().isPresent()
                ? Optional.empty()
                : hops.get(0).takesBack().map(TakenBack::rollout);
    }

    public Optional<TakenBack> restores() {
        return hops.get(0)
                .takesBack()
                .filter(t -> reload().isEmpty()
                        && hops.get(0).from().equals(hops.get(0).to()));
    }

    public boolean takesSomethingBack() {
        return repair() || hops.get(0).takesBack().isPresent();
    }

    public Version from() {
        return hops.get(0).from();
    }

    public Version to() {
        return hops.get(hops.size() - 1).to();
    }

    public boolean repair() {
        return gives("LEFT_OVER");
    }

    public Mode mode() {
        return deciding().mode();
    }

    public PlannedHop deciding() {
        return hops.stream().filter(h -> h.mode() == Mode.FULL_STOP).findFirst().orElse(hops.get(0));
    }

    public PlannedHop hopOf(int batch) {
        PlannedHop last = hops.get(0);
        for (PlannedHop h : hops) {
            if (h.firstBatch() <= batch) {
                last = h;
            }
        }
        return last;
    }

    public int endOf(PlannedHop hop) {
        return hops.stream()
                .mapToInt(PlannedHop::firstBatch)
                .filter(first -> first > hop.firstBatch())
                .findFirst()
                .orElse(batches.size());
    }

    public boolean runsSql(PlannedHop hop) {
        return evidence.sql().stream().anyMatch(s -> hopOf(s.getBatch()).equals(hop));
    }

    public boolean beginsHop(int batch) {
        return batch > 0 && hops.stream().anyMatch(h -> h.firstBatch() == batch);
    }

    public List<Version> path() {
        List<Version> path = new ArrayList<>(List.of(from()));
        hops.forEach(h -> path.add(h.to()));
        return List.copyOf(path);
    }

    public record Member(String node, String member, String zone, Version version, String artifactSha256) {}

    public record Batch(String title, List<Lane> lanes, boolean safePoint) {

        public Optional<Lane> lane(String node) {
            for (Lane l : lanes) {
                if (l.node().equals(node)) {
                    return Optional.of(l);
                }
            }
            return Optional.empty();
        }
    }

    public record Lane(String node, List<PlannedStep> steps) {}

    public record PlannedStep(
            Phase phase,
            On on,
            Duration within,
            boolean acts,
            Optional<Duration> estimate,
            boolean back,
            boolean undo) {
        public PlannedStep(
                Phase phase, On on, Duration within, boolean acts, Optional<Duration> estimate, boolean back) {
            this(phase, on, within, acts, estimate, back, false);
        }

        public PlannedStep goingBack() {
            return new PlannedStep(phase, on, within, acts, estimate, true);
        }

        public String title() {
            return undo ? "undo " + phase.label() : phase.label();
        }
    }

    public Oversight oversight() {
        return policy.oversight();
    }

    public Member member(String node) {
        for (Member m : members) {
            if (m.node().equals(node)) {
                return m;
            }
        }
        throw new IllegalArgumentException("node " + node + " is not in plan " + id);
    }
}
