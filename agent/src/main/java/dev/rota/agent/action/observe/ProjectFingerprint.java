package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.compose.host.EngineSocket;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.template.Values;
import dev.rota.contract.text.Digest;
import java.io.File;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells whether a Compose project has changed, with one request to Docker's socket and without starting a process. */
public final class ProjectFingerprint {
    /** Other fields, such as the mounts, come in a random order. A quote inside a JSON string is escaped, and cannot match. */
    private static final Pattern FIELD =
            Pattern.compile("[{,]\"(Id|Image|ImageID|State|Status|com\\.docker\\.compose\\.project\\."
                    + "(?:config_files|environment_file|working_dir))\":\"([^\"]*)\"");

    /** What a container that has not started or ended within the last minute says of its age. */
    private static final Pattern AGE = Pattern.compile("(About an?|\\d+) (minute|hour|day|week|month|year)s?");

    private final Path socket;
    private final Path clientConfig;

    /** For the engine that the recipes' commands reach. They get the agent's home directory, and no {@code DOCKER_HOST}. */
    public ProjectFingerprint() {
        this(
                Path.of("/var/run/docker.sock"),
                Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")), ".docker/config.json"));
    }

    ProjectFingerprint(Path socket, Path clientConfig) {
        this.socket = socket;
        this.clientConfig = clientConfig;
    }

    /**
     * A digest of the project's containers with their images, state and health, and of the times at which its files were modified.
     * Empty in any doubt, as when a container has just been started.
     */
    public Optional<String> of(StepContext context) {
        Map<String, String> values = context.values().asMap();
        // Until a new container has passed its gate, its health also depends on its ports.
        return Files.exists(Path.of(values.getOrDefault(Values.STATE_DIR, ""), "compose/unverified"))
                ? Optional.empty()
                : of(values.getOrDefault(Compose.PARAMETER, "").split("/", -1)[0]);
    }

    Optional<String> of(String project) {
        try {
            if (EngineSocket.choosesContext(clientConfig)) {
                return Optional.empty();
            }
            String filter = "{\"label\":[\"com.docker.compose.project=" + project + "\"]}";
            return digest(new EngineSocket(socket)
                    .get("/containers/json?all=1&filters=" + URLEncoder.encode(filter, StandardCharsets.UTF_8)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> digest(String response) {
        if (!response.startsWith(" 200 ", "HTTP/1.0".length())
                || !response.contains("\"State\":\"running\"")
                || !response.stripTrailing().endsWith("]")) {
            return Optional.empty();
        }
        StringBuilder text = new StringBuilder();
        for (Matcher field = FIELD.matcher(response); field.find(); ) {
            String name = field.group(1);
            String value = field.group(2);
            if (name.equals("Status") && value.contains("second")) {
                return Optional.empty();
            }
            text.append(name.equals("Status") ? AGE.matcher(value).replaceAll("") : value);
            if (name.startsWith("com.")) {
                for (String file : value.split(",", -1)) {
                    text.append(' ').append(new File(file, name.endsWith("_dir") ? ".env" : "").lastModified());
                }
            }
            text.append('\n');
        }
        return Optional.of(Digest.sha256(text.toString()));
    }
}
