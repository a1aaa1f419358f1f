package dev.rota.coordinator.service.request;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.runtime.loop.Refusal;
import java.util.Optional;

/** Validates the fields that operator requests have in common. */
public final class Requests {
    /** Longest free text of a request, in characters. */
    public static final int MAX_TEXT = 2000;

    private static final int MAX_REQUEST_ID = 100;
    private static final int MAX_VERSION = 128;

    private static final int MAX_REASON = 500;

    private Requests() {}

    public static Version version(String text) throws Refusal {
        text("a version", text, MAX_VERSION);
        String upstream = Version.upstream(text);
        Optional<String> loss = Version.truncation(upstream);
        if (loss.isPresent()) {
            throw usage(loss.get());
        }
        return Version.tryParse(upstream)
                .orElseThrow(() -> usage("'" + text + "' is not a version: expected numbers separated by dots"));
    }

    public static void requestId(String id) throws Refusal {
        if (id.isEmpty() || id.length() > MAX_REQUEST_ID) {
            throw usage("a request that changes something needs an id of 1 to " + MAX_REQUEST_ID + " characters");
        }
    }

    /** Checks that the product has a recipe. */
    public static void product(Recipes recipes, String name) throws Refusal {
        if (recipes.find(name).isEmpty()) {
            throw new Refusal(
                    Refusal.Kind.NOT_FOUND,
                    RefusalCode.NO_PRODUCT,
                    "there is no recipe for product '" + name + "'; known products: "
                            + String.join(
                                    ", ",
                                    recipes.all().stream().map(r -> r.name()).toList()));
        }
    }

    public static void text(String name, String value, int max) throws Refusal {
        if (value.length() > max) {
            throw usage(name + " of " + value.length() + " characters is too long, at most " + max + " are allowed");
        }
    }

    public static Refusal usage(String sentence) {
        return new Refusal(Refusal.Kind.USAGE, RefusalCode.USAGE, sentence);
    }

    /** The stripped reason that an operator gives for an action. */
    public static String reason(String given, String action) throws Refusal {
        String reason = given.strip();
        if (reason.isEmpty() || reason.length() > MAX_REASON) {
            throw usage(action + " needs a reason of 1 to " + MAX_REASON + " characters");
        }
        return reason;
    }
}
