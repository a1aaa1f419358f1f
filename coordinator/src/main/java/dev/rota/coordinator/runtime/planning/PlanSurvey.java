package dev.rota.coordinator.runtime.planning;

import dev.rota.coordinator.runtime.agents.ClusterObserver;
import java.util.SortedMap;

/**
 * What the agents answered when they were asked about a plan's cluster.
 *
 * @param modules of a reload, as the plan's basis has them
 */
record PlanSurvey(ClusterObserver.Report report, SortedMap<String, String> modules) {}
