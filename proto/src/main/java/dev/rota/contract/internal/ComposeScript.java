package dev.rota.contract.internal;

import dev.rota.contract.Recipe;

/** The script through which recipes reach Docker Compose. The revisions of earlier releases have scripts of their own. */
public final class ComposeScript {
    /** Has the command line of the agent's program that the script calls, one word on each line. */
    public static final String PROGRAM = "ROTA_COMPOSE_PROGRAM";

    private ComposeScript() {}

    /** Whether a recipe has the script of this release, which leaves its decisions to the agent. */
    public static boolean isCurrent(Recipe recipe) {
        return text(recipe).contains(PROGRAM);
    }

    /** Whether its restore moves the mounts' content aside. That of release 1.1.0 does not. */
    public static boolean movesMounts(Recipe recipe) {
        return isCurrent(recipe) || text(recipe).contains("restore_targets()");
    }

    private static String text(Recipe recipe) {
        return recipe.execution().scripts().getOrDefault("rota-compose", "");
    }
}
