package dev.rota.contract.version;

import java.util.List;
import java.util.Optional;

/**
 * A product's data migration scripts, which form a chain without gaps.
 *
 * @param steps in execution order
 * @param withinSeries the script for a version change that no step covers; empty if nothing needs to run
 */
public record MigrationChain(List<Migration> steps, Optional<String> withinSeries) {
    public MigrationChain {
        steps = List.copyOf(steps);
    }

    /**
     * One script.
     *
     * @param names its file names, newest first, since products rename scripts
     */
    public record Migration(Version from, Version to, List<String> names) {
        public Migration {
            names = List.copyOf(names);
        }
    }

    /** The newest version in the chain that is not newer than {@code version}; empty if that is in another series. */
    public Optional<Version> point(Version version, int seriesParts) {
        return steps.stream()
                .flatMap(step -> List.of(step.from(), step.to()).stream())
                .filter(point -> point.compareNumbers(version) <= 0)
                .max(Version::compareTo)
                .filter(point -> point.sameSeries(version, seriesParts));
    }

    /** The scripts between two points of the chain, in order. */
    public List<Migration> between(Version start, Version end) {
        return steps.stream()
                .filter(step -> step.from().compareTo(start) >= 0 && step.to().compareTo(end) <= 0)
                .toList();
    }
}
