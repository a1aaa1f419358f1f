package dev.rota.agent.action.compose.rule;

import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Operations on sets of service names. The results are sorted, so that every decision is repeatable. */
public final class ServiceSets {
    private ServiceSets() {}

    @SafeVarargs
    public static SortedSet<String> union(Collection<String>... sets) {
        SortedSet<String> all = new TreeSet<>();
        for (Collection<String> set : sets) {
            all.addAll(set);
        }
        return all;
    }

    public static SortedSet<String> only(Collection<String> services, Collection<String> allowed) {
        return where(services, allowed::contains);
    }

    public static SortedSet<String> except(Collection<String> services, Collection<String> excluded) {
        return where(services, name -> !excluded.contains(name));
    }

    public static SortedSet<String> where(Collection<String> services, Predicate<String> filter) {
        return services.stream().filter(filter).collect(Collectors.toCollection(TreeSet::new));
    }
}
