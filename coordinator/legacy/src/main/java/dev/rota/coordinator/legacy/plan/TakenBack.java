package dev.rota.coordinator.legacy.plan;

import java.util.List;

/** The rollout that a hop rolls back, and the nodes that leave the cluster for it. */
public record TakenBack(String rollout, List<String> detached) {}
