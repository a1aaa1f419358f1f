package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.Parameter;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.inventory.ObservedModule;
import dev.rota.coordinator.domain.inventory.ObservedModules;
import dev.rota.coordinator.plan.PlanInputs;
import java.util.Optional;

/** Keeps a patch from installing another release of the product, which would bypass the upgrade path, the checks and the review. */
record ProductPackages(PlanInputs in) {
    /** Marks such updates in a node's list as kept back. New package revisions of the same release remain. */
    ObservedModules keptBack(String node, ObservedModules listed) {
        return new ObservedModules(
                listed.code(),
                listed.modules().stream()
                        .map(p -> reason(node, p)
                                .map(why -> new ObservedModule(
                                        p.name(),
                                        p.loaded(),
                                        p.installed(),
                                        p.offered(),
                                        ObservedModule.Change.NONE,
                                        why,
                                        p.listed(),
                                        p.owner()))
                                .orElse(p))
                        .toList(),
                listed.problems());
    }

    /** Why an update is kept back, if it is. */
    Optional<String> reason(String node, ObservedModule update) {
        Optional<Version> next = upstream(update.installed());
        return Optional.ofNullable(in.observations().get(node))
                .flatMap(in::installed)
                .flatMap(running -> upstream(update.loaded())
                        // A package whose installation was interrupted has no version.
                        .or(() -> Optional.of(running).filter(v -> isMainPackage(update.name())))
                        .filter(v -> v.compareNumbers(running) == 0))
                .filter(v -> update.change() == ObservedModule.Change.CODE
                        && !next.equals(Optional.of(v))
                        && belongsToProduct(update.name(), v))
                .map(v -> "kept at " + v + ", because a patch installs no other release of "
                        + in.recipe().name() + "; use 'rota upgrade "
                        + in.cluster().name() + " --to "
                        + next.map(Version::text).orElse("VERSION") + "'");
    }

    /** Decides for a package that has the product's version. A match of three version numbers is assumed not to be a coincidence. */
    private boolean belongsToProduct(String name, Version version) {
        Recipe recipe = in.recipe();
        return !recipe.name().equals(Recipes.SYSTEM)
                && (version.parts().size() > 2
                        || name.contains(recipe.name())
                        || packageName().filter(name::contains).isPresent());
    }

    private boolean isMainPackage(String name) {
        return name.equals(in.recipe().name()) || packageName().equals(Optional.of(name));
    }

    private Optional<String> packageName() {
        return Optional.ofNullable(in.recipe().parameters().get("package"))
                .flatMap(Parameter::defaultValue)
                .filter(name -> !name.isEmpty());
    }

    private static Optional<Version> upstream(String packageVersion) {
        return Version.tryParse(packageVersion.replaceFirst("^(?:\\d+:)?(\\d+(?:\\.\\d+)*).*", "$1"));
    }
}
