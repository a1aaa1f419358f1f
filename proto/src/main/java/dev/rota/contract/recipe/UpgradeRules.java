package dev.rota.contract.recipe;

import dev.rota.contract.text.Labelled;
import dev.rota.contract.version.Change;
import dev.rota.contract.version.Version;
import dev.rota.contract.version.VersionRange;
import dev.rota.contract.yaml.Nearest;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a recipe knows about a product's upgrades, in addition to its release notes.
 *
 * @param procedure whether it upgrades node by node where the notes are silent
 * @param manual manual steps that an upgrade needs, regardless of its notes
 */
public record UpgradeRules(
        Procedure procedure,
        List<Hazard> hazards,
        List<Manual> manual,
        List<NeedlessStep> needless,
        FullStop fullStop) {
    /** The names of the cluster facts that the hazards and manual steps depend on, as given to {@code --assume}. */
    public SortedSet<String> conditions() {
        return Stream.concat(manual.stream().map(Manual::when), hazards.stream().map(Hazard::when))
                .flatMap(when -> when.keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Suggests the closest of the {@link #conditions} for an unknown name. */
    public Optional<String> conditionLike(String name) {
        SortedSet<String> all = conditions();
        return all.contains(name) ? Optional.empty() : Nearest.to(name, all);
    }

    UpgradeRules withHazards(List<Hazard> more) {
        List<Hazard> all =
                Stream.concat(hazards.stream(), more.stream()).distinct().toList();
        return new UpgradeRules(procedure, all, manual, needless, fullStop);
    }

    /**
     * The product's default mode, soft or full stop, for hops on which the release notes are silent.
     *
     * @param softUpdate for an update within a series
     * @param softUpgrade for an upgrade to another series, and for a downgrade
     * @param evidence the hops that are known to be soft, or to be rolled back with their data
     * @param newest the newest release, or series, that the recipe was written for
     */
    public record Procedure(
            boolean softUpdate, boolean softUpgrade, List<HopEvidence> evidence, Optional<Version> newest) {
        /**
         * Whether a change of this kind is soft.
         *
         * @param stops the notes have a step that stops the server; if only updates are soft, that is taken to mean all servers
         */
        public boolean soft(Change change, boolean stops) {
            boolean soft = change == Change.UPDATE ? softUpdate : softUpgrade;
            return soft && !(stops && softUpdate != softUpgrade);
        }
    }

    /**
     * Evidence that some hops are soft or can be rolled back.
     *
     * @param tested each of these releases was tested with the next one; empty for a promise of the vendor, which covers every hop
     * @param when as in {@link Hazard}, but an unknown fact does not match
     * @param soft old and new nodes work together
     * @param rollback the old release works on the new one's data
     */
    public record HopEvidence(List<Version> tested, SortedMap<String, String> when, boolean soft, boolean rollback) {}

    /**
     * A release whose change to shared data breaks nodes of the previous release.
     *
     * @param when the cluster facts under which it applies, keyed as for {@code --assume}; an unknown fact matches
     * @param keepsData it only keeps the two releases from running together, and leaves the stored data as it is
     */
    public record Hazard(Version release, SortedMap<String, String> when, String why, boolean keepsData) {}

    /**
     * A manual step. The rollout waits until an operator confirms it.
     *
     * @param release the step applies to upgrades that reach or pass this release; if absent, to every upgrade
     * @param change limits the step to {@link Change#UPDATE} or {@link Change#UPGRADE}; if absent, it applies to both
     * @param when as in {@link Hazard}
     * @param what a one-line description
     * @param to limits the step to hops that end in this range
     */
    public record Manual(
            Optional<Version> release,
            Optional<Change> change,
            SortedMap<String, String> when,
            Due due,
            String what,
            Optional<VersionRange> to) {}

    /**
     * A manual step of the release notes that the nodes' facts can answer.
     *
     * @param pattern matches the whole summary of the step
     * @param when the facts under which it is needless
     * @param above a fact whose version must be higher than all that the step names; empty for none
     */
    public record NeedlessStep(String pattern, SortedMap<String, String> when, String above) {
        private static final Pattern NUMBER = Pattern.compile("\\d+(?:\\.\\d+)*");

        /** The versions that a summary names. */
        public static List<String> versions(String summary) {
            return NUMBER.matcher(summary).results().map(MatchResult::group).toList();
        }
    }

    /** When a manual step is due. */
    public enum Due implements Labelled {
        /** Before the first node is touched. */
        START,
        /** In a full stop, when no node runs; otherwise as {@link #START}. */
        STOPPED,
        /** In a full stop, when the new release is installed and no node runs yet; otherwise as {@link #START}. */
        INSTALLED,
        /** When all nodes run the new release. */
        END
    }

    /** How a full stop of the whole cluster is done. */
    public enum FullStop implements Labelled {
        /** Stops all nodes, changes them, and starts them in reverse order. */
        STOP_ALL,
        /** All nodes but one leave. That one is stopped, upgraded and started; the others are then upgraded and join it. */
        SHRINK,
        /** As {@link #STOP_ALL}, but the node that stopped last starts alone although the product has a quorum. */
        MASTER_FIRST
    }
}
