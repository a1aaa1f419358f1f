package dev.rota.coordinator.plan.mode;

import dev.rota.contract.recipe.UpgradeRules.Hazard;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reason.Code;
import dev.rota.coordinator.plan.FactValues;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.path.Hop;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds schema changes that would break nodes still running the previous release. */
public final class SchemaHazards {

    private SchemaHazards() {}

    static Reason find(PlanInputs in, Hop hop, HopNotes notes, SqlSchedule sql) {
        return listed(in, hop, notes, sql, false)
                .or(() -> SqlRenames.find(notes))
                .or(sql::hazard)
                .orElseGet(() -> new Reason(
                        Code.SCHEMA_HAZARD, "no known schema change breaks nodes that run " + hop.from(), false));
    }

    /** The recipe's first hazard of the hop, among those that keep the data or among the others. */
    static Optional<Reason> listed(PlanInputs in, Hop hop, HopNotes notes, SqlSchedule sql, boolean keepsData) {
        SortedMap<String, String> facts = new TreeMap<>(notes.assumed());
        facts.put(FactValues.APPLY_SQL, sql.complete() ? "yes" : "no");
        return all(in.recipe().upgrades().hazards(), hop.from(), hop.to(), facts)
                .filter(h -> h.keepsData() == keepsData)
                .findFirst()
                .map(h -> new Reason(
                        Code.SCHEMA_HAZARD,
                        h.release() + " " + h.why() + condition(h, facts)
                                + (h.when().containsKey(FactValues.APPLY_SQL)
                                        ? sql.shortfall().map(why -> "; " + why).orElse("")
                                        : ""),
                        true));
    }

    /** The hazards between two releases that the facts do not rule out. */
    public static Stream<Hazard> all(List<Hazard> hazards, Version from, Version to, SortedMap<String, String> facts) {
        return hazards.stream().filter(h -> between(h.release(), from, to) && mayHold(h.when(), facts));
    }

    /** Whether the hop reaches or crosses that release. */
    public static boolean between(Version release, Hop hop) {
        return between(release, hop.from(), hop.to());
    }

    private static boolean between(Version release, Version from, Version to) {
        Version older = from.compareTo(to) < 0 ? from : to;
        Version newer = older.equals(from) ? to : from;
        return release.compareTo(older) > 0 && release.compareTo(newer) <= 0;
    }

    /** Whether no known fact contradicts these conditions. */
    public static boolean mayHold(Map<String, String> when, SortedMap<String, String> assumed) {
        return when.entrySet().stream().allMatch(w -> mayHold(w, assumed));
    }

    private static boolean mayHold(Map.Entry<String, String> condition, SortedMap<String, String> assumed) {
        String known = assumed.get(condition.getKey());
        return known == null || FactValues.matches(condition.getKey(), condition.getValue(), known);
    }

    private static String condition(Hazard hazard, SortedMap<String, String> assumed) {
        List<String> open = hazard.when().entrySet().stream()
                .filter(w -> !assumed.containsKey(w.getKey()))
                .map(w -> w.getKey() + "=" + w.getValue())
                .toList();
        if (!open.isEmpty()) {
            return " (assuming " + String.join(", ", open) + "; correct with --assume)";
        }
        return hazard.when().isEmpty()
                ? ""
                : hazard.when().keySet().stream()
                        .map(key -> key + "=" + Objects.requireNonNull(assumed.get(key)))
                        .collect(Collectors.joining(", ", " (", ")"));
    }
}
