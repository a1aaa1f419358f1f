package dev.rota.coordinator.runtime.advice;

import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.Rollbacks;
import dev.rota.coordinator.runtime.advice.model.Undo;
import dev.rota.coordinator.runtime.doctor.Assessment;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What is wrong with a cluster, and the checked ways out.
 *
 * @param problems the trouble in a few sentences, and what an active rollout waits for
 * @param warnings what the operator should know although no remedy applies
 * @param remedies best first; empty without problems
 * @param shortlist the names of the remedies that are shown by default
 */
public record Advice(
        String cluster,
        Optional<String> activeRollout,
        Assessment assessment,
        List<String> problems,
        List<String> warnings,
        Impact impact,
        List<Remedy> remedies,
        Set<String> shortlist,
        Rollbacks rollbacks,
        Optional<Undo> laterChange) {}
