package dev.rota.coordinator.notes.language;

import static dev.rota.coordinator.notes.phrase.WordClass.ALL;
import static dev.rota.coordinator.notes.phrase.WordClass.CLUSTER;
import static dev.rota.coordinator.notes.phrase.WordClass.COMPATIBILITY;
import static dev.rota.coordinator.notes.phrase.WordClass.DENIAL;
import static dev.rota.coordinator.notes.phrase.WordClass.EXCHANGE;
import static dev.rota.coordinator.notes.phrase.WordClass.FAILURE;
import static dev.rota.coordinator.notes.phrase.WordClass.FORMAT;
import static dev.rota.coordinator.notes.phrase.WordClass.LIMIT;
import static dev.rota.coordinator.notes.phrase.WordClass.MIXED;
import static dev.rota.coordinator.notes.phrase.WordClass.NEED;
import static dev.rota.coordinator.notes.phrase.WordClass.NEW;
import static dev.rota.coordinator.notes.phrase.WordClass.NODE;
import static dev.rota.coordinator.notes.phrase.WordClass.OLD;
import static dev.rota.coordinator.notes.phrase.WordClass.OUTSIDER;
import static dev.rota.coordinator.notes.phrase.WordClass.PLATFORM;
import static dev.rota.coordinator.notes.phrase.WordClass.ROLE;
import static dev.rota.coordinator.notes.phrase.WordClass.SETTING;
import static dev.rota.coordinator.notes.phrase.WordClass.STOP;
import static dev.rota.coordinator.notes.phrase.WordClass.TOGETHER;
import static dev.rota.coordinator.notes.phrase.WordClass.UPDATE;
import static dev.rota.coordinator.notes.phrase.WordClass.UPGRADE;
import static dev.rota.coordinator.notes.phrase.WordClass.VERSION;

import dev.rota.coordinator.notes.language.VersionMentions.Mention;
import dev.rota.coordinator.notes.phrase.PhraseBook;
import dev.rota.coordinator.notes.phrase.WordClass;
import dev.rota.coordinator.notes.phrase.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Detects wording about mixed releases, and whether it calls them incompatible. */
final class MixedVersionWording {
    private static final Set<String> PAIRS = Set.of("both", "two");
    private static final Set<String> STAND_INS = Set.of("one", "ones", "code", "software", "binary", "binaries");

    /** "The old leader" is the one before an election. */
    private static final Set<String> OFFICES = Set.of("leader", "primary", "master", "standby", "coordinator");

    private static final Set<String> RUNNING = Set.of(
            "run",
            "running",
            "runs",
            "active",
            "operate",
            "operating",
            "work",
            "works",
            "function",
            "start",
            "started");

    /** When negated, these words forbid mixed versions. */
    private static final Set<String> TOLERATING = Set.of(
            "support",
            "supported",
            "allowed",
            "possible",
            "safe",
            "cluster",
            "contain",
            "have",
            "added",
            "deployed",
            "use",
            "used",
            "access",
            "load",
            "open",
            "serve",
            "clustered",
            "part",
            "guaranteed",
            "tested");

    private static final Set<String> BARRING = Set.of("unsupported", "forbidden", "prohibited", "disallowed");
    private static final Set<String> RESTRICTING = Set.of("must", "only");
    private static final Set<String> REPLACED = Set.of("changed", "replaced", "rewritten");
    private static final PhraseBook BETWEEN_NODES = PhraseBook.of(
            "cluster|clustering|internal|internode|node|peer|gossip|replication ..2 protocol|wire|communication",
            "protocol|wire|communication ..4 nodes|peers|members");
    private static final PhraseBook NEW_SCHEMA = PhraseBook.of("with|against ..1 new|migrated schema|database");
    private static final PhraseBook STOPS_WORKING = PhraseBook.of("stop|stops working|functioning|serving");
    private static final PhraseBook BREAK_WITH_THE_PAST = PhraseBook.of(
            "not|longer ..2 compatible with|to ..2 " + OLD.pattern(),
            "is ..1 incompatible with|to ..2 " + OLD.pattern());
    private static final String ALL_UPGRADED =
            "all|every|both ..2 " + NODE.pattern() + "|" + ROLE.pattern() + " ..4 upgraded|updated";
    private static final PhraseBook ALL_OR_NO_CONTACT = PhraseBook.of(
            ALL_UPGRADED + " ..10 to|can communicate|talk|interoperate|form",
            ALL_UPGRADED + " ..3 before the cluster is|becomes operational|usable|available");
    private static final PhraseBook NO_BREAK = PhraseBook.of("no|not ..2 breaking|incompatible change|changes");
    private static final int REACH = 5;
    private static final int UNIFORM = 8;

    private MixedVersionWording() {}

    /** How likely it is that words forbid running two releases together; empty if they are not about that. */
    static Optional<Certainty> denial(Words words, Set<String> names) {
        if (words.match(NO_BREAK)
                && IntStream.range(0, words.size())
                                .filter(i -> words.is(i, DENIAL))
                                .count()
                        == 1
                && !words.has(LIMIT)) {
            return Optional.empty();
        }
        List<Mention> mentions = VersionMentions.in(words.tokens(), names);
        if (IntStream.range(0, words.size()).anyMatch(i -> isThisRelease(words, i) && uniform(words, i))
                || mentions.stream().anyMatch(mention -> uniform(words, mention.token()))) {
            return Optional.of(Certainty.POSSIBLE);
        }
        long sides = mentions.stream()
                .filter(mention -> !mention.to() || words.within(mention.token() - 4, mention.token(), EXCHANGE))
                .map(mention -> mention.range().text())
                .distinct()
                .count();
        boolean group = words.has(NODE, ROLE, CLUSTER) || sameNoun(words, mentions);
        boolean pair = pair(words);
        boolean aged = aged(words)
                || mentions.stream().anyMatch(mention -> mention.range().openBelow());
        boolean meeting = together(words) || words.has(RUNNING);
        boolean shared = aged && words.match(NEW_SCHEMA);
        boolean mixed = (group && ((aged && ageIsOfNodes(words)) || sides > 1))
                || shared
                || pair
                || ((sides > 1 || (aged && sides > 0)) && meeting && (sides > 1 || ageIsOfNodes(words)));
        boolean bothSides = pair || sides > 1 || (words.has(OLD) && words.has(NEW));
        boolean exchanged = (sides > 1 || aged || (sides > 0 && group)) && deniedBefore(words, EXCHANGE);
        // That one release does not serve an API is only a caveat.
        boolean api = !bothSides && !words.has(OLD) && words.has(Set.of("api"));
        if ((mixed && !api && (denies(words) || (bothSides && fails(words))))
                || words.match(ALL_OR_NO_CONTACT)
                || (exchanged && (sides > 1 || group || words.has(FORMAT)))
                || incompatible(words, sides > 0 || aged, mentions)
                || (isThisRelease(words, 0) && breaksWithThePast(words))) {
            return Optional.of(Certainty.POSSIBLE);
        }
        if (words.match(BETWEEN_NODES) && !words.has(DENIAL)) {
            if (words.has(Set.of("breaks", "breaking", "incompatible"))) {
                return Optional.of(Certainty.POSSIBLE);
            }
            boolean replaced = words.has(REPLACED) || (sides > 0 && words.has(Set.of("removed")));
            if (replaced && !words.has(COMPATIBILITY, SETTING)) {
                return Optional.of(Certainty.CAVEAT);
            }
        }
        boolean restricted = words.has(DENIAL) || words.has(RESTRICTING);
        boolean limited = restricted && (meeting || words.has(EXCHANGE) || (pair && words.has(DENIAL)));
        // Guides to a rolling upgrade often tell what can go wrong, so a failure of one side is only a caveat.
        if (!limited && !fails(words) && !denies(words)) {
            return Optional.empty();
        }
        if (mixed) {
            return Optional.of(Certainty.CAVEAT);
        }
        return aged && (group || sides > 0) ? Optional.of(Certainty.DISMISSED) : Optional.empty();
    }

    /**
     * Whether "old" or "new" describes nodes of a mixed cluster. "In earlier releases" and "a 2.3 cluster" imply no mixed versions, unless
     * the sentence is also about an upgrade or the other release.
     */
    private static boolean ageIsOfNodes(Words words) {
        return words.has(UPGRADE, UPDATE, TOGETHER, MIXED, COMPATIBILITY)
                || (words.has(OLD) && words.has(NEW))
                || words.followed(OLD, 4, NODE, ROLE, CLUSTER, FORMAT)
                || words.followed(NEW, 4, NODE, ROLE, CLUSTER, FORMAT)
                || Stream.of(NODE, ROLE, CLUSTER).anyMatch(noun -> words.followed(noun, REACH, OLD, NEW, VERSION))
                || IntStream.range(0, words.size())
                        .anyMatch(i -> isThisRelease(words, i)
                                || words.word(i).equals("still")
                                || (words.word(i).equals("one") && words.is(i + 1, VERSION))
                                || (words.word(i).indexOf('.') > 0 && words.is(i + 1, NODE, ROLE)));
    }

    /** Whatever a product calls its nodes: "a 2.3 relay ... a 2.4 relay", "relays on 2.3 ... relays on 2.4". */
    private static boolean sameNoun(Words words, List<Mention> mentions) {
        Set<String> nouns = new TreeSet<>();
        for (Mention mention : mentions) {
            int at = mention.token();
            String noun = words.word(Set.of("on", "running").contains(words.word(at - 1)) ? at - 2 : at + 1);
            if (noun.length() > 4 && !nouns.add(noun.endsWith("s") ? noun : noun + "s")) {
                return true;
            }
        }
        return false;
    }

    /** Whether the sentence denies that nodes run or communicate. */
    private static boolean denies(Words words) {
        if (words.has(BARRING) || (words.has(DENIAL) && together(words))) {
            return true;
        }
        for (int i = 0; i < words.size(); i++) {
            int end = i + REACH;
            if (words.is(i, DENIAL)
                    && (words.within(i, end, EXCHANGE, COMPATIBILITY)
                            || words.within(i, end, RUNNING)
                            || words.within(i, end, TOLERATING))) {
                return true;
            }
        }
        return false;
    }

    /** A failure that is not denied. */
    static boolean fails(Words words) {
        for (int i = 0; i < words.size(); i++) {
            if (words.is(i, FAILURE)
                    && !words.within(i - 3, i, Set.of("no", "not", "without", "never", "longer"))
                    && !RollingUpgradeWording.namesAPrecaution(words.tokens(), i)
                    && !words.is(i + 1, VERSION)) {
                return true;
            }
        }
        return words.has(STOP) && words.match(STOPS_WORKING);
    }

    private static boolean deniedBefore(Words words, WordClass verb) {
        return words.followed(DENIAL, REACH - 1, verb) || words.followed(FAILURE, 2, verb);
    }

    /** A format, a cluster or the release itself is called incompatible with another release. */
    private static boolean incompatible(Words words, boolean otherRelease, List<Mention> mentions) {
        for (int i = 0; i < words.size(); i++) {
            String word = words.word(i);
            boolean denied = words.within(i - 4, i, DENIAL)
                    || words.within(i - 3, i + 5, Set.of("broken", "breaks", "break"))
                    || words.within(i - UNIFORM, i, Set.of("unable"))
                    || (word.equals("compatibility") && words.within(i, i + UNIFORM, DENIAL));
            boolean dropped = words.within(i, i + UNIFORM, Set.of("dropped", "removed")) && words.has(CLUSTER);
            if (word.startsWith("incompatib") ? !denied : word.startsWith("compatib") && (denied || dropped)) {
                int at = i;
                if (words.word(i + 1).startsWith("change")
                        && words.within(0, i, Set.of("review", "check", "read", "see"))) {
                    continue;
                }
                boolean release = words.within(i - 3, i, VERSION)
                        || mentions.stream().anyMatch(m -> m.token() < at && m.token() >= at - 4);
                boolean between = words.has(CLUSTER)
                        || words.has(Set.of("gossip", "replication", "raft"))
                        || words.has(Set.of("between", "internode", "inter", "handshake", "wire"));
                return otherRelease
                        ? words.has(FORMAT, NODE, ROLE, CLUSTER)
                                || (release && words.word(i + 1).equals("with"))
                                || (mentions.size() > 1
                                        && mentions.get(0).token() == i + 2
                                        && words.word(i + 1).equals("between"))
                        : between
                                && (words.has(FORMAT, NODE, ROLE)
                                        || words.within(i - 1, i, Set.of("backward", "backwards")));
            }
        }
        return false;
    }

    /** "... is not compatible with earlier X", where X is no other software: its subject decides whether it is a ban. */
    static boolean breaksWithThePast(Words words) {
        return BREAK_WITH_THE_PAST.in(words.tokens()).stream()
                .anyMatch(hit -> !words.within(hit.to(), hit.to() + 4, PLATFORM, OUTSIDER, SETTING));
    }

    static boolean isThisRelease(Words words, int at) {
        return words.word(at).equals("this") && words.is(at + 1, VERSION);
    }

    /** "All nodes need to run 4.2." */
    private static boolean uniform(Words words, int to) {
        int from = to - UNIFORM - 2;
        return words.within(from, to, ALL)
                && words.within(from, to, NODE, ROLE, CLUSTER)
                && words.within(from, to, Set.of("must", "need", "needs", "have", "has"))
                && words.within(from, to, Set.of("run", "running", "on", "use"))
                && !words.within(from, to, Set.of("been", "not"));
    }

    /** Whether words deny something of nodes that the sentence before names. */
    static boolean isDeniedOf(Words words, Words before) {
        return before.has(NODE, ROLE, CLUSTER, FORMAT) && aged(words) && deniedBefore(words, EXCHANGE);
    }

    /** Whether a clause presupposes mixed releases, as every rolling upgrade does. */
    static boolean isMeant(Words words) {
        return pair(words) || (aged(words) && words.has(NODE, ROLE) && ageIsOfNodes(words));
    }

    static boolean together(Words words) {
        for (int i = 0; i < words.size(); i++) {
            String two = words.word(i) + " " + words.word(i + 1);
            if (Set.of("at once", "same time", "same cluster", "side by", "one cluster", "a cluster")
                            .contains(two)
                    && (!two.equals("a cluster") || words.within(i - 2, i, EXCHANGE))) {
                return true;
            }
        }
        return words.has(TOGETHER) || words.has(Set.of("mix", "mixing"));
    }

    /** "Both versions", "a mixed cluster", "versions differ". */
    static boolean pair(Words words) {
        for (int i = 0; i < words.size(); i++) {
            boolean several = words.is(i, MIXED) || PAIRS.contains(words.word(i));
            boolean mixed = words.word(i).startsWith("mix") || words.word(i).equals("heterogeneous");
            boolean versions = words.is(i + 1, VERSION) || (words.is(i, MIXED) && words.is(i + 2, VERSION));
            boolean oldAndNew = words.is(i, OLD) && words.word(i + 1).equals("and") && words.within(i + 2, i + 4, NEW);
            if ((several && versions && ours(words, i))
                    || (oldAndNew && words.within(i + 3, i + 5, VERSION) && ours(words, i + 2))
                    || (mixed
                            && (words.within(i + 1, i + 4, CLUSTER)
                                    || words.word(i + 1).equals("deployment")))
                    || (words.is(i, VERSION) && words.is(i + 1, MIXED))) {
                return true;
            }
        }
        return false;
    }

    /** "Old nodes", "the previous version", "only one version", "4.1 nodes", "still running". */
    private static boolean aged(Words words) {
        boolean past = words.has(Set.of("was", "were")) && !words.has(UPGRADE, DENIAL, NEED, COMPATIBILITY);
        for (int i = 0; i < words.size(); i++) {
            String word = words.word(i);
            String next = words.word(i + 1);
            boolean one = word.equals("one") && next.startsWith("version");
            boolean still = word.equals("still") && (next.equals("running") || next.equals("on"));
            boolean numbered = words.is(i + 1, NODE, ROLE, CLUSTER)
                    && word.indexOf('.') > 0
                    && ReleaseRange.of(word).isPresent();
            // "A new node" is as often one that was just added.
            boolean history = Set.of("in", "unlike").contains(words.word(i - 1)) && (i == 1 || past);
            boolean age = (words.is(i, OLD) && !history)
                    || (words.is(i, NEW) && (!word.equals("new") || words.is(i + 1, VERSION)));
            int reach = word.endsWith("ed") ? 2 : 4;
            boolean noun = words.within(i + 1, i + reach, NODE, ROLE, CLUSTER, VERSION)
                    || words.within(i + 1, i + 3, STAND_INS)
                    || (words.is(i + 1, FORMAT) && words.within(i - REACH, i, NODE, ROLE))
                    || (words.word(i - 1).equals("running") && words.is(i - 2, NODE, ROLE));
            boolean behind = word.equals("upgraded")
                    && (words.within(i - 4, i, Set.of("one", "first"))
                            ? words.has(Set.of("others", "remaining", "rest"))
                            : words.within(i - 3, i, DENIAL) && words.within(i - 5, i, Set.of("that", "which", "yet")));
            boolean former = OFFICES.contains(next) && !words.has(UPGRADE, VERSION);
            if (one || still || behind || numbered || (age && noun && !former && ours(words, i))) {
                return true;
            }
        }
        return false;
    }

    /** Not "older Java versions" or "different versions of a plug-in". */
    private static boolean ours(Words words, int at) {
        int end = words.word(at + 2).equals("of") ? at + 5 : at + 3;
        return words.is(at + 1, NODE, ROLE) || !words.within(at + 1, end, PLATFORM, OUTSIDER, SETTING);
    }
}
