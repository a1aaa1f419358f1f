package dev.rota.chaos;

import static dev.rota.demo.Points.BEGIN;
import static dev.rota.demo.Points.END;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.rota.demo.ejabberd.Nodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Hazards in which a step fails, each with a different cause. */
final class StepHazards {
    private StepHazards() {}

    static List<Hazard> all() {
        return List.of(
                startFails(),
                startFailsUnderPolicy(),
                joinHangs(),
                joinHangsAndGoesBack(),
                killedAfterJoin(),
                diskFullWhileUnpacking(),
                backupUnreadable(),
                poweredOff(),
                artifactOfAnotherVersion(),
                artifactChanged());
    }

    private static Path configuration(ChaosStage rig, String node) {
        return rig.node(node).config().resolve("ejabberd.yml");
    }

    private static Path good(ChaosStage rig, String node) {
        return rig.node(node).config().resolve("ejabberd.yml.good");
    }

    /** Adds an unknown option. A running node is unaffected, but a starting one logs the error and exits. */
    static void breakConfiguration(ChaosStage rig, String node) throws IOException {
        Files.copy(configuration(rig, node), good(rig, node), StandardCopyOption.REPLACE_EXISTING);
        Files.writeString(configuration(rig, node), "no_such_option: true\n", StandardOpenOption.APPEND);
    }

    static void mendConfiguration(ChaosStage rig, String node) throws IOException {
        Files.copy(good(rig, node), configuration(rig, node), StandardCopyOption.REPLACE_EXISTING);
    }

    private static Hazard startFails() {
        return Hazard.named("start-fails", "an invalid configuration prevents the node from starting")
                .at("start", "n2", BEGIN, rig -> breakConfiguration(rig, "n2"))
                .held("STEP_FAILED", "n2", "start", "n2")
                .shows("no_such_option")
                .remedy("correct ejabberd.yml of n2", rig -> mendConfiguration(rig, "n2"))
                .build();
    }

    private static Hazard joinHangs() {
        return Hazard.named("join-hangs", "the join hangs")
                .at("join", "n2", BEGIN, rig -> rig.lies().tell(rig.node("n2"), "foreground", "sleep 600"))
                .held("STEP_TIMED_OUT", "n2", "join", "n2")
                .remedy(
                        "remove what blocks the join",
                        rig -> rig.lies().tellTruth(rig.nodes().all()))
                .build();
    }

    /** Only the new release rejects the option, so the previous one still starts. */
    private static Hazard startFailsUnderPolicy() {
        return Hazard.named("start-fails-policy", "the new release does not start, and the plan says rollback-node")
                .plan("--on-failure", "rollback-node")
                .before(rig ->
                        rig.product().injectFault("start", "n2", rig.product().defaultTarget()))
                .held(Result.BACK, "n2", "start", "n2")
                .remedy(
                        "correct the configuration of n2 for the new release",
                        rig -> rig.product().heal())
                .ending(Hazard.Ending.POLICY)
                .build();
    }

    private static Hazard joinHangsAndGoesBack() {
        return Hazard.named("join-hangs-back", "the join hangs, and the operator rolls the node back")
                .at("join", "n1", BEGIN, rig -> rig.lies().tell(rig.node("n1"), "foreground", "sleep 600"))
                .held("STEP_TIMED_OUT", "n1", "join", "n1")
                .remedy(
                        "remove what blocks the join",
                        rig -> rig.lies().tellTruth(rig.nodes().all()))
                .ending(Hazard.Ending.ROLLBACK)
                .build();
    }

    private static Hazard killedAfterJoin() {
        return Hazard.named("killed-after-join", "kill -9 of the node right after it has joined")
                .at("join", "n3", END, rig -> Nodes.kill(rig.node("n3")))
                .held("STEP_FAILED", "n3", "verify", "n3", "is not running")
                .remedy("ejabberdctl start on n3", rig -> rig.start(rig.node("n3")))
                .build();
    }

    private static Hazard diskFullWhileUnpacking() {
        return Hazard.named("disk-full-unpacking", "the disk floor is reached while the release is unpacked")
                .needsDisks()
                .before(rig -> {
                    remove(rig.node("n1").release(rig.product().defaultTarget()));
                    Disks.fill(rig.node("n1"), 205 * Disks.MB);
                })
                .held("STEP_FAILED", "n1", "stage", "n1")
                .shows("DISK_FULL")
                .remedy("free disk space on n1", rig -> Disks.empty(rig.node("n1")))
                .build();
    }

    private static Hazard backupUnreadable() {
        return Hazard.named("backup-unreadable", "the backup ejabberd wrote is truncated before it is archived")
                .before(
                        rig -> rig.lies()
                                .tell(
                                        rig.node("n1"),
                                        "backup",
                                        "\"$real\" \"$@\"; code=$?; for last; do :; done; truncate -s -700 \"$last\"; exit $code"))
                .held("STEP_FAILED", "n1", "backup", "n1")
                .shows("backup")
                .remedy(
                        "fix what truncates files on n1",
                        rig -> rig.lies().tellTruth(rig.nodes().all()))
                .build();
    }

    private static Hazard poweredOff() {
        return Hazard.named(
                        "powered-off",
                        "kill -9 of node and agent in the node's turn; both stay down until the host is started")
                .at("join", "n2", BEGIN, rig -> {
                    rig.rota().killAgent("n2");
                    Nodes.kill(rig.node("n2"));
                })
                .held("AGENT_SILENT", "n2", "join", "n2")
                .remedy("start the host of n2, and with it the agent", rig -> rig.startAgent(rig.node("n2")))
                .build();
    }

    private static Hazard artifactOfAnotherVersion() {
        return Hazard.named("wrong-artifact-version", "another release's artifact was added under the target's number")
                .before(rig -> rig.exchange(rig.product().installedVersion()))
                .held("STEP_FAILED", Hazard.ANY, "check", "23.01")
                .remedy("", rig -> {})
                .ending(Hazard.Ending.ABORT_AND_REPLACE)
                .build();
    }

    private static Hazard artifactChanged() {
        return Hazard.named("wrong-artifact-digest", "the installed release does not match the artifact")
                .at("install", "n1", END, rig -> {
                    Path marker = rig.node("n1")
                            .release(rig.product().defaultTarget())
                            .resolve(".rota-artifact");
                    Files.copy(marker, rig.directory().resolve("rota-artifact"), StandardCopyOption.REPLACE_EXISTING);
                    Files.writeString(marker, "0".repeat(64) + "\n");
                })
                .held("ARTIFACT_WRONG", "n1", "verify", "000000000000")
                .remedy(
                        "restore the release directory of n1",
                        rig -> Files.copy(
                                rig.directory().resolve("rota-artifact"),
                                rig.node("n1")
                                        .release(rig.product().defaultTarget())
                                        .resolve(".rota-artifact"),
                                StandardCopyOption.REPLACE_EXISTING))
                .build();
    }

    private static void remove(Path directory) throws IOException {
        if (Files.exists(directory)) {
            MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }
}
