package dev.rota.contract.recipe;

import java.util.regex.Pattern;

/**
 * Names the products of the generic Compose recipe. Each application is a product {@code compose.NAME}, and so has its own catalogue,
 * notes and estimates. No recipe file can have such a name. Clusters that name the recipe {@code compose} itself share one product.
 */
public final class ComposeProducts {
    private static final String SHARED = "compose";
    private static final Pattern APPLICATION = Pattern.compile(SHARED + "\\.[a-z0-9][a-z0-9_-]{0,62}");

    private ComposeProducts() {}

    /** The product of the application with this name. */
    public static String of(String application) {
        return SHARED + "." + application;
    }

    /** The name of a product's application; any other product's own name. */
    public static String application(String product) {
        return isApplication(product) ? product.substring(SHARED.length() + 1) : product;
    }

    public static boolean isApplication(String product) {
        return APPLICATION.matcher(product).matches();
    }

    /** Whether the product is operated by the generic recipe. */
    public static boolean isGeneric(String product) {
        return product.equals(SHARED) || isApplication(product);
    }
}
