package dev.rota.contract.action;

import java.util.Map;

/**
 * A condition that exercises the product as a user would.
 *
 * @param name identifies it in the baseline of a rollout
 */
public record SmokeTest(String name, Condition condition, Map<String, String> when) implements Conditional {}
