package dev.rota.coordinator.domain.inventory;

import java.util.List;
import java.util.SortedMap;

/**
 * The results of a node's smoke tests, which run only while its product {@linkplain NodeObservation#answers answers}.
 *
 * @param failures the causes, by {@code TEST} or {@code TEST/ITEM}
 * @param failedChecks of the recipe's list {@code doctor}, if that was requested
 */
public record SmokeReport(List<String> tests, SortedMap<String, String> failures, List<String> failedChecks) {}
