package dev.rota.coordinator.notes.language;

import static dev.rota.coordinator.notes.phrase.WordClass.ALL;
import static dev.rota.coordinator.notes.phrase.WordClass.CLUSTER;
import static dev.rota.coordinator.notes.phrase.WordClass.COMPATIBILITY;
import static dev.rota.coordinator.notes.phrase.WordClass.DENIAL;
import static dev.rota.coordinator.notes.phrase.WordClass.DOWNGRADE;
import static dev.rota.coordinator.notes.phrase.WordClass.FORMAT;
import static dev.rota.coordinator.notes.phrase.WordClass.MIXED;
import static dev.rota.coordinator.notes.phrase.WordClass.NEED;
import static dev.rota.coordinator.notes.phrase.WordClass.NEWS;
import static dev.rota.coordinator.notes.phrase.WordClass.NODE;
import static dev.rota.coordinator.notes.phrase.WordClass.OLD;
import static dev.rota.coordinator.notes.phrase.WordClass.OUTAGE;
import static dev.rota.coordinator.notes.phrase.WordClass.OUTSIDER;
import static dev.rota.coordinator.notes.phrase.WordClass.PLATFORM;
import static dev.rota.coordinator.notes.phrase.WordClass.RESTART;
import static dev.rota.coordinator.notes.phrase.WordClass.ROLE;
import static dev.rota.coordinator.notes.phrase.WordClass.SETTING;
import static dev.rota.coordinator.notes.phrase.WordClass.STOP;
import static dev.rota.coordinator.notes.phrase.WordClass.UPDATE;
import static dev.rota.coordinator.notes.phrase.WordClass.UPGRADE;
import static dev.rota.coordinator.notes.phrase.WordClass.VERSION;

import dev.rota.coordinator.notes.phrase.PhraseBook;
import dev.rota.coordinator.notes.phrase.PhraseBook.Hit;
import dev.rota.coordinator.notes.phrase.Token;
import dev.rota.coordinator.notes.phrase.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Combines independent signals that together speak against a soft upgrade, in any order and whatever words lie between
 * them. The grammar is not understood, so the result is never sure.
 */
final class BanSignals {

    private static final String MEMBERS = NODE.pattern() + "|" + ROLE.pattern() + "|sites|process";
    private static final String THING = CLUSTER.pattern() + "|grid|installation|deployment|system|service|thing";

    private static final PhraseBook WHOLE = PhraseBook.of(
            "all|every|both ..3 " + MEMBERS,
            "entire|whole ..1 " + THING,
            "the|your ..1 cluster|grid|system|deployment",
            "clusters|everything|everyone|everywhere|traffic",
            "all of");
    private static final PhraseBook DOWN = PhraseBook.of(
            "stop|stopped|shut|shutdown|halt|halted|offline|quiesc*|unavailab*|inaccessible|interrupted|gone|outage",
            "be|is|are|cluster|everything|torn|taken|brought|bring|take down",
            "powered|turned|switched|power|turn|switch off",
            "out of service",
            "stay*|remain*|is|be read only");
    private static final PhraseBook AT_ONCE = PhraseBook.of(
            "at ..1 once",
            "same ..1 time|moment|instant|window|slot",
            "in one|single ..1 step|go|shot|operation|pass|sweep",
            "in a single",
            "as one|a whole|unit",
            "together|simultaneous*|coordinated|synchronously|unison",
            "before any|either");
    private static final PhraseBook UNIFORM = PhraseBook.of(
            "same|identical|matching|equal|uniform ..2 version|versions|release|build",
            "version|versions ..6 match|identical|equal|agree",
            "either entirely|fully|completely|all");
    private static final PhraseBook OBLIGED = PhraseBook.of(
            "must|need|needs|require*|necessary|mandatory|should|shall|please|essential|imperative",
            "have|has|had|got to",
            "make|be sure");
    private static final PhraseBook NOTHING_RUNS = PhraseBook.of(
            "no|none ..3 " + MEMBERS + " ..5 running|alive|connected|up|active|online|using|accessing",
            "nothing ..7 running|alive|connected",
            "exclusive access",
            "only ..1 one|single " + MEMBERS + " ..4 running|active|up ..1 while|during|until",
            "stop|shut|shutdown ..1 all but|except one",
            "replica|replicas|scale|scaled ..4 to 0|zero",
            "recreate ..1 strategy",
            "strategy ..2 recreate");
    private static final PhraseBook OFFLINE_UPGRADE = PhraseBook.of(
            "upgrad* ..5 outage|interruption|unavailability|downtime",
            "upgrad*|update ..3 is|be ..2 offline|cold|disruptive",
            "stop and? start|restart upgrad*",
            "offline only",
            "with|on a stopped|offline cluster",
            "cluster wide stop",
            "upgrad* ..3 need*|requir* ..2 stop|stopping ..1 service|services",
            "cold start of",
            "fresh|new|clean installation*|install*|deployments only");
    private static final PhraseBook THIS_RELEASE = PhraseBook.of(
            "this|new ..1 version|release|one|update|build|binaries",
            "the|this update|migration",
            "previous|old|older|earlier ..1 version*|release*|deployment|build|binaries",
            "predecessor");
    private static final PhraseBook PARTLY_UPGRADED = PhraseBook.of(
            "partially|partly|half upgraded|updated",
            "part|half of ..2 " + CLUSTER.pattern() + " on|runs|running",
            "unpatched|unupgraded " + MEMBERS,
            "until ..1 other|remaining ..3 upgraded",
            "partial upgrad*",
            "first upgraded|updated",
            "some ..8 old|older|previous ..6 others|rest",
            "old|older|previous|earlier ..8 against|during ..2 migrat*",
            "one|first ..6 upgraded|updated|on|runs ..6 remaining|others|rest",
            "one|single ..2 old|outdated " + MEMBERS);
    private static final PhraseBook HARM = PhraseBook.of(
            "fence*|fight*|split|splits|partitioned|isolat*|conflict*|garbage|obsolete|misinterpret*|misread*|lacks"
                    + "|abort*|exit|exits|die|dies|damag*|destroy*|overwrit*|disconnect*|freez*|invisible"
                    + "|unpredictabl*|unstable|dangerous|catastroph*|havoc",
            "stop|stops|cease|ceases ..1 receiving|sending|accepting|replicating|responding|processing|talking",
            "own|separate|two cluster|clusters|groups|leaders",
            "silently",
            "ignore|ignores ..2 older|old|each|other",
            "not ..1 combined|mixed",
            "not|never ..1 let|join|elect|make|find|discover|vote|agree|follow|trust|authenticate",
            "no supported|safe",
            "trouble|badly|regret");
    private static final PhraseBook WITHDRAWN = PhraseBook.of(
            "is|are|was|were|been ..1 disabled|suspended|withdrawn|sacrificed|abandoned|exempt|unavailable|removed|dropped",
            "except|exception",
            "given|gave|giving up",
            "future release|releases|version|versions",
            "will return|resume",
            "not yet");
    private static final PhraseBook REASSURED = PhraseBook.of(
            "not|no ..3 need*|necessary|requir*|have|affect*|impact*|problem*|issue*|harm",
            "not|no ..1 break*",
            "not experience|notice|see ..1 " + OUTAGE.pattern(),
            "without|minimal|minimize*|minimise*|reduc*|avoid*|less|shorter|shortens|cuts ..3 " + OUTAGE.pattern()
                    + "|stopping|shutting|taking|loss|losing|errors",
            "fall|falls|falling back",
            "be|is|are|remain|remains|stay|stays compatible",
            "still ..1 understood|supported|accepted|works|work|able",
            "with|almost|near zero|no downtime",
            "continue|continues to",
            "allow|allows ..2 break",
            "negotiat*|harmless|safely|gracefully|transparent*|automatically|optional*|robust|resilient");
    private static final PhraseBook ONE_OF_MANY = PhraseBook.of(
            "one at|by|after",
            "one|each|next|single|that " + NODE.pattern(),
            "on the|this node|server|host",
            "except|individually|turn");
    private static final String WIRE =
            "wire|network|internode|gossip|rpc|cluster|clustering|peer|replication|raft|consensus|transport";
    private static final PhraseBook BROKEN_WIRE = PhraseBook.of(
            "break*|broke|drop*|incompatible ..5 " + WIRE + " ..1 protocol|compatibility|format",
            WIRE + " ..1 protocol|compatibility ..8 broken|dropped|incompatibl*",
            "no ..1 " + WIRE + " compatibility",
            "protocol ..5 no|removed|without ..1 fallback",
            "no compatibility|interoperability between",
            "not ..6 interoperable|interoperate",
            "protocol version|versions ..4 bumped|raised|incremented|increased",
            "release|version changes|bumps|raises|increments ..3 protocol version",
            "compatibility|interoperability ..5 only ..5 same ..1 version|release",
            "breaking protocol change*",
            "only ..1 join|form|consist|contain ..8 same|one|single version|release",
            "hard fork");
    private static final PhraseBook RELOADED = PhraseBook.of(
            "dump*|export* ..12 load*|reload*|import*|reimport*|restor*",
            "only ..10 backup ..5 restor*",
            "back|backup ..4 old|previous ..5 restor* ..4 new",
            "new cluster ..3 import*",
            "empty|fresh|clean data directory|directories");
    private static final PhraseBook STATE_LOST = PhraseBook.of(
            "state|jobs|sessions|queues|data ..6 not ..1 preserved|retained|kept|carried|survive",
            "all ..2 state|jobs|sessions|queues|data ..3 are|is|will ..1 lost|discarded|wiped",
            "without preserving|keeping ..4 state|jobs|data",
            "data|state directory|directories|files ..3 not ..2 opened|read|loaded|reused ..2 this|new");
    private static final PhraseBook INTEROPERATION = PhraseBook.of("interoperability|clustering with");
    private static final PhraseBook OF_SOMETHING = PhraseBook.of("versions of");
    private static final Set<String> INSTRUCTING = Set.of("perform", "do", "use", "in", "with", "for");
    private static final Set<String> DATA = Set.of("data", "database", "databases", "backup", "cluster");
    private static final PhraseBook DENIED_CONTINUITY = PhraseBook.of(
            "availability ..2 not ..2 provided|maintained|offered|possible|guaranteed",
            "not ..4 keep|stay|remain ..3 up|available|online|serving",
            "not|no|impossible ..10 without ..2 stop*|shut*|restart*|outage|downtime ..2 everything|all|whole|entire|cluster",
            "no|zero downtime ..3 not|unavailable",
            "unable|not ..2 connect|serve|served ..2 duration|throughout",
            "upgrad* ..1 existing ..3 not supported|possible",
            "not ..4 upgrad* ..6 while ..3 running|live|online|serving",
            "not ..3 upgrad* ..1 live|running " + THING,
            "cluster|service|system ..2 not accept|serve ..1 requests|traffic|writes",
            "upgrad* ..2 not ..2 done|performed|made while ..2 " + THING + " ..1 running|live|online|serving",
            "existing clusters|installations|deployments ..1 not be upgraded to",
            "not read|open|load ..1 data|database|databases ..4 older|earlier|previous version*|release*",
            "no way ..1 upgrade from");
    private static final Set<String> NEWS_OF = Set.of("now", "longer", "previously", "was", "were");

    private static final Set<String> REPLACING = Set.of("instead", "rather", "skip", "unlike", "forget");
    private static final int NEAR = 8;

    private BanSignals() {}

    /** The weight of the ban that the signals of a sentence add up to. */
    static Optional<Certainty> in(Words words, Set<String> names, SectionKind section) {
        boolean news = section == SectionKind.CHANGELOG || words.within(0, 2, NEWS);
        if (news || !hasTopic(words)) {
            return Optional.empty();
        }
        long releases = VersionMentions.in(words.tokens(), names).stream()
                .map(mention -> mention.range().text())
                .distinct()
                .count();
        boolean occasion = words.has(UPGRADE) || releases > 0 || words.match(THIS_RELEASE);
        boolean lost = (occasion || words.has(FORMAT)) && losesData(words);
        boolean found = lost
                || mixtureHarms(words, releases)
                || (!words.has(OUTSIDER, PLATFORM) && !words.has(Set.of("longer")) && words.match(BROKEN_WIRE))
                || (!words.has(SETTING, PLATFORM) && !words.has(NEWS_OF) && needsFullStop(words, occasion));
        // Permission to mix versions does not prevent data loss, so no permission lifts this.
        return found && !words.match(REASSURED)
                ? Optional.of(lost ? Certainty.POSSIBLE : Certainty.CAVEAT)
                : Optional.empty();
    }

    /** A cheap filter that skips phrase matching for most sentences. */
    private static boolean hasTopic(Words words) {
        return words.has(NODE, ROLE, CLUSTER, VERSION, UPGRADE, FORMAT, COMPATIBILITY, STOP, ALL, OLD, NEED)
                || words.has(MIXED, OUTAGE)
                || words.has(Set.of("rolling", "only", "have", "possible"));
    }

    /** Whether the sentence says that mixing two releases causes harm. */
    private static boolean mixtureHarms(Words words, long releases) {
        boolean members = words.has(NODE, ROLE, CLUSTER);
        boolean instructed = words.within(0, 1, INSTRUCTING) && !words.is(1, DENIAL);
        boolean gradual = words.has(UPGRADE, UPDATE, RESTART)
                && !instructed
                && RollingUpgradeWording.isNamed(words.tokens())
                && !RollingUpgradeWording.isPresupposed(words.tokens());
        boolean pair = MixedVersionWording.pair(words) && (members || !words.match(OF_SOMETHING));
        boolean mixing = gradual || pair || (releases > 0 && words.match(INTEROPERATION));
        if (mixing
                && !words.has(SETTING, OUTSIDER)
                && !words.has(Set.of("if", "when", "unless"))
                && words.match(WITHDRAWN)) {
            return true;
        }
        boolean meet = words.match(PARTLY_UPGRADED)
                || pair
                || ((members || words.has(FORMAT)) && (releases > 1 || MixedVersionWording.isMeant(words)))
                || gradual;
        boolean spared = words.has(Set.of("if", "check", "prevent", "prevents", "avoid", "avoids"))
                && !words.match(PARTLY_UPGRADED);
        return meet && !spared && (words.match(HARM) || MixedVersionWording.fails(words));
    }

    /** The whole cluster is down for the upgrade, or must change its release at one time. */
    private static boolean needsFullStop(Words words, boolean occasion) {
        if (words.match(NOTHING_RUNS)) {
            return occasion || words.has(UPDATE) || words.has(Set.of("image"));
        }
        if (words.has(DENIAL)) {
            return occasion && words.match(DENIED_CONTINUITY) && !RollingUpgradeWording.isPresupposed(words.tokens());
        }
        boolean gradual = RollingUpgradeWording.isNamed(words.tokens());
        if (gradual || words.match(ONE_OF_MANY)) {
            return gradual && replacesRolling(words);
        }
        boolean obliged = words.match(OBLIGED);
        boolean whole = words.match(WHOLE);
        boolean moves = occasion || words.has(UPDATE, RESTART) || words.has(Set.of("move", "switch"));
        boolean announced =
                occasion && (words.has(UPGRADE) || words.has(Set.of("will", "means", "first", "before", "instead")));
        boolean checked = words.has(Set.of("before", "after", "once", "verify", "check", "should"));
        return words.match(OFFLINE_UPGRADE)
                || (whole && (obliged ? occasion || !words.has(NODE) : announced) && near(words, WHOLE, DOWN))
                || (whole && obliged && moves && words.match(AT_ONCE))
                || (obliged
                        && !checked
                        && !words.has(OUTSIDER)
                        && (whole || words.has(ALL, CLUSTER) || words.within(0, 3, NODE))
                        && words.match(UNIFORM));
    }

    private static boolean near(Words words, PhraseBook first, PhraseBook second) {

        List<Hit> others = second.in(words.tokens());
        return first.in(words.tokens()).stream()
                .limit(NEAR)
                .anyMatch(a -> others.stream().anyMatch(b -> b.from() - a.to() <= NEAR && a.from() - b.to() <= 3));
    }

    /** "Instead of the usual rolling upgrade". */
    private static boolean replacesRolling(Words words) {
        for (int i = 0; i < words.size(); i++) {
            if (REPLACING.contains(words.word(i))) {
                boolean of =
                        !words.word(i).equals("instead") || words.word(i + 1).equals("of");
                boolean aside = words.tokens().subList(i + 1, Math.min(words.size(), i + 4)).stream()
                        .anyMatch(Token::comma);
                return of
                        && !aside
                        && RollingUpgradeWording.isNamed(words.tokens().subList(i, Math.min(words.size(), i + NEAR)));
            }
        }
        return false;
    }

    /** Whether the sentence says that the cluster's data does not survive the upgrade. */
    private static boolean losesData(Words words) {
        boolean obliged = words.match(OBLIGED) || words.has(DENIAL) || words.has(Set.of("only"));
        return !words.has(SETTING, OUTSIDER, DOWNGRADE)
                && !words.has(Set.of("case", "wrong", "precaution"))
                && (words.match(STATE_LOST)
                        || (obliged && (words.has(DATA) || words.has(OLD)) && words.match(RELOADED)));
    }
}
