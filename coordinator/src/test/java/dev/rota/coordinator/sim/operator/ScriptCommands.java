package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.Client.ADMIN;

import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.wire.operator.v1.ControlRunRequest;
import dev.rota.wire.operator.v1.ControlStandingScriptRequest;
import dev.rota.wire.operator.v1.RunControl;
import dev.rota.wire.operator.v1.RunScriptRequest;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.ScriptProblem;
import dev.rota.wire.operator.v1.ScriptStep;
import dev.rota.wire.operator.v1.StandingControl;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs {@code rota run}. Instead of a file it takes the steps as words. The script is {@code nightly} unless {@code --name} is given. */
record ScriptCommands(OperatorWorld world, Client client) {
    static final Identity.Operator AUTHOR = new Identity.Operator("cleo", Role.OPERATOR);
    private static final String NAME = "nightly";

    void run(Arguments a) throws Refusal {
        String verb = a.at(2).toUpperCase(Locale.ROOT);
        switch (a.at(2)) {
            case "confirm", "retry", "abort" -> control(RunControl.valueOf("RUN_CONTROL_" + verb), a.at(3));
            case "pause", "resume", "remove" -> {
                var q = ControlStandingScriptRequest.newBuilder()
                        .setName(a.at(3))
                        .setControl(StandingControl.valueOf("STANDING_CONTROL_" + verb));
                client.call(
                        q.getControl().name(),
                        (s, id) -> s.api()
                                .scripts()
                                .controlStanding(ADMIN, q.setRequestId(id).build()));
            }
            default -> submit(a);
        }
    }

    private void control(RunControl control, String name) throws Refusal {
        var q = ControlRunRequest.newBuilder().setRun(name).setControl(control);
        if (control == RunControl.RUN_CONTROL_CONFIRM) {
            world.committed().runs().named(name).ifPresent(world.commands()::undoneManually);
        }
        client.call(
                control.name(),
                (s, id) -> s.api().scripts().control(ADMIN, q.setRequestId(id).build()));
    }

    private void submit(Arguments a) throws Refusal {
        RunScriptRequest.Builder q = RunScriptRequest.newBuilder();
        dev.rota.wire.operator.v1.Script.Builder script =
                q.getScriptBuilder().setName(a.has("--name") ? a.value("--name") : NAME);
        for (String word : a.words().stream()
                .skip(2)
                .takeWhile(w -> !Set.of("--name", "--window").contains(w))
                .toList()) {
            switch (word) {
                case "--by-author" -> {}
                case "--in-window" -> script.setInWindow("night");
                case "--repeat" -> script.setInWindow("night").setRepeat(true);
                case "or-continue" ->
                    script.getStepsBuilder(script.getStepsCount() - 1).setGoOn(true);
                case "report" -> script.addFinallyStepsBuilder().getRunBuilder().setCommand(word);
                default -> step(word, script.addStepsBuilder());
            }
        }
        if (a.has("--window")) {
            script.setInWindow(a.value("--window"));
        }
        ScriptAnswer answer = client.call(
                "RunScript",
                (s, id) -> s.api()
                        .scripts()
                        .run(
                                a.has("--by-author") ? AUTHOR : ADMIN,
                                q.setRequestId(id).build()));
        if (answer.getProblemsCount() > 0) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    answer.getProblemsList().stream()
                            .map(ScriptProblem::getSentence)
                            .collect(Collectors.joining("\n")));
        }
    }

    private static void step(String word, ScriptStep.Builder b) {
        switch (word) {
            case "manual" -> b.setManual("Tell the users.");
            case "silence" -> b.getRunBuilder().setCommand(word).setUndo("unsilence");
            case "banner" ->
                b.getRunBuilder().setCommand(word).setUndo("unbanner").setCluster(ShopRecipe.NAME);
            case "vacuum" -> b.getRunBuilder().setCommand(word).setCluster(ShopRecipe.NAME);
            case "reconfigure" ->
                b.getOperationBuilder().setCluster(ShopRecipe.NAME).getReconfigureBuilder();
            case "backup" -> b.getOperationBuilder().setCluster(ShopRecipe.NAME).setBackup(true);
            case "restart" ->
                b.getOperationBuilder().setCluster(ShopRecipe.NAME).setRestart(true);
            case "compact" ->
                b.getOperationBuilder()
                        .setCluster(ShopRecipe.NAME)
                        .setRestart(true)
                        .setWhileStopped(word);
            case "latest-again" ->
                b.getOperationBuilder()
                        .setCluster(ShopRecipe.NAME)
                        .setTo("latest")
                        .setAgain("repaired");
            case "latest-or-back" ->
                b.getOperationBuilder()
                        .setCluster(ShopRecipe.NAME)
                        .setTo("latest")
                        .getFailureBuilder()
                        .setThen("rollback-node");
            default -> b.getOperationBuilder().setCluster(ShopRecipe.NAME).setTo(word);
        }
    }
}
