package dev.rota.cli.view.rollout;

import dev.rota.cli.view.layout.Page;
import dev.rota.wire.operator.v1.LongWait;
import dev.rota.wire.operator.v1.Rollout;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Selects the lines about outages and long waits for output without a terminal. A wait is repeated if it changes, at most once a minute. */
public final class WaitNotices {
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final Map<String, Notice> last = new HashMap<>();
    private boolean down;

    private record Notice(LongWait shown, Instant at) {}

    /** The lines that are due now. */
    public List<String> due(Rollout rollout, Page page) {
        List<String> lines = new ArrayList<>(WaitView.serviceDown(down ? "" : rollout.getServiceDown(), page));
        down = !rollout.getServiceDown().isEmpty();
        for (LongWait wait : rollout.getLongWaitsList()) {
            String key = wait.getNode() + "/" + wait.getPhase();
            Notice before = last.get(key);
            if (before == null
                    || (!before.shown().equals(wait)
                            && !page.now().isBefore(before.at().plus(INTERVAL)))) {
                last.put(key, new Notice(wait, page.now()));
                lines.addAll(WaitView.lines(List.of(wait), Integer.MAX_VALUE, page));
            }
        }
        return lines;
    }
}
