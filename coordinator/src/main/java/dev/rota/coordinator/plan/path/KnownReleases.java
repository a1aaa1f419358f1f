package dev.rota.coordinator.plan.path;

import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.PathRule;
import dev.rota.contract.version.PathRule.By;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The ordered releases known from the recipe and the catalogue, excluding prereleases. */
public final class KnownReleases {
    private final PathRule rule;
    private final int seriesParts;
    private final NavigableSet<Version> all = new TreeSet<>();
    private final NavigableSet<Version> installable = new TreeSet<>();
    private final NavigableSet<Version> withdrawn = new TreeSet<>();

    public KnownReleases(Recipe recipe, Collection<Version> catalogue) {
        this(recipe, catalogue, List.of());
    }

    /** A withdrawn release cannot be installed, but still counts as skipped because later releases include its changes. */
    KnownReleases(Recipe recipe, Collection<Version> catalogue, Collection<Version> withdrawn) {
        this.rule = recipe.versioning().path();
        this.seriesParts = recipe.versioning().seriesParts();
        catalogue.stream().filter(Version::released).forEach(installable::add);
        withdrawn.stream().filter(Version::released).forEach(this.withdrawn::add);
        all.addAll(installable);
        all.addAll(this.withdrawn);
        rule.releases().stream().filter(Version::released).forEach(all::add);
    }

    /** A version as the catalogue writes it, or else the recipe: a product may report its release 26.07 as 26.7.0. */
    public static Version spelling(Version version, Collection<Release> catalogue, Recipe recipe) {
        return Stream.concat(catalogue.stream().map(Release::version), recipe.versioning().path().releases().stream())
                .filter(version::equals)
                .findFirst()
                .orElse(version);
    }

    /** Releases between two versions, in ascending order, whichever of the two is older. */
    List<Version> between(Version one, Version other) {
        return inside(all, one, other);
    }

    /** Releases of the catalogue between two versions. */
    List<Version> installableBetween(Version one, Version other) {
        return inside(installable, one, other);
    }

    /** Releases of the catalogue newer than a version, in ascending order. */
    List<Version> installableAbove(Version version) {
        return List.copyOf(installable.tailSet(version, false));
    }

    boolean installable(Version version) {
        return installable.contains(version);
    }

    boolean withdrawn(Version version) {
        return withdrawn.contains(version);
    }

    private static List<Version> inside(NavigableSet<Version> versions, Version one, Version other) {
        boolean up = one.compareTo(other) < 0;
        return one.equals(other)
                ? List.of()
                : List.copyOf(versions.subSet(up ? one : other, false, up ? other : one, false));
    }

    /** The releases that a hop skips, or the series if the recipe steps by series. */
    List<Version> skipped(Version from, Version to) {
        if (rule.by() == By.RELEASE) {
            return between(from, to);
        }
        return between(from, to).stream()
                .filter(v -> !v.sameSeries(from, seriesParts) && !v.sameSeries(to, seriesParts))
                .map(v -> v.series(seriesParts))
                .distinct()
                .toList();
    }

    /**
     * Whether the recipe lists both versions, so that no unknown release can lie between them. If it steps by series, two versions of one
     * series also qualify.
     */
    public boolean listed(Version from, Version to) {
        return rule.by() == By.RELEASE
                ? rule.releases().contains(from) && rule.releases().contains(to)
                : from.sameSeries(to, seriesParts) || (listsSeries(from) && listsSeries(to));
    }

    private boolean listsSeries(Version version) {
        return rule.releases().stream().anyMatch(v -> v.sameSeries(version, seriesParts));
    }

    /** The newest release of the catalogue that begins with these numbers. */
    Optional<Version> newest(Version lead) {
        return installable.descendingSet().stream()
                .filter(v -> v.beginsWith(lead))
                .findFirst();
    }
}
