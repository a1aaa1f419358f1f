package dev.rota.bench.fleet;

import com.google.protobuf.Timestamp;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.template.Values;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.time.Instant;
import java.util.List;

/** A member of a healthy cluster that does every step at once: what its release is, the last start has said. */
public final class ObedientNode implements SimulatedNode {
    private final String recipeDigest;
    /** Put together once: what the agents of thirty hosts would do side by side happens here in turn. */
    private Observation seen;

    /** It runs {@code version}, from an artifact nobody knows. */
    public ObedientNode(String name, String recipeDigest, List<String> members, String version) {
        this.recipeDigest = recipeDigest;
        this.seen = Observation.newBuilder()
                .setMember(name)
                .setRunningVersion(version)
                .setHealthy(true)
                .setMembersKnown(true)
                .setDiskFreeBytes(1L << 40)
                .addAllMembers(members)
                .build();
    }

    @Override
    public String recipeDigest() {
        return recipeDigest;
    }

    @Override
    public Observation.Builder look() {
        return seen.toBuilder();
    }

    @Override
    public StepResult run(RunStep step) {
        if (step.getId().getPhase().equals(Phase.START.label())) {
            seen = seen.toBuilder()
                    .setRunningVersion(step.getValuesOrThrow(Values.RELEASE_VERSION))
                    .setArtifactSha256(step.getArtifact().getSha256())
                    .build();
        }
        Timestamp now = now();
        return StepResult.newBuilder()
                .setId(step.getId())
                .setOutcome(StepOutcome.STEP_OUTCOME_DONE)
                .setStartedAt(now)
                .setFinishedAt(now)
                .build();
    }

    private static Timestamp now() {
        Instant now = Instant.now();
        return Timestamp.newBuilder()
                .setSeconds(now.getEpochSecond())
                .setNanos(now.getNano())
                .build();
    }
}
