package dev.rota.contract.recipe;

import dev.rota.contract.action.Conditional;
import dev.rota.contract.version.Version;
import java.util.List;
import java.util.Map;

/**
 * The section {@code releases} of a recipe: where the vendor publishes releases and notes. Packages and images need no entry, because a node
 * knows its repositories and its registry.
 *
 * @param sources a node uses the first that applies to it
 * @param notes URL patterns
 * @param current the URL of a JSON object whose keys are the releases that the vendor offers now; may be empty
 */
public record Publication(List<Source> sources, List<String> notes, String current) {
    public static final Publication NONE = new Publication(List.of(), List.of(), "");

    /**
     * The releases of a GitHub repository. Each pattern is the name of an asset, or a URL.
     *
     * @param checksum a file as {@code sha256sum} writes it; may be empty
     * @param signatures the places of a detached OpenPGP signature, of which the first that a release has counts
     */
    public record Source(Map<String, String> when, String github, String file, String checksum, List<String> signatures)
            implements Conditional {}

    /** Replaces the placeholders for a version and its first two numbers. */
    public static String expand(String pattern, Version version) {
        String[] numbers = version.series(2).text().split("\\.", -1);
        return pattern.replace("{version}", version.text())
                .replace("{major}", numbers[0])
                .replace("{minor}", numbers[1]);
    }
}
