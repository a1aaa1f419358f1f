package dev.rota.cli.view.rollout;

import dev.rota.cli.view.layout.TextWidth;
import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.Rollout;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Selects the progress lines for output without a terminal: one when a transfer appears, then one every 30 seconds. */
public final class TransferNotices {
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private final Map<String, Notice> last = new HashMap<>();

    private record Notice(String activity, Instant at) {}

    /** The lines that are due now. */
    public List<String> due(Rollout rollout, Instant now) {
        List<String> lines = new ArrayList<>();
        for (NodeProgress node : rollout.getNodesList()) {
            Notice before = last.get(node.getNode());
            String activity = node.getTransfer().getActivity();
            if (!node.hasTransfer()) {
                last.remove(node.getNode());
            } else if (before == null
                    || !before.activity().equals(activity)
                    || !now.isBefore(before.at().plus(INTERVAL))) {
                last.put(node.getNode(), new Notice(activity, now));
                lines.add(TextWidth.printable("rota: " + node.getNode() + ": " + node.getDetail()));
            }
        }
        return lines;
    }
}
