package dev.rota.coordinator.notes;

import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.phrase.PhraseBook;
import dev.rota.coordinator.notes.phrase.Tokenizer;
import dev.rota.coordinator.notes.phrase.WordClass;
import dev.rota.coordinator.notes.phrase.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Recognizes statements that are limited to patch releases, to major releases, or to hops that skip a release. */
final class HopKindMatcher {
    private static final Set<String> PATCH =
            Set.of("dot", "patch", "point", "maintenance", "bugfix", "fix", "security");
    private static final Set<String> EXCLUDING = Set.of("only", "except", "unlike", "other", "non", "unless", "beyond");
    private static final Set<String> SKIPPING =
            Set.of("skip", "skips", "skipping", "skipped", "jump", "jumps", "jumping");
    private static final PhraseBook NEIGHBOURS = PhraseBook.of(
            "adjacent|consecutive|successive|subsequent ..1 major|minor",
            "major|minor adjacent|consecutive",
            "one major|minor version|release at",
            "the next major|minor");
    private static final int MAX_HEADING = 200;

    private HopKindMatcher() {}

    /** Whether a hop is of the kind that a sentence names; empty if it names none. */
    static Optional<Boolean> named(Words words, VersionHop hop) {
        boolean patch = hop.from().sameSeries(hop.to(), 2) && hop.to().parts().size() > 2;
        boolean patches = names(words, PATCH);
        boolean majors = names(words, Set.of("major"));
        // A ban for the next release also applies to later ones, unless it states the only possible path.
        if (aboutSkipping(words) || (aboutNeighbours(words) && words.has(Set.of("only")))) {
            return Optional.of(skips(words, hop) == aboutSkipping(words));
        }
        if (patches == majors || words.has(Set.of("minor")) || words.has(Set.of("this", "latest", "but", "whereas"))) {
            return Optional.empty();
        }
        return Optional.of(patches == patch);
    }

    /** Whether a heading announces the procedure for major releases alone, and the hop is to a patch release. */
    static boolean isForLargerHops(String heading, VersionHop hop) {
        Words words = Words.of(Tokenizer.of(heading.length() > MAX_HEADING ? "" : heading));
        return words.has(WordClass.UPGRADE)
                && names(words, Set.of("major"))
                && !words.has(PATCH)
                && !aboutSkipping(words)
                && named(words, hop).equals(Optional.of(false));
    }

    /** Whether the sentence says what holds for all other kinds of hop: "only between patch releases". */
    static boolean excludes(Words words) {
        return words.has(EXCLUDING) && !aboutSkipping(words);
    }

    /** "Skipping a minor version", "more than one major release". */
    static boolean aboutSkipping(Words words) {
        for (int i = 0; i < words.size(); i++) {
            boolean more = words.word(i).equals("than") && words.word(i + 1).equals("one");
            if ((more || SKIPPING.contains(words.word(i))) && words.within(i + 1, i + 5, Set.of("minor", "major"))) {
                return true;
            }
        }
        return false;
    }

    /** Whether a hop skips a release of the kind that a sentence names. */
    static boolean skips(Words words, VersionHop hop) {
        boolean majorsOnly = words.has(Set.of("major")) && !words.has(Set.of("minor"));
        List<Integer> from = hop.from().parts();
        List<Integer> to = hop.to().parts();
        int majors = to.get(0) - from.get(0);
        if (majorsOnly || from.size() < 2 || to.size() < 2) {
            return majors > 1;
        }
        return majors == 0 ? to.get(1) - from.get(1) > 1 : majors > 1 || to.get(1) > 0;
    }

    private static boolean names(Words words, Set<String> kinds) {
        for (int i = 0; i < words.size(); i++) {
            if (kinds.contains(words.word(i)) && words.is(i + 1, WordClass.VERSION, WordClass.UPGRADE)) {
                return true;
            }
        }
        return false;
    }

    /** "Between consecutive minor versions", "one major release at a time". */
    static boolean aboutNeighbours(Words words) {
        return words.match(NEIGHBOURS) && !aboutSkipping(words);
    }
}
