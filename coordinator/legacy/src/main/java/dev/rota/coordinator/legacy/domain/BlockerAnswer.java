package dev.rota.coordinator.legacy.domain;

public record BlockerAnswer(String name, boolean blocks, String said) {}
