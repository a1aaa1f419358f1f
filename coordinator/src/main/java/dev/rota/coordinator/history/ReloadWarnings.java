package dev.rota.coordinator.history;

import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.plan.maintenance.DroppedFixes;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Warns of a reload that loads the code of an older release, or replaces a hot fix. An undo is meant to do that. */
public final class ReloadWarnings {
    private ReloadWarnings() {}

    public static Plan added(Plan plan, CoordinatorState state, Map<String, NodeObservation> survey) {
        if (!(plan.operation() instanceof Reload reload) || reload.rollbackOf().isPresent()) {
            return plan;
        }
        List<String> warnings = new ArrayList<>();
        state.releasesOf(plan.product()).stream()
                .filter(release -> loads(reload, release.artifact()))
                .filter(release -> release.version().compareTo(plan.from()) < 0)
                .forEach(release -> warnings.add(
                        "it loads older code: the files of " + release.version() + " into " + plan.from()));

        ReloadHistory history = ReloadHistory.of(state, plan.cluster());
        List<DroppedFixes.Fix> fixes = new ArrayList<>();
        reload.changes().forEach((node, changes) -> {
            for (Reload.Change change : changes) {
                boolean reported = Stream.ofNullable(survey.get(node))
                        .flatMap(seen -> seen.hotFixes().stream())
                        .anyMatch(fix ->
                                fix.name().equals(change.name()) && fix.digest().equals(change.before()));
                boolean replaces = !change.before().equals(change.after());
                if (replaces && (reported || cameFromReload(change, history, state))) {
                    fixes.add(new DroppedFixes.Fix(change.name(), node, change.before()));
                }
            }
        });
        if (!fixes.isEmpty()) {
            warnings.add(
                    "it removes these hot fixes, unless the new files contain them: " + new DroppedFixes(fixes).text());
        }
        return warnings.isEmpty() ? plan : plan.withWarnings(warnings);
    }

    /** Whether a reload has loaded the running code, other than from the installed release. Not every recipe reports hot fixes. */
    private static boolean cameFromReload(Reload.Change change, ReloadHistory history, CoordinatorState state) {
        return Stream.ofNullable(history.modules().get(change.name()))
                .flatMap(module -> module.loaded().stream())
                .filter(loaded -> loaded.digest().equals(change.before()))
                .flatMap(loaded -> state.rollout(loaded.by()).stream())
                .map(RolloutState::plan)
                .anyMatch(past ->
                        !loads(past.reload().orElseThrow(), past.hops().get(0).artifact()));
    }

    private static boolean loads(Reload reload, Release.ArtifactRef artifact) {
        return reload.artifact()
                .filter(file -> file.sha256().equals(artifact.sha256()))
                .isPresent();
    }
}
