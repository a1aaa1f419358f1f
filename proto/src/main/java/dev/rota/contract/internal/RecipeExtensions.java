package dev.rota.contract.internal;

/**
 * The recipe keys that were introduced after release 1.2.0. A new key becomes a component of this record, so that the public constructors of
 * {@code Recipe} stay as they are.
 */
public record RecipeExtensions() {

    /** For a recipe that uses none of these keys. */
    public static final RecipeExtensions NONE = new RecipeExtensions();
}
