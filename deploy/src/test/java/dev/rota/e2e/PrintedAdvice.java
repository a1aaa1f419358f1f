package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Json;
import dev.rota.demo.Processes.Outcome;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the commands that Rota prints, as an operator would. */
record PrintedAdvice(CommandLine rota, String cluster) {
    private static final Pattern COMMAND = Pattern.compile("(?:^|'|: )rota ([^']+)");
    private static final int MAX_COMMANDS = 5;

    interface CommandLine {
        Outcome run(String... words) throws IOException, InterruptedException;
    }

    /** Aborts the held rollout with the command from {@code rota why}, and waits for its end. */
    void abort() throws IOException, InterruptedException {
        String why = rota.run("why", cluster).output();
        Matcher command = Pattern.compile("rota (rollouts abort [\\w-]+)").matcher(why);
        assertThat(command.find()).as(why).isTrue();
        run(command.group(1));
        Outcome end = rota.run("rollouts", "watch", cluster);
        assertThat(end.exit()).as(end.output()).isEqualTo(Scene.ENDED_BADLY);
    }

    /** Runs the doctor's first command until it prints none, and returns each command's output. */
    Map<String, String> followDoctor() throws IOException, InterruptedException {
        Map<String, String> commands = new LinkedHashMap<>();
        while (true) {
            String report = rota.run("doctor", cluster, "--output", "json").output();
            var next = Json.objects(Json.parse(report), "problems").stream()
                    .flatMap(problem ->
                            COMMAND.matcher(Json.text(problem, "advice")).results())
                    .map(found -> found.group(1))
                    .findFirst();
            if (next.isEmpty()) {
                return commands;
            }
            assertThat(commands).as(report).doesNotContainKey(next.get()).hasSizeLessThan(MAX_COMMANDS);
            commands.put(next.get(), run(next.get()));
        }
    }

    /** Runs a command that must succeed. It confirms an upgrade and its manual steps, and gives a reason if Rota asks for one. */
    String run(String command) throws IOException, InterruptedException {
        boolean upgrade = command.startsWith("upgrade ");
        boolean recovery = command.startsWith("recover ") || command.startsWith("rollback ");
        Outcome outcome =
                rota.run((command + (upgrade ? " --yes --stable 0s" : recovery ? " --yes" : "")).split(" ", -1));
        if (outcome.exit() == Scene.REFUSED && outcome.output().contains("--again") && !command.contains("--again")) {
            return run(command + " --again TEXT");
        }
        while ((upgrade || recovery) && outcome.exit() == Scene.HELD) {
            rota.run("rollouts", "confirm", cluster, "--all").orThrow(outcome.output());
            outcome = rota.run("rollouts", "watch", cluster);
        }
        outcome.orThrow("rota " + command);
        if (command.endsWith("--fix")) {
            rota.run("rollouts", "watch", cluster).orThrow("the repair");
        }
        return outcome.output();
    }
}
