package dev.rota.coordinator.notes.language;

import dev.rota.coordinator.notes.phrase.PhraseBook;
import dev.rota.coordinator.notes.phrase.StatementKind;
import dev.rota.coordinator.notes.phrase.Tokenizer;
import dev.rota.coordinator.notes.phrase.Words;
import dev.rota.coordinator.notes.text.Sentence;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A classified statement in a sentence, with its conditions and versions.
 *
 * @param rule the name of the rule that found it
 * @param start where the words that say it start in the text of the block
 * @param end position after them
 * @param conditions all must hold for it to apply
 * @param releases the releases of the product the sentence names
 */
public record Statement(
        StatementKind says,
        String rule,
        Sentence sentence,
        int start,
        int end,
        List<Condition> conditions,
        Certainty certainty,
        List<NamedRelease> releases) {
    /** The rule of a ban matched by a recipe's own phrase. The recipe's author is trusted, so the ban is taken as written. */
    public static final String RECIPE_BAN = "recipe-ban";

    private static final int MAX_PAIRS = 8;
    private static final PhraseBook THIS_RELEASE = PhraseBook.of("by|in|for|with|to this version|release");
    private static final PhraseBook EXAMPLE =
            PhraseBook.of("major|minor version*|release*|upgrad* ..8 e|e.g|eg|example|such");

    public Statement {
        conditions = List.copyOf(conditions);
        releases = List.copyOf(releases);
    }

    /**
     * A release a sentence names.
     *
     * @param from after the word "from"
     * @param to after the word "to"
     * @param topic the sentence starts with it, as in "In 5.17, ..."
     */
    public record NamedRelease(ReleaseRange range, boolean from, boolean to, boolean topic) {}

    /** A ban that rests on a whole sentence, and that is known to be about the hop. */
    public static Statement ban(String rule, Sentence sentence, Certainty certainty) {
        return new Statement(
                StatementKind.FORBIDS,
                rule,
                sentence,
                sentence.start(),
                sentence.end(),
                List.of(),
                certainty,
                List.of());
    }

    /** Whether it speaks against a soft upgrade. */
    public boolean forbids() {
        return says == StatementKind.FORBIDS || says == StatementKind.DEMANDS_STOP;
    }

    /** Whether it speaks for a soft upgrade. */
    public boolean permits() {
        return says == StatementKind.ALLOWS || says == StatementKind.COMPATIBLE;
    }

    /** Whether it is less than sure. */
    public boolean tentative() {
        return certainty != Certainty.SURE;
    }

    /** Whether the releases that the sentence names concern a hop; true if it names none. */
    public boolean isAbout(VersionHop hop) {
        if (releases.isEmpty() || (forbids() && exemplifies(hop))) {
            return true;
        }
        if (releases.get(0).topic()) {
            return names(hop, releases.get(0));
        }
        List<NamedRelease> sources =
                releases.stream().filter(NamedRelease::from).limit(MAX_PAIRS).toList();
        List<NamedRelease> targets = releases.stream()
                .filter(r -> r.to() && sources.stream().noneMatch(s -> s.range().equals(r.range())))
                .toList();
        if (!sources.isEmpty() && !targets.isEmpty()) {
            return sources.stream().anyMatch(a -> targets.stream().anyMatch(b -> between(hop, a.range(), b.range())));
        }
        if (releases.stream().anyMatch(r -> r.range().openBelow())) {
            return releases.stream().anyMatch(r -> (r.from() || r.range().openBelow()) && hop.leaves(r.range()));
        }
        return !staysInside(hop) && releases.stream().anyMatch(r -> names(hop, r));
    }

    /** "Different minor versions (e.g. 1.2 and 1.3)": the releases only illustrate a kind of step, and the hop is one. */
    private boolean exemplifies(VersionHop hop) {
        if (releases.size() != 2 || !Words.of(Tokenizer.of(sentence)).match(EXAMPLE)) {
            return false;
        }
        List<Integer> first = releases.get(0).range().low().parts();
        List<Integer> second = releases.get(1).range().low().parts();
        for (int i = 0; i < Math.min(first.size(), second.size()); i++) {
            int distance = Math.abs(first.get(i) - second.get(i));
            if (distance > 0) {
                return distance == 1 && !hop.from().sameSeries(hop.to(), i + 1);
            }
        }
        return false;
    }

    /** The sentence sets one series against another, and the hop stays inside one of them. */
    private boolean staysInside(VersionHop hop) {
        return releases.stream()
                        .anyMatch(r -> r.range().contains(hop.from())
                                && r.range().contains(hop.to())
                                && !r.range().openAbove())
                && releases.stream().anyMatch(r -> !names(hop, r))
                && releases.stream().noneMatch(r -> hop.reaches(r.range()))
                && Stream.of("this release", "this version")
                        .noneMatch(sentence.text().toLowerCase(Locale.ROOT)::contains);
    }

    /** Whether it names the release that a hop starts from, and the one that it ends at. */
    public boolean spans(VersionHop hop) {
        return releases.stream().anyMatch(r -> r.from() && r.range().contains(hop.from()))
                && releases.stream().anyMatch(r -> r.to() && r.range().contains(hop.to()));
    }

    /** Whether it is only about getting to a series that is installed already. */
    public boolean arrived(VersionHop hop) {
        return !releases.isEmpty()
                && releases.stream()
                        .allMatch(r -> r.to() && r.range().single() && r.range().contains(hop.from()));
    }

    /** Whether it names the hop's target as such, so that it counts under the heading of any release. */
    public boolean announces(VersionHop hop) {
        return isAbout(hop)
                && releases.stream().anyMatch(r -> (r.to() || r.topic()) && hop.reaches(r.range()))
                && releases.stream().allMatch(r -> r.range().low().compareTo(hop.end()) <= 0);
    }

    /** Whether it names only single releases that precede the hop, and only in passing: none is its topic or an upgrade's source. */
    public boolean looksBack(VersionHop hop) {
        Words words = Words.of(Tokenizer.of(sentence));
        boolean history = words.has(Set.of("was", "were", "had"))
                && !words.has(Set.of("this", "now", "is", "are", "can", "will", "must", "so"));
        return !history
                && releases.stream()
                        .noneMatch(r -> r.topic()
                                || r.from()
                                || !r.range().single()
                                || r.range().high().compareTo(hop.from()) > 0);
    }

    /** Whether it is a ban for "this version" whose numbers name no source or target, and so belong to something else. */
    public boolean forbidsThisRelease() {
        return forbids()
                && Words.of(Tokenizer.of(sentence)).match(THIS_RELEASE)
                && releases.stream()
                        .noneMatch(r ->
                                r.from() || r.to() || r.topic() || !r.range().single());
    }

    /** A copy whose certainty is at most {@code limit}. */
    public Statement atMost(Certainty limit) {
        return new Statement(says, rule, sentence, start, end, conditions, certainty.atMost(limit), releases);
    }

    Statement under(List<Condition> others) {
        return new Statement(says, rule, sentence, start, end, others, certainty, releases);
    }

    private static boolean names(VersionHop hop, NamedRelease release) {
        ReleaseRange range = release.range();
        return hop.reaches(range) || hop.leaves(range) || range.contains(hop.to());
    }

    private static boolean between(VersionHop hop, ReleaseRange from, ReleaseRange to) {
        boolean open = from.contains(hop.from()) && (to.contains(hop.to()) || to.contains(hop.end()));
        boolean crosses = hop.from().compareTo(from.high()) <= 0
                && hop.from().compareTo(to.low()) < 0
                && hop.end().compareTo(to.low()) >= 0
                && hop.to().compareTo(from.high()) > 0;
        return open || crosses;
    }
}
