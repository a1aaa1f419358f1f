package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.action.Work;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.port.release.ReleaseSettings;
import dev.rota.coordinator.runtime.loop.Refusal;

/** The planners know no sources. Where one asks for a release to be added, this offers to fetch it, if the cluster can have a source. */
public record FetchAdvice(ReleaseSettings settings, Recipe recipe) {

    /** The fetch of an upgrade's target also adds the releases on its path. */
    public Refusal addedTo(Refusal refusal, PlanRequest request) {
        if (refusal.missingRelease().isEmpty() || !mayHaveSource()) {
            return refusal;
        }
        String version = request.operation() instanceof OperationRequest.Upgrade upgrade
                ? upgrade.to().text()
                : refusal.missingRelease();
        return refusal.with(
                "To get it from the cluster's source, run 'rota releases fetch " + request.cluster() + " " + version
                        + "'",
                refusal.remedy());
    }

    /** Only the nodes know whether they run a package or an image, and a plan contacts no source. */
    private boolean mayHaveSource() {
        return settings.mirror().isPresent()
                || !recipe.installation().releases().sources().isEmpty()
                || Compose.supports(recipe)
                || recipe.phases().values().stream()
                        .flatMap(phase -> phase.actions().stream())
                        .anyMatch(action -> action.work() instanceof Work.Packages);
    }
}
