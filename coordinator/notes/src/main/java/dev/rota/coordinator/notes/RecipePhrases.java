package dev.rota.coordinator.notes;

import dev.rota.contract.recipe.NoteRules;
import dev.rota.contract.recipe.Recipe;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A recipe's additions to the general rules for reading notes.
 *
 * @param names the product's names in its notes, in lower case; a version after one is a release of the product
 * @param bans patterns of words that forbid a soft upgrade
 * @param permissions patterns of words that allow one
 * @param schemaChangesNeedPermission whether a change of the schema must be said to be compatible with old nodes, because the
 *     product's procedure asks for an interruption otherwise
 */
public record RecipePhrases(
        Set<String> names, List<String> bans, List<String> permissions, boolean schemaChangesNeedPermission) {
    public RecipePhrases {
        names = Collections.unmodifiableSet(new TreeSet<>(names));
        bans = List.copyOf(bans);
        permissions = List.copyOf(permissions);
    }

    /** The general rules and those of a recipe. */
    public static RecipePhrases of(Recipe recipe) {
        NoteRules notes = recipe.notes();
        TreeSet<String> names = new TreeSet<>(notes.names());
        names.add(recipe.name());
        return new RecipePhrases(names, notes.bans(), notes.permissions(), notes.schemaChangesNeedPermission());
    }

    /** Only the general rules. */
    public static RecipePhrases general(String product) {
        return new RecipePhrases(Set.of(product), List.of(), List.of(), false);
    }
}
