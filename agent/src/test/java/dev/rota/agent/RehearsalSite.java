package dev.rota.agent;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.FileModes;
import dev.rota.internal.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A product that is a few files in {@code production}, with a recipe whose rehearsal a test can change stage by stage. */
public final class RehearsalSite {
    private final Path directory;
    private final Map<String, String> section = new LinkedHashMap<>();
    private String top = "";

    public RehearsalSite(Path directory) throws IOException {
        this.directory = directory;
        FileModes.set(directory, 0755);
        Files.createDirectories(production().resolve("data"));
        Files.writeString(production().resolve("version"), "1.0\n");
        Files.writeString(production().resolve("data/schema"), "column\tdb\tusers\tid\tint\tnot-null\tdefault\n");
        section.put("mounts", "[{path: \"${root}/data\", from: \"${rehearsal.dir}/data\"}]");
        shell("backup", "cp \"$ROOT/data/schema\" \"$1/backup/schema\"");
        shell("restore", "cp \"$1/backup/schema\" \"$ROOT/data/schema\"");
        section.put("schema", "{run: [cat, \"${root}/data/schema\"]}");
        shell("start", "true");
        shell("stop", "true");
    }

    /** Skips the test on a host that cannot run a sandbox. */
    public static void assumeIsolation() throws IOException, InterruptedException {
        String user = RunAs.agentIsRoot() ? "" : "-r";
        Process probe = new ProcessBuilder(
                        "sh", "-c", "unshare -mn " + user + " bwrap --unshare-pid --ro-bind / / --proc /proc true")
                .start();
        assumeTrue(probe.waitFor() == 0, "needs bubblewrap, and root or user namespaces");
    }

    public Path production() {
        return directory.resolve("production");
    }

    /** Sets a key of the section to YAML on one line. */
    public RehearsalSite set(String key, String yaml) {
        section.put(key, yaml);
        return this;
    }

    /** Adds a top-level line to the recipe. */
    public RehearsalSite top(String yaml) {
        top += yaml + "\n";
        return this;
    }

    /** Makes a stage a script that stops at the first error. It gets the scratch directory and the release as arguments. */
    public RehearsalSite shell(String stage, String script) throws IOException {
        Files.writeString(production().resolve(stage + ".sh"), script + "\n");
        return set(
                stage,
                "{do: [{run: [sh, -eu, \"${root}/" + stage + ".sh\", \"${rehearsal.dir}\", \"${release.version}\"]}]}");
    }

    /** Writes the recipe, and returns its file. */
    public Path recipe() throws IOException {
        StringBuilder text = new StringBuilder("""
                format: 1
                recipe: files
                clustered: false
                version: {detect: {run: [cat, "${root}/version"], capture: '(?<version>[0-9.]+)'}}
                path: {rule: direct}
                parameters:
                  root: {about: Where everything is.}
                  password: {default: "", secret: true, about: A secret.}
                environment: {ROOT: "${root}", PASSWORD: "${password}"}
                health: [{file: "${root}/version"}]
                installed: "${root}/current"
                phases: {check: {do: [{wait: true, until: [{file: "${root}/checked"}]}]}}
                """ + top + "rehearsal:\n");
        section.forEach((key, yaml) -> text.append("  " + key + ": " + yaml + "\n"));
        return Files.writeString(directory.resolve("files.yaml"), text);
    }

    /** The processes on the host whose command line names this site. */
    public List<ProcessTable.Running> processes() {
        return ProcessTable.all().stream()
                .filter(process -> process.text().contains(directory.toString()))
                .toList();
    }

    /** The scratch directories below a data directory. */
    public static List<Path> copies(Path data) throws IOException {
        if (!Files.exists(data.resolve("rehearsals"))) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(data.resolve("rehearsals"))) {
            return entries.toList();
        }
    }
}
