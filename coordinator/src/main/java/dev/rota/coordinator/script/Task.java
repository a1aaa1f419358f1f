package dev.rota.coordinator.script;

import dev.rota.contract.OperationKind;
import dev.rota.contract.Version;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanRequest;
import java.time.Duration;
import java.util.Optional;

/** The work of a script step: an operation, manual task, check, announcement or pause. */
public sealed interface Task {
    /** The maximum length of the text used in a step's name, in characters. */
    int MAX_NAME = 60;

    /** The task's keyword in scripts. */
    String label();

    /** A short description. */
    String name();

    /** Makes a plan and applies it. */
    record Operation(PlanRequest request) implements Task {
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
            return request.operation().release();
        }

        /** A copy without a window. */
        Operation unbound() {
            return new Operation(request.with(request.options().unbound()));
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
                            return cluster() + " to " + r.to();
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
                        public String restart(OperationRequest.Restart r) {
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
        return line.length() > MAX_NAME ? line.substring(0, MAX_NAME) + "..." : line;
    }
}
