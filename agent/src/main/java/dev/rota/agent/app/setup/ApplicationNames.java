package dev.rota.agent.app.setup;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Gives each application a free name that is valid for a node, a cluster, a file and a product {@code compose.NAME}. */
public final class ApplicationNames {
    /** Leaves room for the prefix of the product and for a number. */
    private static final int MAX_LENGTH = 48;

    /** The coordinator plans its own upgrade under this name. */
    private final Set<String> taken = new HashSet<>(Set.of("self-upgrade"));

    public ApplicationNames(Collection<String> taken) {
        this.taken.addAll(taken);
    }

    /** Takes the first of these that is free, or else the first with a number. */
    public String take(List<String> wanted) {
        String name = Stream.concat(
                        wanted.stream().map(ApplicationNames::valid),
                        Stream.iterate(2, n -> n + 1).map(n -> valid(wanted.get(0)) + "-" + n))
                .filter(each -> !taken.contains(each))
                .findFirst()
                .orElseThrow();
        taken.add(name);
        return name;
    }

    /** The valid name that is nearest to the text. */
    public static String valid(String text) {
        String name =
                text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]+", "-").replaceFirst("^[_-]+", "");
        return name.isEmpty() ? "app" : name.substring(0, Math.min(name.length(), MAX_LENGTH));
    }
}
