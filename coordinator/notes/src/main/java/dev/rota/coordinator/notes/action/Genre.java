package dev.rota.coordinator.notes.action;

import dev.rota.coordinator.notes.phrase.Token;
import dev.rota.coordinator.notes.phrase.Tokenizer;
import dev.rota.coordinator.notes.scope.Heading;
import java.util.List;
import java.util.Set;

/** The purpose of a section. "Add option X" is a command in instructions, but a commit subject in a changelog. */
enum Genre {
    INSTRUCTIONS,
    CHANGELOG,
    /** Questions, troubleshooting, examples, optional steps and rollback. */
    ASIDE,
    /** The headings are inconclusive: lists are read as a changelog, and paragraphs as instructions. */
    UNKNOWN;

    private static final Set<String> ASIDES = Lexicon.set("faq|faqs|troubleshooting|optional|example|examples"
            + "|downgrade|downgrading|rollback|testing|tests|documentation|docs|development|contributors");
    private static final Set<String> URGENT = Lexicon.set("breaking|incompatible|incompatibilities|compatibility"
            + "|important|needed|required|requirements|prerequisites|removed|removals");
    private static final Set<String> UPGRADE = Lexicon.set("upgrade|upgrades|upgrading|migration|migrations|migrating");
    private static final Set<String> NEWS =
            Lexicon.set("fixes|fixed|bugfixes|features|improvements|enhancements|highlights|added|changelog");
    private static final Set<String> LOG = Lexicon.set("changes|changed|news|history");
    /** A heading of only these words says nothing about the subject of its section. */
    private static final Set<String> GENERIC = Lexicon.set(
            "change|release|releases|note|notes|system|configuration"
                    + "|options|steps|instructions|procedure|guide|other|and|to|for|the|of|before|after|you|pre|post|new|what"
                    + "|action|actions|deprecations|deprecated|warning|manual|miscellaneous|version|backward|backwards|security");

    /** The innermost conclusive heading decides. The file name counts as the outermost heading. */
    static Genre of(String path, List<String> headings) {
        Genre genre = within(UNKNOWN, words(path.replace('_', ' ').replace('.', ' ')));
        for (int i = 0; i < headings.size(); i++) {
            List<String> words = words(headings.get(i));
            boolean release = !words.isEmpty() && Heading.of(headings.get(i)).isPresent();
            if (genre == ASIDE || (i > 0 && !release && any(words, ASIDES) && !any(words, URGENT))) {
                return ASIDE;
            }
            // A release heading may also advertise the release's contents.
            boolean advertises = release && words.size() > 6 && !UPGRADE.contains(words.get(0));
            genre = advertises ? genre : release && words.get(0).equals("from") ? INSTRUCTIONS : within(genre, words);
        }
        return genre;
    }

    private static Genre within(Genre outer, List<String> words) {
        if (any(words, URGENT)) {
            return INSTRUCTIONS;
        }
        if (any(words, NEWS)) {
            return CHANGELOG;
        }
        if (any(words, UPGRADE)) {
            return INSTRUCTIONS;
        }
        return outer == UNKNOWN && any(words, LOG) ? CHANGELOG : outer;
    }

    /** The headings down to the first that names a subject; empty if none below the title and the release does. */
    static List<String> subject(List<String> headings) {
        int first = 1;
        for (int i = 0; i < headings.size(); i++) {
            first = Heading.of(headings.get(i)).isPresent() ? i + 1 : first;
        }
        for (int i = first; i < headings.size(); i++) {
            if (!words(headings.get(i)).stream().allMatch(Genre::isGeneric)) {
                return headings.subList(0, i + 1);
            }
        }
        return List.of();
    }

    private static boolean isGeneric(String word) {
        return GENERIC.contains(word)
                || URGENT.contains(word)
                || UPGRADE.contains(word)
                || NEWS.contains(word)
                || LOG.contains(word);
    }

    private static List<String> words(String text) {
        return Tokenizer.of(text).stream().map(Token::word).toList();
    }

    private static boolean any(List<String> words, Set<String> wanted) {
        return words.stream().anyMatch(wanted::contains);
    }
}
