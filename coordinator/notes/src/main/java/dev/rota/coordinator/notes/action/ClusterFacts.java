package dev.rota.coordinator.notes.action;

import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.Condition;
import dev.rota.coordinator.notes.phrase.Token;
import dev.rota.coordinator.notes.phrase.Tokenizer;
import dev.rota.coordinator.notes.text.Block;
import dev.rota.coordinator.notes.text.BlockKind;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells when an action or a passage certainly does not concern a cluster. It is stricter than {@link Assumptions}: a cluster that stores
 * its data in PostgreSQL may still use LDAP or Redis.
 */
public final class ClusterFacts {
    private static final String SQL = "sql";
    private static final Map<String, String> DATABASES = Map.of(
            "mysql", "mysql",
            "mariadb", "mysql",
            "postgresql", "postgresql",
            "postgres", "postgresql",
            "pgsql", "postgresql",
            "sqlite", "sqlite",
            "mssql", "mssql",
            "mnesia", "mnesia",
            "sql", SQL);
    private static final Map<String, String> EDITIONS =
            Map.of("community", "free", "ce", "free", "pro", "paid", "professional", "paid", "enterprise", "paid");
    private static final Set<String> NEGATIONS = Lexicon.set("not|no|without|never|disabled|non|neither");
    private static final Set<String> EXCEPTIONS = Lexicon.set("other|except|but|besides|instead|than|outside|out");
    private static final Set<String> FILLERS =
            Lexicon.set("if|when|unless|you|your|are|re|is|do|not|use|using|used|uses"
                    + "|have|run|running|a|an|the|enabled|configured|behind|reverse|authentication|for|only|with|on");
    private static final Set<String> NO = Lexicon.set("no|false|off|disabled");
    private static final Set<String> YES = Lexicon.set("yes|true|on|enabled");

    /** Words that leave a heading about nothing but the databases or containers that it names. */
    private static final Set<String> NEUTRAL =
            Lexicon.set("the|in|for|and|or|users|change|changes|update|updates|upgrade|upgrading|`");

    private static final Set<String> DATABASE_WORDS = Lexicon.set("database|databases|schema|schemas|tables|ms");
    private static final Set<String> SCHEMAS = Lexicon.set("default|new|old");
    private static final Set<String> CONTAINER_WORDS = Lexicon.set("docker|compose|container|containers|image|images");

    private final Map<String, String> facts;

    public ClusterFacts(Assumptions assumptions) {
        this.facts = assumptions.values();
    }

    /** Whether a block is under a heading, or is a label, for a database or a container image that the cluster does not use. */
    public boolean excludes(Block block) {
        List<String> own = words(block.text());
        boolean label = block.kind() == BlockKind.HEADING || block.text().endsWith(":");
        boolean namesOwnStorage = own.stream()
                .anyMatch(w -> DATABASES.containsKey(w)
                        && facts.getOrDefault("storage", "").contains(w));
        return (label && isForOthers(own))
                || block.headings().stream()
                        .map(ClusterFacts::words)
                        .anyMatch(heading -> isForContainers(heading) || (isForOthers(heading) && !namesOwnStorage));
    }

    private static List<String> words(String text) {
        return Tokenizer.of(text).stream().map(Token::word).toList();
    }

    /** A cluster with an SQL database may still keep tables in Mnesia. */
    private boolean isForOthers(List<String> title) {
        return isForContainers(title)
                || (!title.contains("mnesia")
                        && otherDatabase(title)
                        && title.stream()
                                .allMatch(w -> DATABASES.containsKey(w)
                                        || NEUTRAL.contains(w)
                                        || DATABASE_WORDS.contains(w)
                                        || (SCHEMAS.contains(w) && title.contains("schema"))));
    }

    /** "Docker", or "New paths in the container image". */
    private boolean isForContainers(List<String> title) {
        List<String> place = title.subList(Math.max(title.indexOf("in"), title.indexOf("of")) + 1, title.size());
        return NO.contains(facts.getOrDefault("container", ""))
                && (place.contains("docker") || String.join(" ", place).contains("container image"))
                && place.stream().allMatch(w -> CONTAINER_WORDS.contains(w) || NEUTRAL.contains(w))
                && title.stream()
                        .noneMatch(w ->
                                w.equals("and") || w.equals("only") || NEGATIONS.contains(w) || EXCEPTIONS.contains(w));
    }

    /** Whether a condition is certainly false. */
    boolean refute(Condition condition) {
        List<String> words = condition.words();
        if (words.stream().anyMatch(NEGATIONS::contains)) {
            return !condition.unless() && words.contains("not") && switched(words, YES);
        }
        if (condition.unless()) {
            return switched(words, YES);
        }
        return otherDatabase(words) || otherEdition(words) || switched(words, NO);
    }

    /** Whether a sentence ends the support of a database, and of nothing else, that the cluster does not use. */
    boolean spare(Wording removal) {
        List<String> words = removal.tokens().stream().map(Token::word).toList();
        return removal.has(Signal.UNSUPPORTED)
                && !words.contains("and")
                && !words.contains("only")
                && removal.tokens().stream().noneMatch(t -> t.comma() || t.stop() || t.is("`"))
                && Math.abs(removal.at(Signal.PLATFORM) - removal.at(Signal.UNSUPPORTED)) <= 4
                && otherDatabase(words);
    }

    /** Whether a heading is just the name of a database that the cluster does not use. */
    boolean spare(List<String> heading) {
        return heading.stream().allMatch(w -> DATABASES.containsKey(w) || w.equals("for") || w.equals("only"))
                && otherDatabase(heading);
    }

    /** Whether the words name a fact that has this value, and nothing else: an "image proxy" is not the {@code proxy}. */
    private boolean switched(List<String> words, Set<String> values) {
        String key = words.stream().filter(w -> !FILLERS.contains(w)).collect(Collectors.joining("_"));
        return values.contains(facts.getOrDefault(key, ""));
    }

    private boolean otherDatabase(List<String> words) {
        for (int i = 1; i + 1 < words.size(); i++) {
            boolean both = DATABASES.containsKey(words.get(i - 1)) && DATABASES.containsKey(words.get(i + 1));
            if (words.get(i).equals("or") && !both) {
                return false;
            }
        }
        Set<String> named = meanings(words, DATABASES);
        List<String> used = Arrays.stream(facts.getOrDefault("storage", facts.getOrDefault("database", ""))
                        .split(",", -1))
                .map(String::strip)
                .toList();
        return !named.isEmpty()
                && words.stream().noneMatch(EXCEPTIONS::contains)
                && DATABASES.keySet().containsAll(used)
                && meanings(used, DATABASES).stream()
                        .noneMatch(u -> named.stream().anyMatch(n -> same(u, n)));
    }

    private static boolean same(String a, String b) {
        return a.equals(b) || (a.equals(SQL) && !b.equals("mnesia")) || (b.equals(SQL) && !a.equals("mnesia"));
    }

    private boolean otherEdition(List<String> words) {
        Set<String> named = meanings(words, EDITIONS);
        String used = EDITIONS.get(facts.getOrDefault("edition", ""));
        return words.contains("edition")
                && words.stream().noneMatch(w -> w.equals("or") || EXCEPTIONS.contains(w))
                && used != null
                && !named.isEmpty()
                && !named.contains(used);
    }

    private static Set<String> meanings(List<String> words, Map<String, String> synonyms) {
        return words.stream().map(synonyms::get).filter(Objects::nonNull).collect(Collectors.toSet());
    }
}
