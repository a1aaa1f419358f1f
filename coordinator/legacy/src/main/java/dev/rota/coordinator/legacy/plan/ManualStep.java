package dev.rota.coordinator.legacy.plan;

import java.util.List;

/** A manual step. Only those that a rollout has added are encoded again, and they cite nothing. */
public record ManualStep(String id, int beforeBatch, String title, List<String> lines) {}
