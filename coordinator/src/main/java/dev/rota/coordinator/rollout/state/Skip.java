package dev.rota.coordinator.rollout.state;

import dev.rota.contract.protocol.Phase;
import java.time.Instant;

/**
 * A record of a step or turn that an operator skipped.
 *
 * @param turn true if the rest of the node's hop was skipped and the node stays unchanged; false if only the phase was skipped
 */
public record Skip(String node, Phase phase, boolean turn, String by, Instant at) {}
