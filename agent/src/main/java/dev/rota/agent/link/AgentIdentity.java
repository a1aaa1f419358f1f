package dev.rota.agent.link;

/**
 * The identity and versions that the agent sends when it connects.
 *
 * @param instance of its data directory
 */
public record AgentIdentity(
        String node, String agentVersion, String recipe, String recipeDigest, String bootId, String instance) {}
