package dev.rota.coordinator.notes.language;

import static dev.rota.coordinator.notes.phrase.WordClass.CLUSTER;
import static dev.rota.coordinator.notes.phrase.WordClass.DENIAL;
import static dev.rota.coordinator.notes.phrase.WordClass.FORMAT;
import static dev.rota.coordinator.notes.phrase.WordClass.MIXED;
import static dev.rota.coordinator.notes.phrase.WordClass.NEED;
import static dev.rota.coordinator.notes.phrase.WordClass.NODE;
import static dev.rota.coordinator.notes.phrase.WordClass.OLD;
import static dev.rota.coordinator.notes.phrase.WordClass.OUTAGE;
import static dev.rota.coordinator.notes.phrase.WordClass.OUTSIDER;
import static dev.rota.coordinator.notes.phrase.WordClass.RESTART;
import static dev.rota.coordinator.notes.phrase.WordClass.ROLE;
import static dev.rota.coordinator.notes.phrase.WordClass.STOP;
import static dev.rota.coordinator.notes.phrase.WordClass.UPDATE;
import static dev.rota.coordinator.notes.phrase.WordClass.UPGRADE;
import static dev.rota.coordinator.notes.phrase.WordClass.VERSION;

import dev.rota.coordinator.notes.phrase.PhraseBook;
import dev.rota.coordinator.notes.phrase.PhraseBook.Hit;
import dev.rota.coordinator.notes.phrase.Token;
import dev.rota.coordinator.notes.phrase.Words;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Recognizes matches of a ban phrase whose words do not belong together, or do not mean the product's nodes. */
final class Misreading {
    private static final PhraseBook ON_ONE_NODE = PhraseBook.of("on this|that|the|your node|server|host|machine");
    private static final PhraseBook WITH_CLIENTS = PhraseBook.of("with ..3 client|clients|plugin|plugins");
    private static final PhraseBook AFFIRMED = PhraseBook.of("upgrad* is|are supported|possible and");
    private static final Set<String> SPARING = Set.of("removes", "eliminates", "removing", "eliminating");
    private static final Set<String> CONJUNCTIONS = Set.of("after", "while", "once", "when", "because");
    private static final int REACH = 6;

    private Misreading() {}

    static boolean of(Words words, Hit hit) {
        return switch (hit.entry().rule()) {
            case Statement.RECIPE_BAN -> false;
            case "rolling-not-possible" -> deniesSomethingElse(words, hit);
            case "stop-all" -> otherActors(words, hit) || stopsSomethingElse(words, hit);
            case "mixed-versions" ->
                otherActors(words, hit)
                        || aboutClients(words, hit)
                        || aboutTheResult(words, hit)
                        || namesChanges(words, hit);
            case "offline-only" ->
                otherActors(words, hit) || Set.of("tool", "tools", "utility").contains(words.word(hit.to()));
            // "Doing X after the upgrade is disruptive" is about X.
            case "disruptive" -> words.within(hit.from() - 2, hit.from(), Set.of("after", "before"));
            default -> otherActors(words, hit);
        };
    }

    /** "During a rolling upgrade, do not ...", "to avoid an outage, use a rolling upgrade". */
    private static boolean deniesSomethingElse(Words words, Hit hit) {
        List<Token> matched = words.tokens().subList(hit.from(), hit.to());
        boolean purpose = matched.get(0).is("avoid") && matched.stream().skip(1).anyMatch(Token::comma);
        boolean unhindered = matched.get(0).is("not") && matched.get(1).is("prevent");
        return purpose
                || unhindered
                || Words.of(matched).match(AFFIRMED)
                || RollingUpgradeWording.isPresupposed(words.tokens());
    }

    /** Workers and the like, and a "new node", are members of a release only where the sentence is about releases. */
    private static boolean otherActors(Words words, Hit hit) {
        int from = hit.from();
        boolean helpers = words.within(from, hit.to(), ROLE)
                && !words.within(from, hit.to() + REACH, NODE, CLUSTER, OUTAGE)
                && !words.has(Set.of("during", "while"));
        boolean newcomer = Set.of("new", "existing").contains(words.word(from)) && words.is(from + 1, NODE, ROLE);
        boolean target = IntStream.range(1, words.size())
                .anyMatch(i -> words.word(i - 1).equals("to")
                        && words.word(i).indexOf('.') > 0
                        && ReleaseRange.of(words.word(i)).isPresent());
        return (helpers || newcomer) && !target && !words.has(UPGRADE, UPDATE, VERSION, OLD);
    }

    /** "Errors stop once all nodes are upgraded", "stop all processes on this server". */
    private static boolean stopsSomethingElse(Words words, Hit hit) {
        boolean intransitive = Set.of("after", "once", "when").contains(words.word(hit.from() + 1));
        boolean inTurn = words.within(0, hit.to(), Set.of("each"))
                && !words.has(DENIAL)
                && !words.has(Set.of("instead", "rather", "unlike", "but"))
                && RollingUpgradeWording.isNamed(words.tokens());
        boolean spared = words.within(hit.from() - 4, hit.from() - 2, SPARING)
                && words.word(hit.from() - 2).equals("need");
        // "Stop the collector while you upgrade the whole cluster", "each server is stopped and restarted".
        boolean apart = words.is(hit.from(), STOP)
                && (words.within(hit.from() + 1, hit.to(), CONJUNCTIONS)
                        || (words.word(hit.from() + 1).equals("and")
                                && words.word(hit.from() + 2).equals("the")));
        boolean singly = words.within(hit.from(), hit.to(), Set.of("each"))
                && !words.has(DENIAL, NEED)
                && (words.word(hit.to()).equals("individually") || words.within(hit.to(), hit.to() + 2, RESTART));
        boolean noun = words.word(hit.from() - 1).equals("change")
                || words.word(hit.to()).equals("mode");
        return intransitive
                || inTurn
                || spared
                || apart
                || singly
                || noun
                || (!words.has(CLUSTER) && words.match(ON_ONE_NODE));
    }

    private static boolean aboutClients(Words words, Hit hit) {
        return (words.within(hit.from(), hit.to(), OUTSIDER) || words.match(WITH_CLIENTS))
                && !words.has(CLUSTER)
                && !words.has(Set.of("node", "nodes"));
    }

    /** "After the upgrade, all nodes should report the same version." */
    private static boolean aboutTheResult(Words words, Hit hit) {
        return words.word(0).equals("after")
                && words.within(0, 3, UPGRADE)
                && words.word(hit.to() - 2).equals("same");
    }

    /** "Incompatible changes to the broker" do not say what the broker is incompatible with. */
    private static boolean namesChanges(Words words, Hit hit) {
        return words.word(hit.from()).equals("incompatible")
                && words.word(hit.from() + 1).startsWith("change")
                && !words.has(FORMAT, OLD, MIXED)
                && !words.has(Set.of("between"));
    }
}
