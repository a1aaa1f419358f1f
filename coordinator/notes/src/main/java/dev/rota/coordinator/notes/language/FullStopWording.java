package dev.rota.coordinator.notes.language;

import static dev.rota.coordinator.notes.phrase.WordClass.ALL;
import static dev.rota.coordinator.notes.phrase.WordClass.CLUSTER;
import static dev.rota.coordinator.notes.phrase.WordClass.DENIAL;
import static dev.rota.coordinator.notes.phrase.WordClass.NODE;
import static dev.rota.coordinator.notes.phrase.WordClass.OUTAGE;
import static dev.rota.coordinator.notes.phrase.WordClass.OUTSIDER;
import static dev.rota.coordinator.notes.phrase.WordClass.PLATFORM;
import static dev.rota.coordinator.notes.phrase.WordClass.RESTART;
import static dev.rota.coordinator.notes.phrase.WordClass.ROLE;
import static dev.rota.coordinator.notes.phrase.WordClass.SETTING;
import static dev.rota.coordinator.notes.phrase.WordClass.STOP;
import static dev.rota.coordinator.notes.phrase.WordClass.UPDATE;
import static dev.rota.coordinator.notes.phrase.WordClass.UPGRADE;

import dev.rota.coordinator.notes.phrase.PhraseBook;
import dev.rota.coordinator.notes.phrase.Words;
import java.util.Set;

/** Detects the parts of a full stop in any order: the whole cluster, and that it is down or moves at one time. */
final class FullStopWording {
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
    private static final Set<String> SPARING = Set.of(
            "no", "not", "without", "never", "zero", "avoid", "minimize", "minimise", "minimal", "reduce", "reduces");

    private static final PhraseBook OBLIGED =
            PhraseBook.of("must|need|needs|required|necessary|mandatory|should|recommend*|plan|only", "have|has to");
    private static final PhraseBook WHOLE = PhraseBook.of(
            "all|every|both ..3 " + NODE.pattern() + "|" + ROLE.pattern() + "|sites",
            "a|the|your|entire|whole|existing ..1 cluster|clusters|ring|fleet|ensemble",
            "everything|everywhere|deployments");
    private static final PhraseBook AT_ONCE = PhraseBook.of(
            "at ..1 once",
            "same time|moment|instant",
            "in one step|go",
            "as a whole|unit",
            "together|simultaneous*|coordinated",
            "completely restarted");
    private static final PhraseBook TAKEN_DOWN = PhraseBook.of(
            "be|is|are ..2 stopped|shut|offline|down|halted|unavailable",
            "cluster stopped|offline",
            "stopped|offline cluster",
            "stop|shut|shutdown|take|bring ..2 everything|all|every|whole|entire",
            "out of service");
    private static final PhraseBook PARTIAL =
            PhraseBook.of("one at|by|node|server", "except|rolling|individually|turn");
    private static final String GONE = "fail|fails|errors|unavailable|down|offline|unreachable|outage|rejected|blocked";
    private static final PhraseBook DOWN_MEANWHILE = PhraseBook.of(
            GONE + " ..4 until ..2 all|every|last ..8 upgraded|updated|rolled",
            GONE + " ..4 until ..1 upgrade|rollout ..2 complete*|finish*|done",
            "migration|migrations|upgrade ..2 not ..3 while ..3 application|service|cluster ..2 serving|running|up|live",
            "not ..3 upgrad* ..2 cluster|system|service while ..2 serving|running|up|live|online",
            "no other ..2 process|instance|node|server ..6 during|while ..2 migrat*|upgrad*",
            "not ..3 applied|installed|deployed|upgraded without stopping|restarting ..1 service|cluster|system|all",
            "all of them ..3 be upgraded|updated|stopped before any",
            "full|complete shutdown ..3 upgrad*",
            "ensure|sure ..1 no ..2 nodes|servers|instances ..1 running",
            "upgrad* ..6 in|during|within a maintenance window",
            "upgrade|update type|mode|method|strategy offline|cold|disruptive");

    private static final String OUTAGES = OUTAGE.pattern();
    private static final PhraseBook UNANNOUNCED = PhraseBook.of(
            "node|network|power|zone outage|outages",
            "during the|an " + OUTAGES,
            "event|case|cause of ..4 " + OUTAGES,
            "prevent ..9 " + OUTAGES,
            "increases the risk");

    private FullStopWording() {}

    static boolean in(Words words) {
        if (words.has(SPARING) || words.has(DENIAL)) {
            return false;
        }
        // An accident, or an outage that is only referred to, announces none for the upgrade.
        if (words.has(OUTAGE) && words.has(COMING) && !words.match(UNANNOUNCED)) {
            return true;
        }
        boolean moves = words.has(UPGRADE, UPDATE, RESTART) || words.has(Set.of("switch", "switched"));
        boolean ours = !words.followed(NODE, 2, PLATFORM) && !words.followed(PLATFORM, 1, NODE, CLUSTER);
        if (!(moves || words.has(NODE, CLUSTER)) || !ours || words.has(SETTING)) {
            return false;
        }
        boolean obliged = words.match(OBLIGED) || words.is(0, UPGRADE, STOP);
        boolean together = moves && words.match(AT_ONCE);
        boolean members = words.has(NODE, ROLE) || (words.followed(ALL, 8, UPGRADE) && !words.has(OUTSIDER, PLATFORM));
        boolean whole = words.match(WHOLE) || (together && members && !words.has(Set.of("or")));
        return obliged && whole && (together || words.match(TAKEN_DOWN)) && !words.match(PARTIAL);
    }

    /** Whether the service is said to be down during the upgrade. The match may span conditional clauses. */
    static boolean downMeanwhile(Words words) {
        return words.match(DOWN_MEANWHILE);
    }
}
