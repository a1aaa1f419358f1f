package dev.rota.demo;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Simulates the operator during a rollout: confirms manual steps and repairs injected faults. Leaves any other hold in place. */
final class Operator {

    private static final String MANUAL_STEP = "MANUAL_STEP";

    private final Desk desk;
    private final String cluster;
    private final Optional<Fault> fault;
    private final boolean heal;
    private boolean faultSeen;
    private boolean healed;
    private final List<String> wrong = new ArrayList<>();

    /** A phase that is going to fail on a node. */
    record Fault(String node, String phase) {
        boolean caused(JsonObject hold) {
            // One node migrates the shared database, whichever node the fault names.
            return (phase.equals("migrate") || Json.text(hold, "node").equals(node))
                    && Json.text(hold, "phase").equals(phase);
        }
    }

    /** The operator's tools. */
    interface Desk {
        /** Runs a {@code rota} command, prints it with its output, and returns its exit code. */
        int rota(String... words) throws IOException, InterruptedException;

        /** The rollout as {@code rota rollouts show --output json} prints it. */
        JsonObject rollout() throws IOException, InterruptedException;

        /** Queries the nodes directly and prints their responses. */
        void askNodes() throws InterruptedException;

        /** Removes the injected fault. */
        void heal() throws IOException;

        /** Prints a status line. */
        void say(String line);
    }

    /**
     * Creates the operator of a cluster.
     *
     * @param fault the injected fault to expect
     * @param heal whether to repair the fault and resume the rollout
     */
    Operator(Desk desk, String cluster, Optional<Fault> fault, boolean heal) {
        this.desk = desk;
        this.cluster = cluster;
        this.fault = fault;
        this.heal = heal;
    }

    /** Applies a plan, and returns the exit code of the command that decided the outcome. */
    int execute(String plan) throws IOException, InterruptedException {
        int exit = desk.rota("apply", plan, "--wait");
        while (exit == Following.HELD) {
            JsonObject hold = Json.object(desk.rollout(), "hold");
            boolean expected = !healed && fault.filter(f -> f.caused(hold)).isPresent();
            faultSeen |= expected;
            desk.rota("why", cluster);
            desk.say("held (" + Json.text(hold, "code") + "): " + Json.text(hold, "sentence"));
            if (Json.text(hold, "code").equals(MANUAL_STEP)) {
                exit = confirm();
            } else if (expected && heal) {
                desk.askNodes();
                exit = mend();
            } else {
                desk.askNodes();
                desk.say(
                        expected
                                ? "the rollout stays held; with --heal the demo removes the fault and retries"
                                : "the rollout stays held: the demo did not expect this hold");
                break;
            }
        }
        if (exit == Following.ENDED_BADLY) {
            JsonObject back = Json.object(desk.rollout(), "rollback");
            faultSeen |= fault.filter(f -> Json.list(back, "nodes").toString().contains("\"" + f.node() + "\""))
                    .isPresent();
            desk.rota("why", cluster);
            desk.askNodes();
            if (!Json.text(back, "why").isEmpty()) {
                desk.say("cause of the rollback: " + Json.text(back, "why"));
            }
        }
        fault.filter(f -> !faultSeen)
                .ifPresent(
                        f -> wrong.add("expected phase " + f.phase() + " to fail on " + f.node() + ", but it did not"));
        return exit;
    }

    /** The deviations from the expected course of the rollout. */
    List<String> wrong() {
        return List.copyOf(wrong);
    }

    private int confirm() throws IOException, InterruptedException {
        desk.say("the demo confirms the manual steps, as an operator would after doing them");
        return then("confirm", cluster, "--all");
    }

    private int mend() throws IOException, InterruptedException {
        desk.heal();
        healed = true;
        return then("retry", cluster);
    }

    /** Answers a hold and follows the rollout again, unless the answer is refused. */
    private int then(String answer, String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("rollouts", answer));
        command.addAll(List.of(words));
        int refused = desk.rota(command.toArray(String[]::new));
        return refused != 0 ? refused : desk.rota("rollouts", "watch", cluster);
    }
}
