package dev.rota.contract.recipe;

import dev.rota.contract.action.Query;
import dev.rota.contract.action.Work;
import dev.rota.contract.template.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** How a recipe reaches a service under Docker Compose: through one bundled script, which its actions and conditions call. */
public final class Compose {
    /** The parameter that names the service as {@code PROJECT/SERVICE}. It is empty for a product on the host. */
    public static final String PARAMETER = "compose";

    /** The only entry of an artifact that names an image in a registry, as {@code NAME:TAG@DIGEST}. */
    public static final String IMAGE_ENTRY = "rota-image";

    /** The end of such an artifact's file name. */
    public static final String IMAGE_SUFFIX = ".rota-image.tar";

    /** The script is not part of a recipe's digest, so that an operator's recipe keeps its digest across upgrades of Rota. */
    public static final String SCRIPT = "rota-compose";

    private Compose() {}

    /** Whether the recipe has the section {@code compose}. */
    public static boolean supports(Recipe recipe) {
        return recipe.execution().scripts().containsKey(SCRIPT)
                && recipe.execution().environment().containsKey("ROTA_COMPOSE_SERVICE");
    }

    /** Whether a node with these parameters is a Compose service. */
    public static boolean applies(Recipe recipe, Map<String, String> parameters) {
        return supports(recipe) && !parameters.getOrDefault(PARAMETER, "").isEmpty();
    }

    /** A call of the script. */
    public static Work.Run command(List<String> arguments) {
        return new Work.Run(
                Stream.concat(Stream.of("sh", "${" + Values.script(SCRIPT) + "}"), arguments.stream())
                        .toList(),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(0),
                List.of(),
                List.of(),
                Optional.empty());
    }

    /** A call of the script that prints {@code NAME=VALUE} lines. */
    public static Query query(String... arguments) {
        return new Query(command(List.of(arguments)), "^(?<name>\\w+)=(?<value>.*)$", true);
    }
}
