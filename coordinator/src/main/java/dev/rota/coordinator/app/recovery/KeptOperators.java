package dev.rota.coordinator.app.recovery;

import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import java.util.List;
import picocli.CommandLine.Option;

/** The operators for whom the person at the host vouches, because the journal may lack their revocation. */
final class KeptOperators {
    @Option(
            names = "--keep-operator",
            paramLabel = "NAME",
            description =
                    "An operator who has not been revoked since this state, and keeps their certificates, approvals and scripts. Repeatable. All others are revoked.")
    private List<String> names = List.of();

    /** Throws if one is no operator's name. */
    List<String> names() {
        return names.stream()
                .map(name -> new Identity.Operator(name, Role.VIEWER).name())
                .distinct()
                .toList();
    }
}
