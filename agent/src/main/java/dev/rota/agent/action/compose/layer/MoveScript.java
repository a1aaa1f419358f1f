package dev.rota.agent.action.compose.layer;

import static dev.rota.agent.action.api.PreviewText.quoted;

import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.rule.ImageSafety;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/** The commands with which an operator moves a container's data into bind mounts. The container chooses the paths, so each is quoted. */
final class MoveScript {
    /** Without tar, {@code docker cp} would give the files to root. A database removes its journal when it stops. */
    private static final String MOVE = """
            move() {
              printf '%s\\n' "$changes" | grep -qxF -e "A $1" -e "C $1" || return 0
              mkdir -p "$target${1%/*}"
              docker cp "$container:$1" - | tar -xp --numeric-owner -C "$target${1%/*}"
              printf '      - %s\\n' "$2"
            }""";

    private MoveScript() {}

    /** The copies go into the project's directory. */
    static List<String> lines(Path project, Map<Container, SortedSet<Path>> places) {
        List<String> lines = new ArrayList<>(List.of(
                "# Stops containers, and copies out the data that they have outside their mounts. It deletes nothing.",
                "set -eu",
                "cd " + quoted(project.toString())));
        lines.addAll(MOVE.lines().toList());
        lines.add("echo 'Add these volumes to the Compose file. Remove a mount that was misspelt.'");
        places.forEach((container, paths) -> {
            String target = "./" + container.service() + "-" + container.shortId();
            lines.add("container=" + container.shortId() + " target=" + quoted(target));
            lines.add("docker stop \"$container\" >/dev/null");
            lines.add("changes=$(docker diff \"$container\")");
            lines.add("install -d -m 700 \"$target\"");
            lines.add("printf '  %s:\\n    volumes:\\n' " + quoted(container.service()));
            paths.forEach(path ->
                    lines.add("move " + quoted(path.toString()) + " " + quoted(yaml(target + path + ":" + path))));
        });
        lines.add("echo " + quoted("Then run: docker compose up -d"));
        return lines;
    }

    private static String yaml(String volume) {
        String escaped = volume.replace("\\", "\\\\").replace("\"", "\\\"").replace("$", "$$");
        return "\"" + ImageSafety.printable(escaped) + "\"";
    }
}
