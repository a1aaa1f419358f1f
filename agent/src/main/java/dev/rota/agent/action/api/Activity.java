package dev.rota.agent.action.api;

import java.util.List;

/**
 * A sample of what a product is doing.
 *
 * @param log its latest lines
 * @param cpuPercent of one core, in its busiest container while Rota sent no request; 0 if unknown
 * @param diskBytes what it has read and written so far; 0 if unknown
 */
public record Activity(List<String> log, double cpuPercent, long diskBytes) {}
