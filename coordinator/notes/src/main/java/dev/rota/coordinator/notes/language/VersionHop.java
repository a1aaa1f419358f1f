package dev.rota.coordinator.notes.language;

import dev.rota.contract.version.Version;

/** The source and target versions for which notes are analysed. */
public record VersionHop(Version from, Version to) {
    /** Whether the hop passes or reaches a release, including its patch releases. */
    public boolean reaches(ReleaseRange range) {
        return range.low().compareTo(from) > 0 && range.low().compareTo(end()) <= 0;
    }

    /** Whether the hop starts at one of these releases. */
    public boolean leaves(ReleaseRange range) {
        return range.contains(from) || ReleaseRange.of(from).contains(range.low());
    }

    /** A target of fewer numbers stands for its series: 7.8 is also 7.8.5. */
    public Version end() {
        return ReleaseRange.of(to).high();
    }

    @Override
    public String toString() {
        return from + " to " + to;
    }
}
