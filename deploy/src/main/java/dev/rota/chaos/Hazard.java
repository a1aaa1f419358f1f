package dev.rota.chaos;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One fault in an upgrade, with its expected outcome and its documented remedy.
 *
 * @param name a stable name for {@code --cases} and the report
 * @param about a one-line description
 * @param expected the hold or rollback that must follow
 * @param words extra arguments of {@code rota plan}
 * @param needsDisks whether nodes need small disks of their own
 * @param before runs before planning
 * @param planned runs between planning and applying
 * @param point where the rollout waits for {@code deed}; empty if it does not wait
 * @param deed runs at the point
 * @param remedy removes the cause, as the documentation describes
 * @param remedyText describes the remedy
 * @param ending how the rollout is finished after the remedy
 */
record Hazard(
        String name,
        String about,
        Expectation expected,
        List<String> words,
        boolean needsDisks,
        Deed before,
        Deed planned,
        Optional<Point> point,
        Deed deed,
        Deed remedy,
        String remedyText,
        Ending ending) {

    /** Matches any node. Used when all nodes hit the same fault concurrently, so that any may be first. */
    static final String ANY = "any";

    /** An action on the cluster. */
    interface Deed {
        void to(ChaosStage rig) throws IOException, InterruptedException;
    }

    /** Where a step waits: a phase of a node's turn, at its begin or end. */
    record Point(String phase, String node, String at) {}

    /** How the rollout is finished after the remedy. */
    enum Ending {
        /** The command that {@code rota why} prints for {@code retry}. */
        RETRY,
        /** The command that {@code rota why} prints for {@code abort}; then the right release is added, planned and applied. */
        ABORT_AND_REPLACE,
        /** The command that {@code rota why} prints for {@code rollback}; after the rollback, the upgrade is planned and applied again. */
        ROLLBACK,
        /** No command: the plan's policy rolls the node back without a hold. The upgrade is then planned and applied again. */
        POLICY
    }

    /**
     * The expected outcome.
     *
     * @param code the hold's code, or {@link Result#BACK} if the plan's policy rolls the node back
     * @param node the affected node, or {@link #ANY}
     * @param phase the affected phase
     * @param says text that the message must contain
     * @param shows text that the message or the evidence must contain
     * @param serving the minimum number of serving nodes at any time
     * @param serversDie whether a serving node is killed, so that clients may notice
     */
    record Expectation(
            String code,
            String node,
            String phase,
            List<String> says,
            List<String> shows,
            int serving,
            boolean serversDie) {}

    static Builder named(String name, String about) {
        return new Builder(name, about);
    }

    /** Builds a hazard. By default its actions do nothing, two nodes must serve at all times, and the ending is a retry. */
    static final class Builder {
        private static final int OTHERS = 2;

        private final String name;
        private final String about;
        private final List<String> words = new ArrayList<>();
        private boolean needsDisks;
        private Deed before = rig -> {};
        private Deed planned = rig -> {};
        private Optional<Point> point = Optional.empty();
        private Deed deed = rig -> {};
        private Deed remedy = rig -> {};
        private String remedyText = "";
        private Ending ending = Ending.RETRY;
        private String code = "";
        private String node = "";
        private String phase = "";
        private List<String> says = List.of();
        private List<String> shows = List.of();
        private int serving = OTHERS;
        private boolean serversDie;

        private Builder(String name, String about) {
            this.name = name;
            this.about = about;
        }

        Builder plan(String... more) {
            words.addAll(List.of(more));
            return this;
        }

        Builder needsDisks() {
            needsDisks = true;
            return this;
        }

        Builder before(Deed deed) {
            before = deed;
            return this;
        }

        Builder planned(Deed deed) {
            planned = deed;
            return this;
        }

        Builder at(String phase, String node, String at, Deed deed) {
            point = Optional.of(new Point(phase, node, at));
            this.deed = deed;
            return this;
        }

        Builder held(String code, String node, String phase, String... says) {
            this.code = code;
            this.node = node;
            this.phase = phase;
            this.says = List.of(says);
            return this;
        }

        Builder shows(String... words) {
            shows = List.of(words);
            return this;
        }

        /** Declares that the fault kills serving nodes, and that at least {@code serving} remain. */
        Builder serversDie(int serving) {
            this.serving = serving;
            serversDie = true;
            return this;
        }

        Builder remedy(String text, Deed deed) {
            remedyText = text;
            remedy = deed;
            return this;
        }

        Builder ending(Ending ending) {
            this.ending = ending;
            return this;
        }

        Hazard build() {
            return new Hazard(
                    name,
                    about,
                    new Expectation(code, node, phase, says, shows, serving, serversDie),
                    List.copyOf(words),
                    needsDisks,
                    before,
                    planned,
                    point,
                    deed,
                    remedy,
                    remedyText,
                    ending);
        }
    }
}
