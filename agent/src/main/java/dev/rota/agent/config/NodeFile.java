package dev.rota.agent.config;

import dev.rota.contract.recipe.Compose;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.input.YamlFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What an agent's configuration file manages. It is read without the secrets and certificates that the file names.
 *
 * @param service {@code PROJECT/SERVICE}; empty for a product on the host
 */
public record NodeFile(Path file, String node, String recipe, String service) {
    /** The directory of the first agent's file. */
    public static final Path SYSTEM = Path.of("/etc/rota");

    /** The directory beside that file whose nodes share one process. */
    public static final String GROUP = "agents";

    /** The unit of that process. */
    public static final String GROUP_UNIT = "rota-agents.service";

    /** The configuration files of a directory that one process serves. */
    public static List<Path> in(Path directory) throws IOException {
        return list(directory, "[!.]*.yaml");
    }

    /**
     * The nodes of a host: those with an agent of their own, then those of the {@link #GROUP}.
     *
     * @throws dev.rota.contract.yaml.ConfigException if a file does not say what it manages
     */
    public static List<NodeFile> onHost(Path directory) throws IOException {
        List<Path> files = list(directory, "agent.yaml");
        files.addAll(list(directory, "agent-*.yaml"));
        files.addAll(in(directory.resolve(GROUP)));
        return files.stream().map(NodeFile::read).toList();
    }

    /** The name of the first node in the {@link #GROUP}; empty if there is none. */
    public static String firstOfGroup(Path directory) throws IOException {
        return in(directory.resolve(GROUP)).stream()
                .findFirst()
                .map(file -> read(file).node())
                .orElse("");
    }

    /** The service's project; empty for a product on the host. */
    public String project() {
        return service.split("/", -1)[0];
    }

    private static NodeFile read(Path file) {
        YamlMap map = YamlFiles.read(file).map();
        NodeFile found = new NodeFile(
                file,
                map.require("node").string(),
                map.require("recipe").string(),
                map.get("parameters")
                        .filter(YamlNode::isMap)
                        .flatMap(parameters -> parameters.map().get(Compose.PARAMETER))
                        .map(YamlNode::string)
                        .orElse(""));
        map.problems().throwIfAny();
        return found;
    }

    private static List<Path> list(Path directory, String glob) throws IOException {
        List<Path> files = new ArrayList<>();
        if (Files.exists(directory)) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
                entries.forEach(files::add);
            }
        }
        files.sort(null);
        return files;
    }
}
