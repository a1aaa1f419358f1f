package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.refused;

import dev.rota.agent.action.api.AbortMark;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.compose.rule.DataChoice;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The variables with which a recipe calls the Compose script. */
record ServiceSettings(Map<String, String> variables) {
    private static final String SERVICE = "ROTA_COMPOSE_SERVICE";
    private static final String STATE = "ROTA_COMPOSE_STATE";
    private static final String SKIP = "ROTA_COMPOSE_SKIP";
    private static final String RESTORE_SHARED = "ROTA_COMPOSE_RESTORE_SHARED";

    String project() {
        return part(0);
    }

    String service() {
        return part(1);
    }

    private String part(int index) {
        String both = get(SERVICE);
        if (!both.matches("[^/]+/[^/]+")) {
            throw refused("the parameter compose must be PROJECT/SERVICE, not '" + both + "'");
        }
        return both.split("/", -1)[index];
    }

    /** The beginning of the names of Rota's own containers and tags. */
    String prefix() {
        return "rota-" + (project() + "-" + service()).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    }

    Path records() {
        return Path.of(get(STATE));
    }

    String script() {
        return get("ROTA_COMPOSE");
    }

    /** A command line that runs {@link ComposeProgram} outside the agent. It has no secrets, and suits only {@code move-files}. */
    List<String> program() {
        Stream<String> assignments = Stream.of(SERVICE, STATE, SKIP).map(name -> name + "=" + get(name));
        return Stream.of(
                        Stream.of("env", "LC_ALL=C.UTF-8"),
                        assignments,
                        get(StepContext.COMPOSE_PROGRAM).lines())
                .flatMap(words -> words)
                .toList();
    }

    DataChoice data() {
        return DataChoice.parse(get("ROTA_COMPOSE_WITH"));
    }

    /** Paths in containers that are neither backed up nor restored. */
    List<String> skipped() {
        return words(get(SKIP));
    }

    /** Paths in containers whose mounts are restored although other containers can write to them. */
    List<String> restoredIfShared() {
        return words(get(RESTORE_SHARED));
    }

    boolean offersRestoreShared() {
        return variables.containsKey(RESTORE_SHARED);
    }

    String migration() {
        return get("ROTA_COMPOSE_MIGRATE").strip();
    }

    /** Whether the recipe checks an address that the operator has given. */
    boolean hasUrl() {
        return !get("ROTA_COMPOSE_URL").isEmpty();
    }

    /** That address, if it is a valid one. The recipe's own request reports any other. */
    Optional<URI> url() {
        try {
            return Optional.of(new URI(get("ROTA_COMPOSE_URL"))).filter(url -> url.getRawAuthority() != null);
        } catch (URISyntaxException invalid) {
            return Optional.empty();
        }
    }

    /** Whether a new release starts closed to clients. The recipe must then open it. */
    boolean closes() {
        return !get("ROTA_COMPOSE_CLOSES").isEmpty();
    }

    /** The repositories of the product's images; empty for a recipe that manages any image. */
    Optional<Pattern> productImages() {
        // The pattern has the syntax of grep, whose character classes Java spells differently.
        return Optional.of(get("ROTA_COMPOSE_IMAGES"))
                .filter(pattern -> !pattern.isEmpty())
                .map(pattern -> Pattern.compile("\\[:xdigit:]|\\[:(\\w)(\\w+):]")
                        .matcher(pattern)
                        .replaceAll(found -> "\\\\p{"
                                + (found.group(1) == null
                                        ? "XDigit"
                                        : found.group(1).toUpperCase(Locale.ROOT) + found.group(2))
                                + "}"))
                .map(Pattern::compile);
    }

    /** Whether the step returns to a release that the node has run. */
    boolean returns() {
        return !get("ROTA_IMAGE_RETURNS").isEmpty();
    }

    /** The repository that the operator has named for this rollout, or empty. */
    String namedRepository() {
        return get("ROTA_IMAGE_NAMED");
    }

    /** Whether the agent gives a version to an image that is reported as unnamed. */
    boolean agentNamesImages() {
        return !get("ROTA_IMAGE_NAMING").isEmpty();
    }

    /** The mounts that the plan does not restore; empty if the plan does not say. */
    String sparedMounts() {
        return get("ROTA_SPARED_MOUNTS");
    }

    boolean isAborted() {
        return !get(AbortMark.VARIABLE).isEmpty() && Files.exists(Path.of(get(AbortMark.VARIABLE)));
    }

    /** For another service of the host, as the generic recipe would manage it. */
    static ServiceSettings of(String project, String service, Path records) {
        return new ServiceSettings(
                Map.of(SERVICE, project + "/" + service, STATE, records.toString(), "ROTA_COMPOSE_WITH", "auto"));
    }

    private String get(String name) {
        return variables.getOrDefault(name, "");
    }

    private static List<String> words(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+", -1));
    }

    /** Its variables may hold secrets. */
    @Override
    public String toString() {
        return get(SERVICE);
    }
}
