package dev.rota.coordinator.plan.path;

import dev.rota.contract.version.Change;
import dev.rota.contract.version.MigrationChain.Migration;
import dev.rota.contract.version.Version;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One step of a path: it installs one release.
 *
 * @param change update or upgrade, by the product's series; a downgrade where that was asked for
 * @param skipped the skipped releases in ascending order, or the skipped series if the recipe steps by series
 * @param migrations scripts of the new release to run, in order
 */
public record Hop(Version from, Version to, Change change, List<Version> skipped, List<Migration> migrations) {
    public Hop {
        skipped = List.copyOf(skipped);
        migrations = List.copyOf(migrations);
    }

    /** The migrations as a recipe's template gets them: each with all its names, the newest first, separated by {@code |}. */
    public List<String> scripts() {
        return migrations.stream()
                .map(migration -> String.join("|", migration.names()))
                .collect(Collectors.toUnmodifiableList());
    }
}
