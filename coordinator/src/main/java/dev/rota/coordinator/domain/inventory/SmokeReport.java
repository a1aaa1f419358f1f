package dev.rota.coordinator.domain.inventory;

import java.util.List;
import java.util.SortedMap;

/**
 * The results of a node's smoke tests, which run only while its product {@linkplain NodeObservation#answers answers}.
 *
 * @param failures the causes, by {@code TEST} or {@code TEST/ITEM}
 * @param failedChecks the failures among the recipe's {@code doctor} checks, if those were requested
 */
public record SmokeReport(List<String> tests, SortedMap<String, String> failures, List<String> failedChecks) {}
