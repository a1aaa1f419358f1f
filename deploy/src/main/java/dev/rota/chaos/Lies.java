package dev.rota.chaos;

import dev.rota.demo.ejabberd.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Wraps the nodes' ejabberdctl. The wrapper delegates every command unless it is overridden to imitate a known misbehaviour. */
final class Lies {
    private static final String SCRIPT = """
            #!/bin/sh
            # The node's ejabberdctl; a file here that is named after one of the words is done first, and may end it.
            real='%s'
            here='%s'
            for word in "$@"; do
              case $word in
                */*) ;;
                *) if [ -e "$here/$word" ]; then . "$here/$word"; fi ;;
              esac
            done
            exec "$real" "$@"
            """;
    private static final String NAME = "ctl.sh";

    private final Path directory;

    Lies(Path directory) {
        this.directory = directory;
    }

    /** Writes a node's wrapper and returns its path. */
    Path make(Node node) {
        Path here = directory.resolve(node.name());
        Path script = here.resolve(NAME);
        try {
            Files.createDirectories(here);
            Files.writeString(script, SCRIPT.formatted(node.control(), here));
        } catch (IOException e) {
            throw new IllegalStateException("cannot write " + script + ": " + e.getMessage(), e);
        }
        if (!script.toFile().setExecutable(true)) {
            throw new IllegalStateException("cannot make " + script + " executable");
        }
        return script;
    }

    /** Runs these shell lines before the command on that node from now on. {@code $real} is the real ejabberdctl. */
    void tell(Node node, String command, String lines) throws IOException {
        Files.writeString(directory.resolve(node.name()).resolve(command), lines + "\n");
    }

    /** Removes the overrides on these nodes. */
    void tellTruth(List<Node> nodes) throws IOException {
        for (Node node : nodes) {
            Path here = directory.resolve(node.name());
            try (Stream<Path> files = Files.list(here)) {
                for (Path file : files.toList()) {
                    if (!file.endsWith(NAME)) {
                        Files.deleteIfExists(file);
                    }
                }
            }
        }
    }
}
