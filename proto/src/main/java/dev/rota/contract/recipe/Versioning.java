package dev.rota.contract.recipe;

import dev.rota.contract.action.Query;
import dev.rota.contract.version.PathRule;
import java.util.Optional;

/**
 * The sections {@code version} and {@code path}: how a product's releases are identified, and in which order they are installed.
 *
 * @param seriesParts how many leading version components make a series
 * @param detect finds the running version
 * @param dataVersion finds the release whose format the data has, or its leading numbers; group {@code version}
 * @param path the required intermediate versions, and which steps may be soft
 */
public record Versioning(int seriesParts, Query detect, Optional<Query> dataVersion, PathRule path) {
    Versioning forRole(NodeRole role) {
        return new Versioning(seriesParts, role.detect().orElse(detect), dataVersion, path);
    }
}
