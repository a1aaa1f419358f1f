package dev.rota.coordinator.plan.self;

import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.inventory.ObservedModule;
import dev.rota.coordinator.domain.inventory.ObservedModules;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How Rota is installed on a host, according to the {@code modules.list} query of the recipe {@code rota}.
 *
 * @param platform the package's format and architecture, such as {@code deb amd64}
 * @param installed the package's version, which may differ from the one that runs
 * @param coordinator the name of the coordinator that runs from the package, or empty
 * @param process identifies an agent process that serves several nodes, or empty
 * @param obstacle why the agent cannot upgrade the host, or empty
 */
record RotaInstallation(
        String platform, Optional<Version> installed, String coordinator, String process, String obstacle) {
    /** Parses an agent's answer. {@code answer} is null if the agent gave none. */
    static RotaInstallation of(@Nullable ObservedModules answer) {
        if (answer == null) {
            return unusable("its agent did not report how Rota is installed");
        }
        if (StepCode.RECIPE_MISMATCH.name().equals(answer.code())) {
            return unusable("its agent has another recipe 'rota' than the coordinator");
        }
        return answer.module("package")
                .map(found -> new RotaInstallation(
                        found.detail(),
                        Version.tryParse(found.installed()),
                        answer.module("coordinator").map(ObservedModule::detail).orElse(""),
                        answer.module("process").map(ObservedModule::detail).orElse(""),
                        ""))
                .orElseGet(() -> unusable(
                        answer.problems().isEmpty() ? "it has no package rota" : String.join("; ", answer.problems())));
    }

    private static RotaInstallation unusable(String obstacle) {
        return new RotaInstallation("", Optional.empty(), "", "", obstacle);
    }
}
