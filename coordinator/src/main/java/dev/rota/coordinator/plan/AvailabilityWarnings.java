package dev.rota.coordinator.plan;

import dev.rota.contract.Phase;
import dev.rota.contract.Recipe;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Warnings about nodes that are down when a plan is made. */
public final class AvailabilityWarnings {
    private AvailabilityWarnings() {}

    /** For a plan that works on these nodes. */
    public static List<String> of(PlanInputs in, List<Inventory.Node> nodes, boolean upgrade) {
        List<String> warnings = new ArrayList<>();
        String omitted = Recipe.Availability.NEED_PRODUCT.stream()
                .filter(phase ->
                        in.recipe().phases().containsKey(phase) && !in.recipe().worksWhileStopped(phase))
                .map(Phase::label)
                .collect(Collectors.joining(", "));
        List<String> stopped = in.stopped();
        nodes.stream()
                .filter(n -> stopped.contains(n.name()))
                .forEach(n -> warnings.add(n.name() + " is stopped at " + in.version(n) + " and will be started"
                        + (omitted.isEmpty() ? "" : "; its turn omits " + omitted)));
        if (upgrade && !in.absent().isEmpty()) {
            warnings.add("keep " + NameLists.text(in.absent())
                    + " stopped until upgraded too, unless the old release may run beside the new one");
        }
        in.quorum()
                .filter(q -> in.recipe().availability().quorum()
                        && q.unobserved().size() > in.absent().size())
                .ifPresent(q -> warnings.add("members that are not in the inventory count as down and stay unchanged: "
                        + NameLists.text(q.unobserved())));
        return warnings;
    }
}
