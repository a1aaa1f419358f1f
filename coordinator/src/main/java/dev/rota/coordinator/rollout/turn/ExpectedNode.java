package dev.rota.coordinator.rollout.turn;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** What a node must look like if nothing but its rollout has changed it. */
public final class ExpectedNode {
    private final RolloutState state;
    private final String node;

    /** More than one after an installation that did not succeed. */
    private final SortedSet<Version> releases = new TreeSet<>();

    /** The artifact before the installation, while a migration script may still have to switch to the new one. */
    private String replaced = "";

    private String artifact;
    private boolean stopped;
    private boolean workedOnData;
    private boolean migrationOpen;
    private boolean unverified;
    private Instant since = Instant.MIN;

    /** When the drain ended, until the node is stopped or verified. */
    private Optional<Instant> drained = Optional.empty();

    /** Replays the node's ended steps. {@code node} must be a member of the plan. */
    public ExpectedNode(RolloutState state, String node) {
        this.state = state;
        this.node = node;
        Plan.Member member = state.plan().member(node);
        this.artifact = member.artifactSha256();
        this.stopped = PlanBasis.takenForStopped(state.plan(), node);
        releases.add(member.version());
        state.historyOf(node).stream()
                .filter(r -> !r.undo() && r.outcome() != StepReport.Outcome.REFUSED)
                .filter(r -> r.gate().isEmpty() || r.phase() == Phase.VERIFY)
                .forEach(this::apply);
    }

    private void apply(StepRecord step) {
        boolean done = step.outcome() == StepReport.Outcome.DONE;
        PlannedHop hop = state.plan().hopOf(step.batch());
        switch (step.phase()) {
            case DRAIN -> drained = Optional.of(step.finishedAt()).filter(at -> done);
            case STOP -> {
                drained = drained.filter(at -> !done);
                stopped = done;
                workedOnData = false;
            }
            case INSTALL -> install(step, hop, done);
            case MIGRATE, RESTORE -> {
                replaced = done ? "" : replaced;
                workedOnData = true;
                migrationOpen = step.phase() == Phase.MIGRATE && !done;
            }
            case START -> {
                // A recipe may select its release only here.
                if (!releases.contains(step.back() ? hop.from() : hop.to())) {
                    install(step, hop, done);
                }
                replaced = "";
                stopped = false;
                unverified = true;
            }
            case VERIFY -> {
                drained = Optional.empty();
                stopped = false;
                unverified &= !done || step.gate().isEmpty();
                return;
            }
            default -> {
                return;
            }
        }
        since = step.finishedAt();
    }

    private void install(StepRecord step, PlannedHop hop, boolean done) {
        if (state.plan().operation().keepsReleaseAndData()) {
            return;
        }
        if (done) {
            releases.clear();
        }
        releases.add(step.back() ? hop.from() : hop.to());
        if (replaced.isEmpty() && !hop.migrations().isEmpty()) {
            replaced = artifact;
        }
        artifact = done && !step.back() ? hop.artifact().sha256() : "";
    }

    /** Whether the observation is newer than the last step that changed the node. */
    public boolean describedBy(NodeObservation o) {
        return o.at().isAfter(since);
    }

    /** Reports a release, running or installed, that the rollout has not left on the node. */
    public Optional<GateProblem> changedRelease(NodeObservation o) {
        if (state.plan().operation().onlyCompensates()) {
            // A repair may only have guessed the version of a stopped member.
            return changedArtifact(o);
        }
        // What a node runs after its start is judged by its health gate, and must not block its rollback.
        return o.version()
                .filter(v -> !unverified && (!expects(v) || installedManually(v)))
                .map(v -> changed("runs " + v))
                .or(() -> changedInstallation(o));
    }

    public boolean runsOtherRelease(NodeObservation o) {
        return o.version()
                .filter(v -> !unverified && (!expects(v) || installedManually(v)))
                .isPresent();
    }

    /** Reports a release on the node's disk that the rollout has not left there. */
    public Optional<GateProblem> changedInstallation(NodeObservation o) {
        if (o.installed().isEmpty() || state.monitoring().known(node, HoldCode.VERSION_WRONG)) {
            return changedArtifact(o);
        }
        boolean ownArtifact = !artifact.isEmpty() && artifact.equals(o.artifactSha256());
        return o.installed().filter(v -> !ownArtifact && !expects(v)).map(v -> changed("has " + v + " installed"));
    }

    private Optional<GateProblem> changedArtifact(NodeObservation o) {
        return artifact.isEmpty() || List.of("", artifact, replaced).contains(o.artifactSha256())
                ? Optional.empty()
                : Optional.of(changed("has another artifact installed"));
    }

    /** A rollback that reverts no migration loses nothing if the node has its previous release already. */
    private boolean expects(Version release) {
        return releases.contains(release)
                || (state.rollbacks().containsKey(node)
                        && release.equals(state.versionBefore(node))
                        && !state.hasAhead(node, Phase.MIGRATE));
    }

    /** An operator who completes a failed installation and starts it may have run its migration too. */
    private boolean installedManually(Version running) {
        return releases.size() > 1
                && !state.rollbacks().containsKey(node)
                && running.equals(state.hop().to())
                && state.hasAhead(node, Phase.MIGRATE);
    }

    private GateProblem changed(String found) {
        return new GateProblem(
                HoldCode.VERSION_WRONG,
                node + " " + found + ", but the rollout left it "
                        + (releases.size() == 1 ? "with " + releases.first() : "with an unfinished installation"),
                node);
    }

    /** Reports a product that runs although it was stopped, or whose host has booted since its drain. A migration or restore may itself end a condition of {@code stop}. */
    public Optional<GateProblem> restarted(NodeObservation o) {
        Duration sinceDrain = drained.map(at -> Duration.between(at, o.at())).orElse(Duration.ZERO);
        if (o.answers()
                && o.uptime().filter(up -> up.compareTo(sinceDrain.abs()) < 0).isPresent()) {
            String reboot = sinceDrain.isNegative()
                    ? " may have been rebooted after its drain: it has booted recently, and the clock was set back"
                    : " was rebooted after its drain";
            return Optional.of(new GateProblem(HoldCode.NODE_RESTARTED, node + reboot, node));
        }
        boolean runs = o.notStopped()
                .map(why -> !why.isEmpty() && (o.answers() || !workedOnData))
                .orElse(o.healthy());
        return stopped && runs
                ? Optional.of(new GateProblem(
                        HoldCode.NODE_RESTARTED,
                        node + " was stopped and is running again"
                                + (migrationOpen
                                        ? "; a retry repeats its migration, so abort instead if you have completed that manually"
                                        : ""),
                        node))
                : Optional.empty();
    }
}
