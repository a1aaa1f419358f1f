package dev.rota.contract.action;

import java.util.Map;

/** A part of a recipe that applies only to some nodes. */
public interface Conditional {
    /** Regular expressions by value name. */
    Map<String, String> when();

    /** Whether each expression matches its whole value; a missing value counts as empty. */
    default boolean appliesTo(Map<String, String> values) {
        return when().entrySet().stream()
                .allMatch(entry -> values.getOrDefault(entry.getKey(), "").matches(entry.getValue()));
    }
}
