package dev.rota.coordinator.plan.upgrade;

import dev.rota.coordinator.domain.inventory.AddOn;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Names the add-ons that an upgrade will disable. One that users log in through needs an operator's decision. */
public final class AddOnWarnings {
    private AddOnWarnings() {}

    /** The plan with those warnings and manual steps. */
    public static Plan added(Plan plan, Map<String, NodeObservation> survey) {
        if (!(plan.operation() instanceof Operation.Upgrade)) {
            return plan;
        }
        SortedMap<String, AddOn> outdated = new TreeMap<>();
        survey.values().stream()
                .flatMap(o -> o.survey().stream())
                .flatMap(found -> found.addOns().stream())
                .filter(addOn -> addOn.supports(plan.from()) && !addOn.supports(plan.to()))
                .forEach(addOn -> outdated.putIfAbsent(addOn.name(), addOn));
        if (outdated.isEmpty()) {
            return plan;
        }
        List<ManualStep> steps = new ArrayList<>(plan.evidence().manual());
        // All decisions are due before the first change, because a later hop would find the service half upgraded.
        int start = ManualSteps.firstEffect(plan.batches());
        outdated.values().stream()
                .filter(AddOn::login)
                .forEach(addOn -> steps.add(new ManualStep(
                        "",
                        start,
                        "decide about " + addOn.name() + ": users who log in through it may be locked out",
                        List.of(
                                "Its installed version supports releases up to " + addOn.newest()
                                        + ". The upgrade disables it, unless it finds a version for " + plan.to() + ".",
                                "Confirm if such a version is available to the nodes, or if nobody needs it. Otherwise abort the rollout."),
                        Optional.empty())));
        return plan.withManual(steps)
                .withWarnings(List.of("these add-ons do not support " + plan.to()
                        + ", and are disabled unless the upgrade finds a newer version: "
                        + String.join(", ", outdated.keySet())));
    }
}
