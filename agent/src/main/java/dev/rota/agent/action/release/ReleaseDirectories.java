package dev.rota.agent.action.release;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.template.Values;
import dev.rota.contract.version.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the directory of a release however its version is spelled: {@code releases/26.07} is also release 26.7.0. */
public final class ReleaseDirectories {
    private ReleaseDirectories() {}

    /** The path itself if it exists; otherwise the same path through an existing directory of a version equal to the step's. */
    static Path existing(Path path, StepContext context) throws IOException {
        for (String value : List.of(Values.RELEASE_VERSION, Values.RELEASE_PREVIOUS)) {
            String text = context.values().asMap().getOrDefault(value, "");
            Optional<Version> version = Version.tryParse(text);
            if (version.isPresent() && !FileTrees.exists(path)) {
                Path found = find(path, text).get(version.get());
                if (found != null) {
                    return found;
                }
            }
        }
        return path;
    }

    /** Replaces unpacking or copying in a step without an artifact: fails unless the release is already on disk. */
    static ActionResult requireKept(Path path, StepContext context) throws ActionFailure {
        if (!Files.exists(path)) {
            throw new ActionFailure(
                    StepCode.NO_ARTIFACT,
                    path + " does not exist and the release has no artifact; add it with 'rota releases add'");
        }
        return ActionResult.at(context.clock().instant());
    }

    /** Like {@link #existing}, for a link's target, which stays relative if it was. */
    public static Path target(Path link, Path target, StepContext context) throws IOException {
        Path written = link.resolveSibling(target);
        Path found = existing(written, context);
        if (found.equals(written)) {
            return target;
        }
        return target.isAbsolute()
                ? found
                : link.resolveSibling(".").normalize().relativize(found);
    }

    /** Finds existing paths that have a version in place of the last occurrence of the placeholder. */
    public static SortedMap<Version, Path> find(Path path, String placeholder) throws IOException {
        SortedMap<Version, Path> found = new TreeMap<>();
        Matcher parts = Pattern.compile("(.*/)([^/]*)" + Pattern.quote(placeholder) + "([^/]*)(.*)")
                .matcher(path.toString());
        if (parts.matches()) {
            Pattern sibling = Pattern.compile(Pattern.quote(parts.group(2)) + "(.+)" + Pattern.quote(parts.group(3)));
            for (Path entry : FileTrees.entriesIfAny(Path.of(parts.group(1)))) {
                Matcher name = sibling.matcher(String.valueOf(entry.getFileName()));
                Path candidate = entry.resolve(parts.group(4).replaceFirst("^/", ""));
                if (name.matches() && Files.exists(candidate)) {
                    // 1.0-old parses as 1.0, but is a manual copy.
                    Version.tryParse(name.group(1))
                            .filter(version -> version.text().equals(name.group(1)))
                            .ifPresent(version -> found.putIfAbsent(version, candidate));
                }
            }
        }
        return found;
    }
}
