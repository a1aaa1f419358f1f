package dev.rota.coordinator.domain.data;

import dev.rota.contract.version.Version;
import java.util.List;
import java.util.stream.Stream;

/**
 * An observation that the record of a store cannot explain.
 *
 * @param evidence what was seen, for an operator
 * @param releases those that were seen and may have changed the data
 */
public record Contradiction(Kind kind, String evidence, List<Version> releases) {
    public Contradiction(Kind kind, String evidence) {
        this(kind, evidence, List.of());
    }

    /** From the least to the most that it leaves open. The names are stored in the journal. */
    public enum Kind {
        /** A node has another release than Rota left there. */
        RELEASE,
        /** A machine was reverted to a snapshot. */
        MACHINE,
        /** The journal lacks steps that an agent has run. */
        JOURNAL
    }

    /** Keeps the kind that leaves more open, and at most one piece of evidence for each kind. */
    Contradiction and(Contradiction later) {
        List<Version> all = Stream.concat(releases.stream(), later.releases.stream())
                .distinct()
                .toList();
        if (later.kind.compareTo(kind) > 0) {
            return new Contradiction(later.kind, evidence + ", and " + later.evidence, all);
        }
        return new Contradiction(kind, kind == Kind.RELEASE ? later.evidence : evidence, all);
    }

    /** Whether a finalize phase may have run, or been undone, without any change of a version. */
    public boolean concernsFinalize() {
        return kind != Kind.RELEASE;
    }
}
