package dev.rota.coordinator.app.recovery;

import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.access.Revocation;
import dev.rota.coordinator.ledger.CoordinatorState;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.List;

/** Tells the operator what a restore or recovery has lost, and how to finish it. */
final class NextSteps {
    private NextSteps() {}

    /** Prints the advice; {@code lost} describes the changes that the state may lack. */
    static void print(PrintWriter out, ConfigOutline config, CoordinatorState state, String lost) {
        out.println();
        out.println(lost + " are lost: rollouts, releases, nodes, windows, freezes, approvals and audit events.");
        out.println("All join tokens were deleted. The agents report the revocations of nodes when they connect.");
        state.registry()
                .access()
                .revocationOf(Principal.ALL_OPERATORS)
                .ifPresent(all -> printRevoked(out, config, all));
        List<String> missing = Backup.expectedArtifacts(state, true).stream()
                .filter(sha256 -> !Files.exists(BackupLayout.artifact(config.data(), sha256)))
                .toList();
        if (!missing.isEmpty()) {
            out.println("Upload these missing files again: " + BackupReport.artifacts(state, missing));
        }
        if (!Files.exists(DataLayout.authority(config.data()))) {
            out.println("This coordinator has no certificate authority. Unless you use a company PKI, copy ca/ into "
                    + config.data() + " from a backup that has it.");
        }
        out.println();
        out.println(
                "All rollouts and scripts are on hold. A node in mid-turn finishes it, unless an agent has run steps");
        out.println("that the journal lacks; such a rollout can only be aborted.");
        RecoveryHold.active(state)
                .forEach(rollout -> out.println("  rollout " + rollout.id() + " is "
                        + rollout.status().label() + ": see 'rota why " + rollout.id()
                        + "', then continue or abort it"));
        state.runs()
                .unfinished()
                .forEach(run -> out.println("  script " + run.script().name() + " would continue at step "
                        + run.number() + ": if it got further, run 'rota run abort "
                        + run.script().name() + "'"));
        state.runs()
                .standing()
                .keySet()
                .forEach(name -> out.println("  script " + name
                        + " runs in each opening: if it has already run in the current one, run 'rota run pause " + name
                        + "'"));
        out.println();
        out.println("Next:");
        out.println("  - Start the coordinator, and wait until 'rota status' shows every agent as connected.");
        out.println("  - Repeat the lost changes.");
        out.println("  - Run 'rota doctor' for each cluster, then 'rota hold --release'.");
        if (!config.peers().isEmpty()) {
            out.println(
                    "  - Start each other coordinator with an empty journal, and run 'rota coordinators add NAME'.");
            out.println("    On a new host, use the command that 'rota tokens create --coordinator NAME' prints.");
        }
    }

    private static void printRevoked(PrintWriter out, ConfigOutline config, Revocation all) {
        out.println();
        out.println("All operators" + (all.kept().isEmpty() ? "" : " but " + String.join(", ", all.kept()))
                + " are revoked, with their approvals and scripts. An admin admits them");
        out.println("again with 'rota tokens create'. If no admin is left, run this here:");
        out.println("  rota-coordinator issue operator NAME --role admin --data " + config.data() + " --out DIR");
    }
}
