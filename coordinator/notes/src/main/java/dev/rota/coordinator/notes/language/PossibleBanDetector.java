package dev.rota.coordinator.notes.language;

import static dev.rota.coordinator.notes.phrase.WordClass.NODE;
import static dev.rota.coordinator.notes.phrase.WordClass.ROLE;

import dev.rota.coordinator.notes.language.Clauses.Clause;
import dev.rota.coordinator.notes.phrase.Token;
import dev.rota.coordinator.notes.phrase.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Flags sentences that may be bans although no phrase matches: releases that clash, trouble with rolling upgrades, a
 * cluster to be rebuilt, or an announced outage. Asking an operator is safer than missing a ban.
 */
final class PossibleBanDetector {
    private static final Set<String> JOINING =
            Set.of("join", "joins", "joined", "joining", "appears", "connects", "enters");

    private PossibleBanDetector() {}

    /** How suspicious the words outside of conditions are; empty if not at all. */
    static Optional<Certainty> in(Words all, List<Clause> conditions, Set<String> names) {
        List<Clause> real =
                conditions.stream().filter(c -> !supposed(all.tokens(), c)).toList();
        List<Token> tokens = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            int at = i;
            if (real.stream().noneMatch(c -> c.holds(at))) {
                tokens.add(all.tokens().get(i));
            }
        }
        Words words = real.isEmpty() ? all : Words.of(tokens);
        if (FullStopWording.in(words) || FullStopWording.downMeanwhile(all) || RebuildWording.in(all)) {
            return Optional.of(Certainty.POSSIBLE);
        }
        return Stream.of(RollingUpgradeWording.doubt(all.tokens(), tokens), MixedVersionWording.denial(words, names))
                .flatMap(Optional::stream)
                .reduce(Certainty::atLeast);
    }

    /** A condition that every rolling upgrade meets, such as "while old and new nodes run together". */
    static boolean supposed(List<Token> all, Clause clause) {
        Words words = Words.of(all.subList(clause.from(), clause.to()));
        boolean release = words.tokens().stream()
                .anyMatch(t ->
                        t.word().indexOf('.') > 0 && ReleaseRange.of(t.word()).isPresent());
        return MixedVersionWording.isMeant(words) || ((release || words.has(NODE, ROLE)) && words.has(JOINING));
    }
}
