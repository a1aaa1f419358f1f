package dev.rota.contract.version;

import dev.rota.contract.text.Labelled;
import java.util.List;
import java.util.Optional;

/**
 * The upgrade path that a recipe declares.
 *
 * @param by what counts as one step for a soft upgrade
 * @param releases known releases (or series, if steps are series) in order; the catalogue adds to them
 * @param minimum the oldest version that an upgrade may start from
 * @param steppingStones releases that must not be skipped
 * @param banned forbidden steps
 * @param migrations the data migration scripts, in order
 */
public record PathRule(
        Kind kind,
        By by,
        List<Version> releases,
        Optional<Version> minimum,
        List<SteppingStone> steppingStones,
        List<BannedStep> banned,
        Optional<MigrationChain> migrations) {
    public PathRule {
        releases = List.copyOf(releases);
        steppingStones = List.copyOf(steppingStones);
        banned = List.copyOf(banned);
    }

    /** Kinds of path rules; the label is the word in the recipe. */
    public enum Kind implements Labelled {
        /** Any release to any later one. */
        DIRECT,
        /** Directly to the target; soft only between consecutive releases. */
        CONSECUTIVE_FOR_SOFT,
        /** Every intermediate release is installed. */
        EVERY_RELEASE,
        /** The newest release of each major version is installed, starting with the current major. */
        EVERY_MAJOR,
        /** Directly to the target, running every intermediate migration. */
        CHAIN_MIGRATIONS;

        public static Kind of(String label) {
            return Labelled.find(values(), label).orElse(DIRECT);
        }
    }

    /** What counts as one step. */
    public enum By implements Labelled {
        /** Each release. */
        RELEASE,
        /** Each series; within one any release follows any other. */
        SERIES
    }

    /**
     * A required intermediate release. Any version that begins with its numbers satisfies it.
     *
     * @param from limits the rule to paths that start in this range; empty for all
     * @param to limits the rule to paths that end in this range; empty for all
     * @param why the reason shown to the operator; may be empty
     */
    public record SteppingStone(Version via, Optional<VersionRange> from, Optional<VersionRange> to, String why) {
        /** Whether the path from {@code start} to {@code end} must include this release. */
        public boolean between(Version start, Version end) {
            return start.compareTo(via) < 0
                    && end.compareTo(via) > 0
                    && !start.beginsWith(via)
                    && !end.beginsWith(via)
                    && from.map(range -> range.contains(start)).orElse(true)
                    && to.map(range -> range.contains(end)).orElse(true);
        }
    }

    /**
     * A step that is forbidden.
     *
     * @param from empty: from any version
     * @param to empty: to any version; at least one of the two is given
     * @param why the reason shown to the operator
     * @param instead what to install in its place; may be empty
     */
    public record BannedStep(
            Optional<VersionRange> from, Optional<VersionRange> to, String why, Optional<Version> instead) {
        /** Whether it forbids the step from one version to another. */
        public boolean forbids(Version start, Version end) {
            return from.map(range -> range.contains(start)).orElse(true)
                    && to.map(range -> range.contains(end)).orElse(true);
        }
    }
}
