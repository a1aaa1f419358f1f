package dev.rota.coordinator.notes.language;

import static dev.rota.coordinator.notes.phrase.WordClass.DENIAL;
import static dev.rota.coordinator.notes.phrase.WordClass.NODE;
import static dev.rota.coordinator.notes.phrase.WordClass.OUTAGE;
import static dev.rota.coordinator.notes.phrase.WordClass.ROLE;
import static dev.rota.coordinator.notes.phrase.WordClass.SETTING;

import dev.rota.coordinator.notes.language.Clauses.Clause;
import dev.rota.coordinator.notes.phrase.PhraseBook;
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
    private static final Set<String> COMING = Set.of(
            "will",
            "may",
            "might",
            "occur",
            "occurs",
            "cause",
            "causes",
            "take",
            "takes",
            "schedule",
            "plan",
            "expected");
    private static final Set<String> JOINING =
            Set.of("join", "joins", "joined", "joining", "appears", "connects", "enters");
    private static final Set<String> DENIALS = Set.of(
            "no", "not", "without", "never", "zero", "avoid", "minimize", "minimise", "minimal", "reduce", "reduces");

    private static final String DEMAND = "must|need|needs|required|necessary|mandatory|have|has|should";
    private static final String MOVED = "upgraded|updated|restarted|deployed|replaced|switched|stopped|taken";
    private static final PhraseBook ALL_AT_ONCE = PhraseBook.of(
            DEMAND + " ..3 be ..1 " + MOVED + " ..6 together|simultaneously|concurrently",
            DEMAND + " ..3 be ..1 " + MOVED + " ..6 at ..1 once|same",
            DEMAND + " ..3 be ..1 " + MOVED + " as a whole|unit",
            DEMAND + " ..3 cluster is ..1 stopped|down|offline|shut");
    private static final String GONE = "fail|fails|errors|unavailable|down|offline|unreachable|outage|rejected|blocked";
    private static final PhraseBook DOWN_MEANWHILE = PhraseBook.of(
            GONE + " ..4 until ..2 all|every|last ..8 upgraded|updated|rolled",
            GONE + " ..4 until ..1 upgrade|rollout ..2 complete*|finish*|done",
            "migration|migrations|upgrade ..2 not ..3 while ..3 application|service|cluster ..2 serving|running|up|live");

    private PossibleBanDetector() {}

    /** How suspicious the words outside of conditions are; empty if not at all. */
    static Optional<Certainty> in(Words all, List<Clause> conditions, Set<String> names) {
        List<Clause> real = conditions.stream().filter(c -> !supposed(all.tokens(), c)).toList();
        List<Token> tokens = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            int at = i;
            if (real.stream().noneMatch(c -> c.holds(at))) {
                tokens.add(all.tokens().get(i));
            }
        }
        Words words = real.isEmpty() ? all : Words.of(tokens);
        boolean outage = words.has(OUTAGE) && words.has(COMING) && !words.has(DENIALS);
        if (outage || RebuildWording.in(all) || allAtOnce(words) || all.match(DOWN_MEANWHILE)) {
            return Optional.of(Certainty.POSSIBLE);
        }
        return Stream.of(RollingUpgradeWording.doubt(all.tokens(), tokens), MixedVersionWording.denial(words, names))
                .flatMap(Optional::stream)
                .reduce(Certainty::atLeast);
    }

    /** The whole cluster is required to stop, or to move together. */
    private static boolean allAtOnce(Words words) {
        if (words.has(DENIAL) || words.has(Set.of("without", "except", "rolling")) || words.has(SETTING)) {
            return false;
        }
        return words.match(ALL_AT_ONCE);
    }

    /** A condition that every rolling upgrade meets, such as "while old and new nodes run side by side". */
    static boolean supposed(List<Token> all, Clause clause) {
        Words words = Words.of(all.subList(clause.from(), clause.to()));
        return MixedVersionWording.isMeant(words) || (words.has(NODE, ROLE) && words.has(JOINING));
    }
}
