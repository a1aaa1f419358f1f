package dev.rota.coordinator.notes.language;

import static dev.rota.coordinator.notes.phrase.WordClass.DENIAL;
import static dev.rota.coordinator.notes.phrase.WordClass.NODE;
import static dev.rota.coordinator.notes.phrase.WordClass.OLD;
import static dev.rota.coordinator.notes.phrase.WordClass.RESTART;
import static dev.rota.coordinator.notes.phrase.WordClass.ROLE;
import static dev.rota.coordinator.notes.phrase.WordClass.START;
import static dev.rota.coordinator.notes.phrase.WordClass.STOP;
import static dev.rota.coordinator.notes.phrase.WordClass.VERSION;

import dev.rota.coordinator.notes.phrase.WordClass;
import dev.rota.coordinator.notes.phrase.Words;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Follows the steps of one procedure, to find the shape of a full stop: the product is stopped and started again later,
 * and nothing says that this is done node by node.
 */
final class StopProcedure {
    private static final Set<String> SWITCHING = Set.of("switch", "turn", "power", "bring", "take");
    private static final Set<String> REPEATING = Set.of("repeat", "repeated", "repeating");
    private static final Set<String> SINGLING = Set.of("each", "next", "one", "first", "single", "remaining", "other");
    private static final Set<String> WHOLE = Set.of("all", "every", "everywhere");
    private static final Set<String> PROCEDURES = Set.of("process", "procedure");
    private static final int REACH = 4;

    /** How many sentences before the stop a single node may be named. */
    private static final int LEAD = 3;

    private final Set<String> names;
    private Optional<Statement> stop = Optional.empty();
    private boolean stopped;
    private int count;
    private int singled = -LEAD - 1;
    private int last;
    private boolean started;
    private boolean whole;
    private boolean nodeByNode;
    private boolean allOfTheProduct;

    StopProcedure(Set<String> names) {
        this.names = names;
    }

    /** Whether a heading is a step, so that the procedure continues below it. */
    static boolean continuesAt(Words heading) {
        String first = heading.word(0);
        boolean numbered = first.length() == 1 && Character.isDigit(first.charAt(0));
        return numbered || first.equals("step") || heading.is(0, START);
    }

    /**
     * Reads the next sentence.
     *
     * @param ban what to report if the sentence is the stop of a full stop; empty if another rule has reported it
     */
    void read(Words words, Supplier<Optional<Statement>> ban) {
        count++;
        nodeByNode |= RollingUpgradeWording.isNamed(words.tokens()) && !words.has(DENIAL);
        for (int i = 0; i < words.size(); i++) {
            boolean denied = words.within(i - 3, i, DENIAL);
            nodeByNode |= REPEATING.contains(words.word(i)) && stopped;
            // "On each node" between the stop and the start is the installation on a cluster that is down.
            boolean down = stopped && !started;
            if (SINGLING.contains(words.word(i)) && words.within(i + 1, i + 3, NODE)) {
                whole |= down && words.word(i).equals("each");
                nodeByNode |= started && count - last <= 1;
                nodeByNode |= !stopped && words.word(i - 1).equals("for") && words.within(0, i, PROCEDURES);
                singled = count;
            }
            if (!stopped && !denied && step(words, i, STOP, "off") && namesTheProduct(words, i)) {
                stopped = true;
                stop = ban.get();
                nodeByNode |= count - singled <= LEAD || words.within(i + 1, i + 2 * REACH, SINGLING);
                whole |= namesARelease(words, i);
                boolean all = words.within(i + 1, i + REACH, WHOLE) && !words.has(Set.of("on"));
                whole |= all;
                allOfTheProduct = all && !nodeByNode && words.within(i + 1, i + 2 * REACH, Set.of("services"));
            } else if (down && !denied && (step(words, i, START, "on") || words.is(i, RESTART) || bringsUp(words, i))) {
                started = true;
                last = count;
                whole |= words.within(i, i + 2 * REACH, WHOLE)
                        || words.word(i + 1).equals("everything");
            } else if (down && words.word(i).equals("both")) {
                whole |= words.word(i - 1).equals("on") || words.is(i + 1, NODE);
            } else if (down && WHOLE.contains(words.word(i))) {
                whole |= words.within(i + 1, i + 3, NODE) || words.word(i).equals("everywhere");
            }
        }
    }

    private static boolean step(Words words, int at, WordClass verb, String particle) {
        return words.is(at, verb)
                || (SWITCHING.contains(words.word(at)) && words.word(at + 1).equals(particle));
    }

    private static boolean bringsUp(Words words, int at) {
        return words.word(at).equals("bring") && words.within(at + 1, at + REACH + 1, Set.of("up", "back", "online"));
    }

    private boolean namesTheProduct(Words words, int at) {
        boolean old = words.within(at + 1, at + REACH, OLD) && words.within(at + 1, at + REACH + 1, VERSION);
        return old
                || words.within(at + 1, at + REACH, names)
                || words.within(at + 1, at + REACH, Set.of("service", "services", "application", "servers", "nodes"))
                || words.within(at + 1, at + REACH + 2, Set.of("daemons", "processes", "services"))
                || IntStream.range(at + 1, at + REACH)
                        .anyMatch(i -> words.is(i, ROLE) && words.word(i).endsWith("s"));
    }

    /** A release of the product is stopped, not a node. */
    private boolean namesARelease(Words words, int at) {
        boolean release = words.within(at + 1, at + REACH + 1, VERSION)
                || VersionMentions.in(words.tokens(), names).stream()
                        .anyMatch(mention -> mention.token() > at && mention.token() <= at + REACH);
        return release && !words.within(at + 1, at + REACH + 2, NODE, ROLE);
    }

    /** The ban that the steps amount to. If they may be meant for one node, it is left to the review list. */
    Optional<Statement> ban() {
        if (started && !nodeByNode) {
            return stop.map(ban -> whole ? ban : ban.atMost(Certainty.DISMISSED));
        }
        // The start may be in a later section, or on "each machine".
        return stop.filter(ban -> allOfTheProduct).map(ban -> ban.atMost(Certainty.CAVEAT));
    }
}
