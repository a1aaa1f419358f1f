package dev.rota.coordinator.legacy.domain;

/** Frozen copy of {@code domain.BlockerAnswer} as of journal format 6. */
public record BlockerAnswer(String name, boolean blocks, String said) {}
