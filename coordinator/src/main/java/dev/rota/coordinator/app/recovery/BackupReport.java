package dev.rota.coordinator.app.recovery;

import dev.rota.coordinator.app.common.ExitCode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.ledger.CoordinatorState;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;

/** Describes a verified backup, and the artifacts that are missing from it or from a data directory. */
final class BackupReport {
    private BackupReport() {}

    /** Prints the contents of a backup. One that lacks an artifact can be restored, but counts as a failure. */
    static ExitCode print(Backup backup, Path file, CommandLine command) {
        BackupManifest manifest = backup.manifest();
        CoordinatorState state = backup.state().state();
        List<String> missing = backup.missingArtifacts();
        PrintWriter out = command.getOut();
        out.println(file + (missing.isEmpty() ? ": verified" : ": intact, but incomplete"));
        out.println("  coordinator  " + manifest.coordinator() + ", version " + manifest.version());
        out.println("  created      " + manifest.createdAt());
        out.println("  journal      term " + manifest.term() + ", index " + manifest.index());
        out.println("  rollouts     " + state.rollouts().size() + ", active: "
                + RecoveryHold.active(state).size());
        out.println(
                "  releases     " + state.releases().size() + (manifest.artifacts() ? "" : ", without their files"));
        out.println("  authority    "
                + (backup.hasAuthority()
                        ? "included; protect this file like the key"
                        : "not on this coordinator; also back up the host that has it"));
        if (missing.isEmpty()) {
            return ExitCode.OK;
        }
        command.getErr()
                .println("error: the backup lacks files that were missing or damaged on the coordinator: "
                        + artifacts(state, missing) + ". If they were just added or removed, repeat the backup."
                        + " Otherwise upload them again");
        return ExitCode.INTERNAL;
    }

    /** Names artifacts by what refers to them. */
    static String artifacts(CoordinatorState state, List<String> digests) {
        return NameLists.text(
                digests.stream().map(sha256 -> artifact(state, sha256)).toList());
    }

    private static String artifact(CoordinatorState state, String sha256) {
        return state.releases().values().stream()
                .filter(release -> release.artifact().sha256().equals(sha256))
                .map(release -> "release " + release.product() + " " + release.version())
                .findFirst()
                .or(() -> state.notes().values().stream()
                        .flatMap(List::stream)
                        .filter(note -> note.sha256().equals(sha256))
                        .map(note -> "note " + note.path())
                        .findFirst())
                .orElse("artifact " + sha256);
    }
}
