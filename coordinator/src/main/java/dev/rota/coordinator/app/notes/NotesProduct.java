package dev.rota.coordinator.app.notes;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Change;
import dev.rota.contract.version.PathRule;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.notes.ProductRules;
import dev.rota.coordinator.notes.RecipePhrases;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** A product's rules for reading notes, taken from its recipe. Products without a recipe use the general rules. */
final class NotesProduct {
    private NotesProduct() {}

    static ProductRules of(String product, Recipes recipes) {
        return recipes.find(product).<ProductRules>map(FromRecipe::new).orElseGet(() -> new Unknown(product));
    }

    /** The rules of a product without a recipe: it may be upgraded node by node, from any release to any later one. */
    private record Unknown(String name) implements ProductRules {
        @Override
        public RecipePhrases phrases() {
            return RecipePhrases.general(name);
        }

        @Override
        public boolean clustered() {
            return true;
        }

        @Override
        public boolean softWhenSilent(Version from, Version to, boolean stops) {
            return true;
        }

        @Override
        public Optional<String> skips(Version from, Version to, SortedSet<Version> known) {
            return Optional.empty();
        }
    }

    private record FromRecipe(Recipe recipe) implements ProductRules {
        @Override
        public RecipePhrases phrases() {
            return RecipePhrases.of(recipe);
        }

        @Override
        public boolean clustered() {
            return recipe.clustering().clustered();
        }

        @Override
        public boolean softWhenSilent(Version from, Version to, boolean stops) {
            return recipe.upgrades()
                    .procedure()
                    .soft(Change.of(from, to, recipe.versioning().seriesParts()), stops);
        }

        /** Releases that the notes name as consecutive are one step. For other releases, the recipe decides. */
        @Override
        public Optional<String> skips(Version from, Version to, SortedSet<Version> known) {
            if (recipe.versioning().path().kind() != PathRule.Kind.CONSECUTIVE_FOR_SOFT) {
                return Optional.empty();
            }
            List<Version> named = between(from, to, known);
            boolean neighbours = named.isEmpty() && names(known, from) && names(known, to);
            List<Version> skipped = named.isEmpty() && !neighbours ? recipeSkips(from, to) : named;
            return skipped.isEmpty()
                    ? Optional.empty()
                    : Optional.of("upgrading from " + from + " to " + to + " skips "
                            + String.join(
                                    ", ", skipped.stream().map(Version::text).toList()));
        }

        private List<Version> recipeSkips(Version from, Version to) {
            List<Version> skipped =
                    between(from, to, new TreeSet<>(recipe.versioning().path().releases()));
            boolean series = recipe.versioning().path().by() == PathRule.By.SERIES;
            return skipped.stream()
                    .filter(v ->
                            !series || !v.sameSeries(from, recipe.versioning().seriesParts()))
                    .toList();
        }

        /** Patch releases of the target are part of the step. */
        private static List<Version> between(Version from, Version to, SortedSet<Version> releases) {
            return releases.stream()
                    .filter(v -> v.compareTo(from) > 0 && v.compareTo(to) < 0 && !v.beginsWith(to))
                    .toList();
        }

        private static boolean names(SortedSet<Version> known, Version version) {
            return known.stream().anyMatch(v -> v.beginsWith(version) || version.beginsWith(v));
        }
    }
}
