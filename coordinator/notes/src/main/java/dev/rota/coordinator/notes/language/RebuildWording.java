package dev.rota.coordinator.notes.language;

import static dev.rota.coordinator.notes.phrase.WordClass.DENIAL;
import static dev.rota.coordinator.notes.phrase.WordClass.NEED;
import static dev.rota.coordinator.notes.phrase.WordClass.SETTING;

import dev.rota.coordinator.notes.phrase.PhraseBook;
import dev.rota.coordinator.notes.phrase.Words;
import java.util.Set;

/** Detects an upgrade that replaces the cluster instead of its nodes. */
final class RebuildWording {
    private static final String FRESH =
            "new|fresh|freshly|empty|clean|separate|second ..3 cluster|installation|deployment";
    private static final PhraseBook NEW_CLUSTER = PhraseBook.of(FRESH);
    private static final PhraseBook COPYING = PhraseBook.of(
            "export*|dump*|backup|back|snapshot ..25 import*|reimport*|load*|reload*|restor*",
            "migrat*|move|moved|copy|copied|replicate ..4 data ..3 to|into ..1 " + FRESH,
            "reindex* ..3 into ..1 " + FRESH);
    private static final PhraseBook REBUILDING = PhraseBook.of(
            "cluster|clusters ..14 be ..1 recreated|rebuilt|redeployed|reinstalled|bootstrapped|reinitialized|wiped",
            "cluster|clusters ..14 be re created|built|deployed|installed|bootstrapped|initialized",
            "recreat*|rebuild*|redeploy*|reinstall*|wipe ..3 cluster|clusters",
            "upgrad* ..8 require|requires|need|needs ..4 " + FRESH,
            "need|must|have ..6 " + FRESH + " ..3 move|migrate|copy|switch|reindex",
            "require|requires|need|needs|must|only ..8 blue green",
            "must|need|have ..2 deploy|do ..6 new|fresh cluster",
            "require|requires|need|needs|must ..4 dump|export ..2 restore|reload|import|reimport");
    private static final PhraseBook NO_PATH = PhraseBook.of(
            "no|not ..3 in place upgrad*|updat*",
            "in place upgrad*|updat* ..8 not|unsupported|impossible",
            "not ..5 upgrad*|updat* ..4 in place",
            "no ..2 upgrade|migration path");

    private RebuildWording() {}

    static boolean in(Words words) {
        if (words.has(DENIAL) && !words.has(SETTING) && words.match(NO_PATH)) {
            return true;
        }
        boolean needed = words.has(NEED) || words.has(Set.of("have", "has", "only"));
        boolean offered = words.has(Set.of("can", "may", "could", "test", "testing")) && !needed;
        return !offered
                && !words.followed(DENIAL, 3, NEED)
                && ((needed && words.match(REBUILDING))
                        || (words.match(NEW_CLUSTER)
                                && words.match(COPYING)
                                && !words.has(Set.of("restores", "loads", "imports"))));
    }
}
