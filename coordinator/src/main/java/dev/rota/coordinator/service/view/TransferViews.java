package dev.rota.coordinator.service.view;

import dev.rota.contract.text.ProgressText;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.wire.agent.v1.ByteProgress;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.operator.v1.TransferProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds the views of backups, restores, downloads and waits in progress. */
public final class TransferViews {
    private TransferViews() {}

    /** The transfers of the rollout's running steps, by node. */
    public static Map<String, TransferProgress> of(RolloutState rollout, AgentRegistry agents) {
        Map<String, TransferProgress> transfers = new TreeMap<>();
        latest(rollout, agents).forEach((node, progress) -> {
            if (progress.hasBytes()) {
                transfers.put(node, view(progress.getBytes()));
            }
        });
        return transfers;
    }

    /** A line for each running step that reports a transfer, or whose last output says what it waits for. */
    static List<String> evidence(RolloutState rollout, AgentRegistry agents) {
        List<String> lines = new ArrayList<>();
        latest(rollout, agents)
                .forEach((node, p) ->
                        lines.add(node + ": " + (p.hasBytes() ? text(view(p.getBytes())) : p.getOutput())));
        return lines;
    }

    private static Map<String, StepProgress> latest(RolloutState rollout, AgentRegistry agents) {
        Map<String, StepProgress> latest = new TreeMap<>();
        rollout.nodes().forEach((node, state) -> {
            if (state instanceof NodeState.Working step) {
                StepKey key = new StepKey(rollout.id(), node, step.phase(), step.attempt());
                agents.node(step.executor())
                        .progress()
                        .filter(progress -> StepCodec.key(progress.getId()).equals(key))
                        .ifPresent(progress -> latest.put(node, progress));
            }
        });
        return latest;
    }

    static String text(TransferProgress t) {
        return ProgressText.of(
                t.getActivity(),
                t.getBytesDone(),
                t.getBytesTotal(),
                Duration.ofSeconds(Integer.toUnsignedLong(t.getSecondsLeft())));
    }

    private static TransferProgress view(ByteProgress bytes) {
        TransferProgress.Builder view = TransferProgress.newBuilder()
                .setActivity(bytes.getActivity())
                .setBytesDone(bytes.getDone())
                .setBytesTotal(bytes.getTotal());
        if (bytes.hasSecondsLeft()) {
            view.setSecondsLeft(bytes.getSecondsLeft());
        }
        return view.build();
    }
}
