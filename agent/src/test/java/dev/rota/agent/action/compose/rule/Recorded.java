package dev.rota.agent.action.compose.rule;

import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.JsonFields;
import dev.rota.agent.action.compose.model.ProjectConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The output of Compose 5.5.1 and of Docker 26.1 for small projects in the shapes that vendors publish. */
final class Recorded {
    private Recorded() {}

    static String text(String name) {
        try (InputStream in = Recorded.class.getResourceAsStream("/dev/rota/agent/action/compose/" + name + ".json")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static ProjectGraph project(String name) {
        return new ProjectGraph(new ProjectConfig(JsonFields.parse(text(name))));
    }

    static Container container(String name) {
        return JsonFields.parse(text("containers")).items().stream()
                .map(Container::of)
                .filter(container -> container.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
