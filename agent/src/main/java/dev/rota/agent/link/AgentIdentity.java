package dev.rota.agent.link;

/**
 * The identity and versions that the agent sends when it connects.
 *
 * @param instance the id of the agent's data directory
 */
public record AgentIdentity(
        String node, String agentVersion, String recipe, String recipeDigest, String bootId, String instance) {}
