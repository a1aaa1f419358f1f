package dev.rota.crash;

import dev.rota.demo.Coordinators;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Injects faults and recovers from them. */
final class Deeds {
    /** Longer than the three-second timeout for a silent coordinator plus an election. */
    private static final Duration SILENCE = Duration.ofMillis(4500);

    private final CrashStage rig;

    Deeds(CrashStage rig) {
        this.rig = rig;
    }

    /** The step that waits at the point. */
    interface Release {
        /** Lets the step continue. */
        void now() throws IOException;
    }

    /**
     * Injects the fault, and restarts whatever it killed.
     *
     * @param executor the node whose agent runs the step
     * @param node the node whose turn it is
     * @param leader the leading coordinator
     * @param early whether to release the step during the fault instead of after it
     */
    void perform(Deed deed, String executor, String node, String leader, boolean early, Release release)
            throws IOException, InterruptedException {
        Coordinators coordinators = rig.coordinators();
        List<String> all = coordinators.names();
        switch (deed) {
            case AGENT -> {
                rig.rota().killAgent(executor);
                between(early, release, () -> rig.rota().startAgent(executor));
            }
            case LEADER -> killed(List.of(leader), early, release);
            case FOLLOWER ->
                killed(all.stream().filter(c -> !c.equals(leader)).limit(1).toList(), early, release);
            case ALL -> killed(all, early, release);
            case PRODUCT -> {
                rig.product().kill(node);
                rig.product().startNode(node);
                release.now();
            }
            case STOPPED -> {
                coordinators.freeze(leader);
                between(early, release, () -> {
                    TimeUnit.MILLISECONDS.sleep(SILENCE.toMillis());
                    coordinators.thaw(leader);
                });
            }
            case CUT -> {
                Namespaces namespaces =
                        rig.namespaces().orElseThrow(() -> new IllegalStateException("no namespaces were made"));
                namespaces.cut(leader);
                between(early, release, () -> {
                    TimeUnit.MILLISECONDS.sleep(SILENCE.toMillis());
                    namespaces.mend(leader);
                });
            }
        }
    }

    private interface Undo {
        void now() throws IOException, InterruptedException;
    }

    private void killed(List<String> coordinators, boolean early, Release release)
            throws IOException, InterruptedException {
        for (String coordinator : coordinators) {
            rig.coordinators().kill(coordinator);
        }
        between(early, release, () -> {
            for (String coordinator : coordinators) {
                rig.coordinators().start(coordinator);
            }
        });
    }

    private static void between(boolean early, Release release, Undo undo) throws IOException, InterruptedException {
        if (early) {
            release.now();
        }
        undo.now();
        release.now();
    }
}
