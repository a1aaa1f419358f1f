package dev.rota.agent.job.rehearsal;

import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.agent.exec.WorkerProcess;
import dev.rota.agent.exec.sandbox.RehearsalSettings;
import dev.rota.agent.exec.sandbox.Sandbox;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.job.ContextFactory;
import dev.rota.contract.recipe.RehearsalSpec;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides what the sandbox of a rehearsal shows, hides and replaces. */
record SandboxLayout(Scratch scratch, ContextFactory contexts, RehearsalSettings settings) {
    /** The default data directory of a coordinator on the same host, with the keys of the certificate authority. */
    private static final Path COORDINATOR_DATA = Path.of("/var/lib/rota");

    private static final Pattern FACT = Pattern.compile("rehearsal\\.(mount|host)\\.([\\w-]+)");

    /**
     * Adds everything to a new sandbox.
     *
     * @param facts what the stages outside have printed
     * @throws IllegalArgumentException if a mount or a host is invalid
     */
    void apply(Sandbox sandbox, TemplateExpander values, Map<String, String> facts) throws IOException {
        RehearsalSpec section = contexts.recipe().rehearsal().orElseThrow();
        List<String> hosts =
                new ArrayList<>(section.hosts().stream().map(values::text).toList());
        SortedMap<Path, Path> mounts = new TreeMap<>();
        for (RehearsalSpec.Mount mount : section.mounts()) {
            if (mount.appliesTo(values.asMap())) {
                add(mounts, values.text(mount.path()), Path.of(values.text(mount.from())));
            }
        }
        facts.forEach((name, value) -> {
            Matcher fact = FACT.matcher(name);
            if (fact.matches() && fact.group(1).equals("host")) {
                hosts.add(value);
            } else if (fact.matches()) {
                add(mounts, value, scratch.work().resolve(fact.group(2)));
            }
        });
        Stream.of(String.join(" ", hosts).split("[\\s,]+", -1))
                .filter(host -> !host.isEmpty())
                .forEach(sandbox::host);

        List<String> texts = new ArrayList<>(contexts.parameters().values().values());
        contexts.recipe().execution().environment().values().forEach(template -> texts.add(values.text(template)));
        texts.add(Objects.requireNonNullElse(System.getenv("PATH"), ""));
        for (String text : texts) {
            sandbox.keepTemporary(text);
        }
        mount(sandbox, mounts);
        List<Path> hidden =
                new ArrayList<>(List.of(contexts.places().data(), scratch.path().resolveSibling(""), COORDINATOR_DATA));
        if (contexts.places().backupsArePlaced()) {
            hidden.add(0, contexts.places().backups());
        }
        hidden.addAll(settings.hidden());
        for (Path path : hidden) {
            sandbox.hide(path);
        }
        for (Path path : WorkerProcess.files()) {
            sandbox.keep(path);
        }
        sandbox.mount(scratch.shared(), scratch.shared());
    }

    private static void add(Map<Path, Path> mounts, String path, Path from) {
        if (path.isEmpty()) {
            return;
        }
        Path to = Path.of(path).normalize();
        if (!to.isAbsolute() || to.getNameCount() == 0 || path.contains("\n")) {
            throw new IllegalArgumentException("cannot mount at '" + path + "': expected an absolute path below /");
        }
        mounts.put(to, from);
    }

    /** Parents come first. Below another mount, the host's symbolic links no longer apply. */
    private void mount(Sandbox sandbox, SortedMap<Path, Path> mounts) throws IOException {
        for (Map.Entry<Path, Path> mount : mounts.entrySet()) {
            Path outermost = mounts.keySet().stream()
                    .filter(mount.getKey()::startsWith)
                    .findFirst()
                    .orElseThrow();
            Path from = FileTrees.realPath(mount.getValue());
            if (!from.startsWith(scratch.shared())) {
                throw new IllegalArgumentException(
                        "cannot mount " + mount.getValue() + ": it leads out of the scratch directory, to " + from);
            }
            create(from);
            sandbox.mount(from, FileTrees.realPath(outermost).resolve(outermost.relativize(mount.getKey())));
        }
    }

    private void create(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            create(directory.resolveSibling(""));
            DurableFiles.directories(directory, FileModes.permissions(0755));
            contexts.user().give(directory);
        }
    }
}
