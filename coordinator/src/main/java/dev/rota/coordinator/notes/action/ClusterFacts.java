package dev.rota.coordinator.notes.action;

import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.Condition;
import dev.rota.coordinator.notes.phrase.Token;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells when an action certainly does not concern a cluster. It is stricter than {@link Assumptions}: a cluster that stores
 * its data in PostgreSQL may still use LDAP or Redis.
 */
final class ClusterFacts {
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
    private static final Set<String> EXCEPTIONS = Lexicon.set("other|except|but|besides|instead|than");
    private static final Set<String> FILLERS =
            Lexicon.set("if|when|unless|you|your|are|re|is|do|not|use|using|used|uses"
                    + "|have|run|running|a|an|the|enabled|configured|behind|reverse|authentication|for|only|with|on");
    private static final Set<String> NO = Lexicon.set("no|false|off|disabled");
    private static final Set<String> YES = Lexicon.set("yes|true|on|enabled");

    private final Map<String, String> facts;

    ClusterFacts(Assumptions assumptions) {
        this.facts = assumptions.values();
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
