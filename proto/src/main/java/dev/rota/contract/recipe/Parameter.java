package dev.rota.contract.recipe;

import java.util.Optional;

/**
 * A value the operator may set in the agent's configuration; without a default it is required.
 *
 * @param secret the agent redacts its value
 */
public record Parameter(String name, Optional<String> defaultValue, String about, boolean secret) {}
