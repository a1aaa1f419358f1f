package dev.rota.coordinator.notes.review;

import static dev.rota.coordinator.notes.phrase.WordClass.ALL;
import static dev.rota.coordinator.notes.phrase.WordClass.CHANGE;
import static dev.rota.coordinator.notes.phrase.WordClass.CLUSTER;
import static dev.rota.coordinator.notes.phrase.WordClass.COMPATIBILITY;
import static dev.rota.coordinator.notes.phrase.WordClass.DENIAL;
import static dev.rota.coordinator.notes.phrase.WordClass.DOWNGRADE;
import static dev.rota.coordinator.notes.phrase.WordClass.FAILURE;
import static dev.rota.coordinator.notes.phrase.WordClass.FORMAT;
import static dev.rota.coordinator.notes.phrase.WordClass.LIMIT;
import static dev.rota.coordinator.notes.phrase.WordClass.MIXED;
import static dev.rota.coordinator.notes.phrase.WordClass.NEED;
import static dev.rota.coordinator.notes.phrase.WordClass.NEW;
import static dev.rota.coordinator.notes.phrase.WordClass.NODE;
import static dev.rota.coordinator.notes.phrase.WordClass.OLD;
import static dev.rota.coordinator.notes.phrase.WordClass.OUTAGE;
import static dev.rota.coordinator.notes.phrase.WordClass.OUTSIDER;
import static dev.rota.coordinator.notes.phrase.WordClass.PLATFORM;
import static dev.rota.coordinator.notes.phrase.WordClass.RESTART;
import static dev.rota.coordinator.notes.phrase.WordClass.ROLE;
import static dev.rota.coordinator.notes.phrase.WordClass.SETTING;
import static dev.rota.coordinator.notes.phrase.WordClass.STOP;
import static dev.rota.coordinator.notes.phrase.WordClass.TOGETHER;
import static dev.rota.coordinator.notes.phrase.WordClass.UPDATE;
import static dev.rota.coordinator.notes.phrase.WordClass.UPGRADE;
import static dev.rota.coordinator.notes.phrase.WordClass.VERSION;
import static dev.rota.coordinator.notes.phrase.WordClass.WARNING;

import dev.rota.coordinator.notes.language.ReleaseRange;
import dev.rota.coordinator.notes.language.RollingUpgradeWording;
import dev.rota.coordinator.notes.phrase.PhraseBook;
import dev.rota.coordinator.notes.phrase.Words;
import java.util.EnumSet;
import java.util.Set;

/** Something in a sentence that hints at a ban without being one. Signals with a topic come first, by priority. */
enum Signal {
    GRADUAL_UPGRADE(4, "upgrading"),
    DOWNTIME(4, "stopping"),
    MIXED_VERSIONS(3, "compatibility"),
    STOPPING(2, "stopping"),
    CHANGED_FORMAT(2, "data-format"),
    COMPATIBLE(2, "compatibility"),
    UPGRADING(2, "upgrading"),
    OTHER_VERSION(1, "compatibility"),
    MOVING(1, "upgrading"),
    ALL_NODES(2, "upgrading"),
    NODES(1, ""),
    AT_ONCE(1, ""),
    OBLIGATION(1, ""),
    NEGATION(1, ""),
    ALERT(1, ""),
    OTHER_SUBJECT(-1, "");

    private static final Set<String> AT = Set.of("once", "same");
    private static final Set<String> OBLIGING = Set.of("before", "first", "please");
    private static final Set<String> RUNNING = Set.of("running", "up", "serving");
    private static final Set<String> GONE = Set.of("unavailable", "unreachable", "maintenance", "off");

    private static final PhraseBook STORED_DATA =
            PhraseBook.of("state|data|database|index|snapshot file|files|directory|directories");

    final int weight;
    final String topic;

    Signal(int weight, String topic) {
        this.weight = weight;
        this.topic = topic;
    }

    static Set<Signal> in(Words words) {
        Set<Signal> found = EnumSet.noneOf(Signal.class);
        for (Signal signal : values()) {
            if (signal.isIn(words)) {
                found.add(signal);
            }
        }
        return found;
    }

    private boolean isIn(Words words) {
        return switch (this) {
            case GRADUAL_UPGRADE -> RollingUpgradeWording.isNamed(words.tokens());
            case DOWNTIME -> words.has(OUTAGE) || words.followed(ALL, 2, RESTART, STOP);
            case MIXED_VERSIONS ->
                words.followed(MIXED, 2, VERSION, CLUSTER)
                        || words.followed(OLD, 3, NODE, ROLE)
                        || (words.has(VERSION) && words.followed(OLD, 3, NEW))
                        || (words.has(NODE, ROLE, CLUSTER)
                                && (releases(words) > 1 || words.followed(OLD, 1, VERSION) || sameVersion(words)));
            case STOPPING ->
                words.has(STOP)
                        || words.has(GONE)
                        || (words.has(NODE) && words.has(RUNNING) && words.has(DENIAL))
                        || (words.has(RESTART) && words.has(ALL, CLUSTER));
            case CHANGED_FORMAT ->
                (words.has(FORMAT) || words.match(STORED_DATA))
                        && words.has(CHANGE, COMPATIBILITY, UPDATE, UPGRADE, VERSION, OLD, CLUSTER, MIXED);
            case COMPATIBLE -> words.has(COMPATIBILITY);
            case UPGRADING -> words.has(UPGRADE);
            case OTHER_VERSION ->
                releases(words) > 0
                        || (words.has(VERSION) && words.has(NODE, CLUSTER))
                        || words.followed(OLD, 2, VERSION)
                        || words.followed(NEW, 2, VERSION);
            case MOVING -> !words.has(UPGRADE) && words.has(UPDATE, DOWNGRADE);
            case NODES -> words.has(NODE, ROLE, CLUSTER);
            case ALL_NODES -> words.followed(ALL, 3, NODE, ROLE, CLUSTER) || words.followed(NEW, 1, CLUSTER);
            case AT_ONCE -> words.has(NODE, ROLE, CLUSTER) && (words.has(TOGETHER) || words.has(AT));
            case OBLIGATION -> words.has(NEED, LIMIT) || words.has(OBLIGING);
            case NEGATION -> words.has(DENIAL, FAILURE);
            case ALERT -> words.within(0, 3, WARNING);
            case OTHER_SUBJECT -> words.has(OUTSIDER, PLATFORM, SETTING);
        };
    }

    private static boolean sameVersion(Words words) {
        return words.has(VERSION) && words.has(AT);
    }

    private static long releases(Words words) {
        return words.tokens().stream()
                .filter(token -> token.word().indexOf('.') > 0)
                .flatMap(token -> ReleaseRange.of(token.word()).stream())
                .map(ReleaseRange::low)
                .distinct()
                .count();
    }
}
