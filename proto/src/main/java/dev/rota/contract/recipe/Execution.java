package dev.rota.contract.recipe;

import dev.rota.contract.template.Values;
import java.util.Map;

/**
 * What all commands of a recipe run with.
 *
 * @param environment variables for every command; values are templates
 * @param user system user that runs the commands when the agent is root; empty: the agent's own user
 * @param scripts script texts by name; the agent stores them as files, see {@link Values#script}
 */
public record Execution(Map<String, String> environment, String user, Map<String, String> scripts) {}
