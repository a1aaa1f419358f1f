package dev.rota.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Pauses or fails a step at a known point. In a copy of the recipe, every phase begins and ends with a command that signals its arrival and
 * waits while a hold file exists. Each run of that command logs a line, so that runs can be counted.
 */
public final class Points {
    /** Before the phase's own actions. */
    public static final String BEGIN = "begin";
    /** After the phase's own actions. */
    public static final String END = "end";

    private static final Duration REACHED_WITHIN = Duration.ofSeconds(60);
    private static final Pattern SECTION = Pattern.compile("[a-z]");
    private static final String MODULES = "modules:";
    private static final Pattern NAME = Pattern.compile("^( *)([a-z]+):$");
    private static final String SCRIPT = """
            #!/bin/sh
            # hold.sh DIRECTORY KEY PLACE HOP: says by which node's agent it was reached, waits while DIRECTORY/hold/KEY is there, and fails
            # once when DIRECTORY/fail/KEY is.
            echo "$4 $2" >>"$1/runs"
            echo "${3##*/}" >"$1/reached/.$2" && mv "$1/reached/.$2" "$1/reached/$2"
            while [ -e "$1/hold/$2" ]; do sleep 0.02; done
            if rm "$1/fail/$2" 2>/dev/null; then echo "$2 was to fail here"; exit 1; fi
            """;

    private final Path directory;
    private final String place;

    /**
     * Writes the instrumented recipe of the sample product.
     *
     * @param change further edits to the recipe
     */
    public Points(Path repository, Path directory, UnaryOperator<String> change) throws IOException {
        this(repository, directory, "sample", "${root}", change);
    }

    /**
     * Writes the instrumented recipe.
     *
     * @param repository contains the original recipe
     * @param directory receives all files
     * @param product the recipe's name
     * @param place a recipe value whose last path element identifies the agent's node
     * @param change further edits to the recipe
     */
    public Points(Path repository, Path directory, String product, String place, UnaryOperator<String> change)
            throws IOException {
        this.directory = directory;
        this.place = place;
        Files.createDirectories(directory.resolve("hold"));
        Files.createDirectories(directory.resolve("reached"));
        Files.createDirectories(directory.resolve("fail"));
        Path script = Files.writeString(directory.resolve("hold.sh"), SCRIPT);
        if (!script.toFile().setExecutable(true)) {
            throw new IOException("cannot make " + script + " executable");
        }
        String builtIn = RecipeSource.read(repository, product);
        Files.createDirectories(recipes());
        Files.writeString(recipes().resolve(product + ".yaml"), recipe(change.apply(builtIn)));
    }

    public Path recipes() {
        return directory.resolve("recipes");
    }

    /** Makes the next step that reaches the point wait there. */
    public void set(String phase, String node, String point) throws IOException {
        String key = key(phase, node, point);
        Files.deleteIfExists(directory.resolve("reached").resolve(key));
        Files.writeString(directory.resolve("hold").resolve(key), "");
    }

    /** Makes the next step that reaches the point fail there, once. */
    public void fail(String phase, String node, String point) throws IOException {
        Files.writeString(directory.resolve("fail").resolve(key(phase, node, point)), "");
    }

    /** Identifies the node whose agent has reached the point; empty until then. */
    public Optional<String> reached(String phase, String node, String point) throws IOException {
        Path reached = directory.resolve("reached").resolve(key(phase, node, point));
        return Files.exists(reached) ? Optional.of(Files.readString(reached).strip()) : Optional.empty();
    }

    /** Waits until the point is reached, and identifies the node whose agent reached it. */
    public String awaitReached(String phase, String node, String point) throws IOException, InterruptedException {
        Until.holds(
                phase + " of " + node + ", " + point,
                REACHED_WITHIN,
                () -> reached(phase, node, point).isPresent());
        return reached(phase, node, point).orElseThrow();
    }

    /** Releases the step that waits at the point. */
    public void release(String phase, String node, String point) throws IOException {
        Files.deleteIfExists(directory.resolve("hold").resolve(key(phase, node, point)));
    }

    /** A line {@code PHASE-NODE-POINT} for each time a point was reached in a rollout. */
    public List<String> runs(String rollout) throws IOException {
        Path file = directory.resolve("runs");
        if (!Files.exists(file)) {
            return List.of();
        }
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(rollout + "."))
                .map(line -> line.substring(line.indexOf(' ') + 1))
                .toList();
    }

    public static String key(String phase, String node, String point) {
        return phase + "-" + node + "-" + point;
    }

    private String recipe(String builtIn) {
        List<String> lines = new ArrayList<>();
        Optional<Place> at = Optional.empty();
        String section = "";
        String indent = "";
        for (String line : builtIn.lines().toList()) {
            boolean top = SECTION.matcher(line).lookingAt();
            Matcher name = NAME.matcher(line);
            boolean named = name.matches();
            if (top || (named && section.equals(MODULES) && name.group(1).equals("  "))) {
                at.ifPresent(ended -> lines.add(action(ended, END)));
                at = Optional.empty();
                section = top ? line : section;
                indent = line.strip().equals("phases:") ? name.group(1) + "  " : "";
            } else if (named && name.group(1).equals(indent)) {
                at.ifPresent(ended -> lines.add(action(ended, END)));
                at = Optional.of(new Place(name.group(2), indent));
            } else if (line.equals(indent + "  undo:")) {
                at.ifPresent(ended -> lines.add(action(ended, END)));
                at = Optional.empty();
            }
            lines.add(line);
            if (at.isPresent() && line.equals(indent + "  do:")) {
                lines.add(action(at.get(), BEGIN));
            }
        }
        at.ifPresent(ended -> lines.add(action(ended, END)));
        if (!builtIn.contains("\ngate:")) {
            // For doctor --fix, which has no option --stable.
            lines.add("gate: {stable: 0s}");
        }
        return String.join("\n", lines) + "\n";
    }

    /** A phase of the recipe and the indentation of its name. */
    private record Place(String phase, String indent) {}

    private String action(Place at, String point) {
        return at.indent() + "    - run: ['" + directory.resolve("hold.sh") + "', '" + directory + "', '"
                + key(at.phase(), "${node.name}", point) + "', '" + place + "', '${hop.id}']";
    }
}
