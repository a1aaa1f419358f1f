package dev.rota.coordinator.notes.language;

import static dev.rota.coordinator.notes.phrase.WordClass.CLUSTER;
import static dev.rota.coordinator.notes.phrase.WordClass.COMPATIBILITY;
import static dev.rota.coordinator.notes.phrase.WordClass.DENIAL;
import static dev.rota.coordinator.notes.phrase.WordClass.EXCHANGE;
import static dev.rota.coordinator.notes.phrase.WordClass.FAILURE;
import static dev.rota.coordinator.notes.phrase.WordClass.MIXED;
import static dev.rota.coordinator.notes.phrase.WordClass.NEED;
import static dev.rota.coordinator.notes.phrase.WordClass.NODE;
import static dev.rota.coordinator.notes.phrase.WordClass.OUTAGE;
import static dev.rota.coordinator.notes.phrase.WordClass.OUTSIDER;
import static dev.rota.coordinator.notes.phrase.WordClass.ROLE;
import static dev.rota.coordinator.notes.phrase.WordClass.STOP;
import static dev.rota.coordinator.notes.phrase.WordClass.UPDATE;
import static dev.rota.coordinator.notes.phrase.WordClass.UPGRADE;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.notes.language.VersionMentions.Mention;
import dev.rota.coordinator.notes.phrase.PhraseBook;
import dev.rota.coordinator.notes.phrase.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The oldest release that a sentence allows an upgrade to start from: "rolling upgrades are supported from 2.3.6",
 * "nodes must run at least 2.3.6 before the upgrade", "2.4 nodes can run alongside 2.3.x".
 *
 * @param oldest the release, or one for each series
 * @param soft whether it is the floor of a rolling upgrade or a mixed cluster, and not of any upgrade
 * @param binding false if it is only recommended
 */
record VersionFloor(List<ReleaseRange> oldest, boolean soft, boolean binding) {
    private static final Set<String> ABLE =
            Set.of("can", "may", "support", "supports", "supported", "possible", "compatible", "work", "works", "safe");
    private static final Set<String> PARTNER = Set.of("with", "alongside", "join");
    private static final Set<String> BEFOREHAND = Set.of("first", "before", "prior", "then", "already", "beforehand");
    private static final Set<String> EXCEPTING = Set.of("unless", "until", "without", "except");
    private static final Set<String> DEMANDING = Set.of("only", "have", "has", "minimum", "oldest", "prerequisite");
    private static final Set<String> ADVISING = Set.of("recommend", "recommended", "advise", "advised", "should");
    private static final PhraseBook NO_DOWNTIME = PhraseBook.of("upgrad* ..4 without|no ..1 downtime|interruption");
    private static final int REACH = 12;

    VersionFloor {
        oldest = List.copyOf(oldest);
    }

    /** The floor that a sentence sets for a hop. One that lies beyond the hop, or is for another target, is none. */
    static Optional<VersionFloor> in(Words words, List<Mention> mentions, VersionHop hop) {
        boolean gradual = RollingUpgradeWording.isNamed(words.tokens()) || words.match(NO_DOWNTIME);
        boolean mixing = MixedVersionWording.together(words)
                || (words.has(NODE, ROLE, CLUSTER) && words.has(COMPATIBILITY, MIXED, EXCHANGE));
        if (!(gradual || mixing || words.has(UPGRADE, OUTAGE) || words.has(Set.of("update")))
                || BanSubject.isElsewhere(words)) {
            return Optional.empty();
        }
        List<ReleaseRange> floors = new ArrayList<>();
        List<ReleaseRange> targets = new ArrayList<>();
        boolean continued = false;
        for (Mention mention : mentions) {
            boolean listed = continued && isListed(words, mention.token());
            boolean arrived = mention.plain().contains(hop.to());
            boolean early = mention.range().low().compareTo(hop.to()) <= 0;
            continued = !mention.range().openBelow()
                    && (!arrived
                            || (gradual
                                    && !mention.to()
                                    && (mention.from() || mention.range().openAbove())))
                    && (listed || permits(words, mention, gradual || mixing) || demands(words, mention, gradual));
            if (continued && early) {
                floors.add(mention.range());
            } else if (mention.to() || (!continued && !early)) {
                targets.add(mention.range());
            }
        }
        boolean forHop = targets.isEmpty() || targets.stream().anyMatch(t -> hop.reaches(t) || t.contains(hop.to()));
        return floors.isEmpty() || !forHop
                ? Optional.empty()
                : Optional.of(new VersionFloor(
                        floors, gradual || mixing, gradual || !words.has(ADVISING) || words.has(Set.of("must"))));
    }

    /** The next of several: "from 1.9.5+, 1.10.2+ or 1.11". */
    private static boolean isListed(Words words, int at) {
        boolean led = Set.of("or", "and").contains(words.word(at - 1))
                || words.tokens().get(at).comma();
        return led && !words.is(at + 1, NODE, ROLE);
    }

    /** The release is where a permitted upgrade starts, or what the new release can run with. */
    private static boolean permits(Words words, Mention mention, boolean soft) {
        int at = mention.token();
        boolean source = mention.from() || (soft && words.within(at - 5, at, PARTNER) && at > 2);
        boolean bounded = mention.range().openAbove() && !mention.to() && !mention.topic();
        boolean able = words.has(ABLE) && !objects(words, at);
        boolean upgrading = words.has(Set.of("supported", "supports", "possible")) || words.has(Set.of("directly"));
        return able && !words.within(at - 3, at, EXCEPTING) && (soft ? source || bounded : source && upgrading);
    }

    /** The release is demanded of the cluster before the upgrade. */
    private static boolean demands(Words words, Mention mention, boolean gradual) {
        int at = mention.token();
        if (words.within(at - REACH, at, EXCEPTING) && words.has(DENIAL, FAILURE)) {
            return !mention.topic();
        }
        boolean demanded = words.within(at - REACH, at, NEED)
                || words.within(at - REACH, at, DEMANDING)
                || words.within(at - REACH, at, ADVISING)
                || words.within(at + 1, at + 5, Set.of("required", "needed", "minimum", "oldest"));
        // "First upgrade to 2.3.5", "upgrade to 2.3.5 before moving on".
        boolean first = !mention.from()
                && (words.within(at - 4, at + 4, Set.of("first"))
                        || (mention.to()
                                && words.within(at + 1, at + 4, Set.of("before"))
                                && words.within(at + 2, at + 8, Set.of("to", "upgrading"))));
        if (!(demanded || first) || objects(words, at) || mention.topic()) {
            return false;
        }
        boolean running = words.within(at - 4, at, Set.of("run", "running", "on", "at"));
        boolean beforehand = words.has(BEFOREHAND) && (words.has(UPGRADE, UPDATE) || gradual);
        if (mention.to()) {
            return beforehand
                    && words.within(at - 6, at, UPGRADE, UPDATE)
                    && !words.within(at - 6, at, Set.of("before", "prior", "then", "when", "after"));
        }
        return mention.range().openAbove()
                || words.within(at - REACH, at + 5, Set.of("minimum", "oldest"))
                || (mention.from() && words.has(Set.of("only")) && !words.has(Set.of("way")))
                || (first && words.word(at - 2).equals("first"))
                || (gradual && words.within(at - 2, at, NEED) && !words.within(at + 1, at + 3, OUTSIDER))
                || (running && (beforehand || gradual));
    }

    /** Whether the clause around a position has a denial, a failure or a stop. */
    private static boolean objects(Words words, int at) {
        int from = at;
        while (from > 0 && !words.tokens().get(from).stop()) {
            from--;
        }
        int to = at + 1;
        while (to < words.size()
                && !words.tokens().get(to).stop()
                && !Set.of("otherwise", "but", "because", "since", "as", "else", "whereas")
                        .contains(words.word(to))) {
            to++;
        }
        for (int i = from; i < to; i++) {
            boolean relief = words.within(i - 2, i + 2, OUTAGE)
                    && words.within(i - 2, i + 1, Set.of("no", "zero", "without", "avoid"));
            if ((words.is(i, DENIAL, FAILURE, STOP, OUTAGE) || words.word(i).equals("removed"))
                    && !relief
                    && !words.word(i - 1).equals("without")) {
                return true;
            }
        }
        return RollingUpgradeWording.isTroubled(words.tokens().subList(from, to));
    }

    /** Whether a release is new enough. A floor in its own series takes precedence over the others. */
    boolean isMetBy(Version installed) {
        // The series in "2.3.6 or later 2.3.x nodes" is no second floor.
        List<ReleaseRange> own = oldest.stream()
                .filter(floor -> floor.low().sameSeries(installed, 2)
                        && floor.low().parts().size() > 2)
                .toList();
        return (own.isEmpty() ? oldest : own)
                .stream().anyMatch(floor -> floor.low().compareTo(installed) <= 0);
    }
}
