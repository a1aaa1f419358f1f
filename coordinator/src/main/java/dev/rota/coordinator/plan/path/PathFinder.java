package dev.rota.coordinator.plan.path;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Change;
import dev.rota.contract.version.PathRule.SteppingStone;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.plan.path.PathResult.Found;
import dev.rota.coordinator.plan.path.PathResult.Refused;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the hops between two versions using the recipe's path rule. Returns a path or a refusal. */
public final class PathFinder {
    /** The most candidates tried for one stepping stone, newest first. */
    private static final int MAX_CANDIDATES = 16;

    private final Recipe recipe;
    private final KnownReleases known;
    private final HopRules hops;
    private final Map<Version, Map<Version, PathResult>> found = new TreeMap<>();

    private PathFinder(Recipe recipe, Collection<Version> catalogue, Collection<Version> withdrawn) {
        this.recipe = recipe;
        this.known = new KnownReleases(recipe, catalogue, withdrawn);
        this.hops = new HopRules(recipe, known);
    }

    /**
     * Finds the path from the installed version to another one, avoiding withdrawn releases.
     *
     * @param catalogue versions that can be installed
     * @param withdrawn versions that exist and must not be installed
     * @param allowDowngrade whether the operator allows {@code to} to be older
     */
    public static PathResult find(
            Recipe recipe,
            Version from,
            Version to,
            Collection<Version> catalogue,
            Collection<Version> withdrawn,
            boolean allowDowngrade) {
        if (from.equals(to)) {
            return new Found(List.of());
        }
        PathFinder paths = new PathFinder(recipe, catalogue, withdrawn);
        return to.compareTo(from) < 0 ? paths.down(from, to, allowDowngrade) : paths.up(from, to);
    }

    private PathResult down(Version from, Version to, boolean allowed) {
        String older = to + " is older than " + from;
        if (!recipe.downgradeAllowed(from, to)) {
            return new Refused(
                    RefusalCode.DOWNGRADE,
                    older + ", and the recipe of " + recipe.name()
                            + " does not allow downgrades"
                            + (recipe.downgrade().withinSeries() ? " to another series" : "")
                            + "; 'rota rollback' undoes an upgrade",
                    List.of());
        }
        if (!allowed) {
            return new Refused(RefusalCode.DOWNGRADE, older + "; to downgrade, add --allow-downgrade", List.of());
        }
        return new Found(List.of(new Hop(from, to, Change.DOWNGRADE, known.skipped(from, to), List.of())));
    }

    private PathResult up(Version from, Version to) {
        Version minimum = recipe.versioning().path().minimum().orElse(from);
        if (from.compareNumbers(minimum) < 0) {
            return new Refused(
                    RefusalCode.PATH_FORBIDDEN,
                    recipe.name() + " " + from + " is too old: Rota upgrades from " + minimum + " or later; upgrade to "
                            + minimum + " with the product's own procedure first",
                    List.of(minimum.text()));
        }
        return search(from, to);
    }

    /** The recursion terminates because each part of a path is shorter than the whole. */
    private PathResult search(Version from, Version to) {
        Map<Version, PathResult> ends = found.computeIfAbsent(from, v -> new TreeMap<>());
        PathResult before = ends.get(to);
        if (before != null) {
            return before;
        }
        List<SteppingStone> stones = recipe.versioning().path().steppingStones().stream()
                .filter(stone -> stone.between(from, to))
                .sorted(Comparator.comparing(SteppingStone::via))
                .toList();
        PathResult result = stones.isEmpty() ? hops.direct(from, to) : over(stones, from, to);
        ends.put(to, result);
        return result;
    }

    private PathResult over(List<SteppingStone> stones, Version from, Version to) {
        SteppingStone stone = stones.get(0);
        List<Version> candidates = new ArrayList<>(known.installableBetween(from, to));
        candidates.removeIf(v -> !v.beginsWith(stone.via()));
        if (candidates.isEmpty()) {
            return missing(stones, from, to);
        }
        List<PathResult> tried = new ArrayList<>();
        for (int i = candidates.size() - 1; i >= Math.max(0, candidates.size() - MAX_CANDIDATES); i--) {
            PathResult whole = join(search(from, candidates.get(i)), candidates.get(i), to);
            if (whole instanceof Found) {
                return whole;
            }
            tried.add(whole);
        }
        return tried.get(0);
    }

    private PathResult join(PathResult first, Version middle, Version to) {
        if (!(first instanceof Found start)) {
            return first;
        }
        PathResult second = search(middle, to);
        if (!(second instanceof Found end)) {
            return second;
        }
        List<Hop> all = new ArrayList<>(start.hops());
        all.addAll(end.hops());
        return new Found(all);
    }

    private Refused missing(List<SteppingStone> stones, Version from, Version to) {
        SteppingStone stone = stones.get(0);
        String via = stone.via().text();
        List<String> all = stones.stream()
                .map(SteppingStone::via)
                .distinct()
                .map(Version::text)
                .toList();
        String rest = all.size() == 1 ? "" : " (full path: " + String.join(", ", all) + ", " + to + ")";
        return new Refused(
                RefusalCode.PATH_FORBIDDEN,
                recipe.name() + " upgrades from " + from + " to " + to + " only via " + via
                        + (stone.why().isEmpty() ? "" : ": " + stone.why())
                        + "; that release is not in the catalogue: add it ('rota releases add " + recipe.name() + " "
                        + via + " --file FILE') and upgrade to it first"
                        + rest,
                all);
    }
}
