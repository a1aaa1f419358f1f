package dev.rota.coordinator.plan;

import dev.rota.coordinator.notes.sql.Database;
import dev.rota.coordinator.notes.sql.Schema;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares values of facts about a cluster, whether detected, assumed, or named in a recipe's conditions. */
public final class FactValues {
    /** Storage backends, separated by commas. */
    public static final String STORAGE = "storage";
    /** The SQL schema: {@code new}, or {@code default}, which notes also call {@code old}. */
    public static final String SCHEMA = "schema";
    /** Whether the agent's configuration lets Rota run SQL. */
    public static final String APPLY_SQL = "apply_sql";
    /** How many nodes run the product: {@code one} or {@code several}. */
    public static final String APP_SERVERS = "app_servers";

    private static final String ANY_SQL = "sql";

    private FactValues() {}

    /** The distinct meanings in a value: synonyms are merged, and a list of backends is split. */
    public static Set<String> of(String key, String value) {
        return (key.equals(STORAGE) ? Arrays.stream(value.split(",", -1)) : Stream.of(value))
                .map(v -> canonical(key, v.strip().toLowerCase(Locale.ROOT)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether a condition on a fact may hold for this value. */
    public static boolean matches(String key, String condition, String value) {
        return of(key, value).stream().anyMatch(v -> of(key, condition).stream().anyMatch(c -> same(key, c, v)));
    }

    /** Whether an assumption accounts for everything a node reported. */
    static boolean covers(String key, String assumed, String reported) {
        return of(key, reported).stream().allMatch(v -> matches(key, assumed, v));
    }

    private static boolean same(String key, String a, String b) {
        boolean generic = key.equals(STORAGE) && (a.equals(ANY_SQL) || b.equals(ANY_SQL));
        return a.equals(b)
                || (generic && !Database.named(a.equals(ANY_SQL) ? b : a).isEmpty());
    }

    private static String canonical(String key, String word) {
        Set<Database> databases = Database.named(word);
        if (key.equals(STORAGE) && databases.size() == 1) {
            return databases.iterator().next().label();
        }
        return switch (word) {
            case "true", "on" -> "yes";
            case "false", "off" -> "no";
            case "default" -> key.equals(SCHEMA) ? Schema.OLD.label() : word;
            default -> word;
        };
    }
}
