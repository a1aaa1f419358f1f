package dev.rota.coordinator.script;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.text.Text;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanRequest;
import java.time.Duration;
import java.util.Optional;

/** The work of a script step: an operation, command, manual task, check, announcement or pause. */
public sealed interface Task {
    /** The maximum length of the text used in a step's name, in characters. */
    int MAX_NAME = 60;

    /** The task's keyword in scripts. */
    String label();

    /** A short description. */
    String name();

    /**
     * Makes a plan and applies it.
     *
     * @param toLatest it is an upgrade whose version is chosen when the step starts, so that the request's version means nothing
     */
    record Operation(PlanRequest request, boolean toLatest) implements Task {

        /** The word for that choice in scripts. */
        public static final String LATEST = "latest";

        public Operation(PlanRequest request) {
            this(request, false);
        }

        /** Rejects operations that scripts cannot run. */
        public Operation {
            if (!request.operation().kind().scriptable()) {
                throw new IllegalArgumentException(
                        "a script cannot run a " + request.operation().kind().label());
            }
        }

        public OperationKind kind() {
            return request.operation().kind();
        }

        public String cluster() {
            return request.cluster();
        }

        /** The catalogue release it needs. */
        public Optional<Version> release() {
            return request.operation().release().filter(version -> !toLatest);
        }

        /** The upgrade to the version that {@code latest} has turned out to be. */
        public Operation to(Version version) {
            OperationRequest.Upgrade u = (OperationRequest.Upgrade) request.operation();
            return new Operation(new PlanRequest(
                    cluster(),
                    new OperationRequest.Upgrade(version, u.allowDowngrade(), u.assume(), u.overrideNotes(), u.again()),
                    request.options(),
                    request.dryRun()));
        }

        /** A copy without a window. */
        Operation unbound() {
            return new Operation(request.with(request.options().unbound()), toLatest);
        }

        @Override
        public String label() {
            return kind().label();
        }

        @Override
        public String name() {
            return label() + " "
                    + request.operation().accept(new OperationRequest.Visitor<String, RuntimeException>() {
                        @Override
                        public String upgrade(OperationRequest.Upgrade r) {
                            return cluster() + " to " + (toLatest ? LATEST : r.to());
                        }

                        @Override
                        public String rollback(OperationRequest.Rollback r) {
                            return r.rollout();
                        }

                        @Override
                        public String restore(OperationRequest.Restore r) {
                            return r.node();
                        }

                        @Override
                        public String rejoin(OperationRequest.Rejoin r) {
                            return String.join(", ", r.nodes());
                        }

                        @Override
                        public String restart(OperationRequest.Restart r) {
                            return cluster();
                        }

                        @Override
                        public String backup(OperationRequest.Backup r) {
                            return cluster();
                        }

                        @Override
                        public String reconfigure(OperationRequest.Reconfigure r) {
                            return cluster();
                        }

                        @Override
                        public String reload(OperationRequest.Reload r) {
                            return (r.names().isEmpty() ? "" : begin(String.join(", ", r.names())) + " on ")
                                    + cluster()
                                    + r.release().map(v -> " from " + v).orElse("");
                        }

                        @Override
                        public String patch(OperationRequest.Patch r) {
                            return cluster() + (r.securityOnly() ? ", security updates only" : "");
                        }
                    });
        }
    }

    /**
     * Runs a command of a host's configuration.
     *
     * @param undo the command that reverts it whenever the run ends or waits; empty for none
     * @param cluster the cluster whose selected nodes run it in turn; empty if the leader does
     */
    record Command(String command, String undo, String cluster, NodeSelection selection) implements Task {

        public boolean hasUndo() {
            return !undo.isEmpty();
        }

        public boolean onNodes() {
            return !cluster.isEmpty();
        }

        @Override
        public String label() {
            return "run";
        }

        @Override
        public String name() {
            return "run " + command + (onNodes() ? " on " + cluster : "");
        }
    }

    /** Work that an operator does and then confirms. */
    record Manual(String text) implements Task {
        @Override
        public String label() {
            return "manual";
        }

        @Override
        public String name() {
            return "manual: " + begin(text);
        }
    }

    /** Fails unless the check passes. */
    record Check(CheckTarget question) implements Task {
        @Override
        public String label() {
            return "check";
        }

        @Override
        public String name() {
            return "check " + question.what();
        }
    }

    /** Sends a notification. */
    record Announcement(String text) implements Task {
        @Override
        public String label() {
            return "announce";
        }

        @Override
        public String name() {
            return "announce: " + begin(text);
        }
    }

    /** Waits for a fixed time. */
    record Pause(Duration time) implements Task {
        @Override
        public String label() {
            return "wait";
        }

        @Override
        public String name() {
            long seconds = time.toSeconds();
            return "wait " + (seconds % 60 == 0 ? seconds / 60 + "m" : seconds + "s");
        }
    }

    private static String begin(String text) {
        String line = text.lines().findFirst().orElse("");
        return Text.excerpt(line, MAX_NAME);
    }
}
