package dev.rota.agent.app;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.observe.CensusRun;
import dev.rota.agent.action.observe.ProductObserver;
import dev.rota.agent.action.observe.ProductQueries;
import dev.rota.agent.action.observe.SmokeRun;
import dev.rota.agent.action.observe.StopChecks;
import dev.rota.agent.action.observe.Survey;
import dev.rota.agent.config.Settings;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.wiring.Wiring;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code rota-agent observe}: prints the observation the agent would report. */
@Command(
        name = "observe",
        mixinStandardHelpOptions = true,
        description = "Observe the product once and print the result, without connecting.")
final class ObserveCommand implements Callable<Integer> {
    private static final Set<String> MESSAGES = Set.of("healthy", "stopped", "problems");

    @Mixin
    private ConfigOption config;

    @Option(names = "--replicas", description = "Also run the recipe's replica query.")
    private boolean replicas;

    @Option(
            names = "--smoke",
            description = "Also run the smoke tests and print the census. Exit with 1 if either fails.")
    private boolean smoke;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    ObserveCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        Settings settings = config.load();
        ExecutorService pool = Wiring.pool();
        try {
            ContextFactory contexts = Wiring.offline(settings);
            Optional<String> undiscovered = Wiring.prepareQueries(contexts);
            ProductObserver observer = new ProductObserver(contexts.observation(), pool);
            RedactedOutput out = new RedactedOutput(spec.commandLine().getOut());
            ProductObserver.describe(observer.observe(replicas, true)).forEach((name, value) -> {
                String line = name + ": " + value.replace("\n", "\n  ");
                if (MESSAGES.contains(name)) {
                    out.println(line);
                } else {
                    out.printNames(line);
                }
            });
            StopChecks.Voters voters = StopChecks.voters(contexts.observation());
            voters.names().ifPresent(names -> out.printNames("voters: " + String.join(", ", names)));
            voters.problem().ifPresent(out::println);
            if (!contexts.observation().recipe().availability().okToStop().isEmpty()) {
                String objection = StopChecks.objection(contexts.observation()).text();
                out.println("ok to stop: " + (objection.isEmpty() ? "yes" : "no: " + objection));
            }
            undiscovered.ifPresent(why -> out.println("discovery failed: " + why));
            contexts.parameters()
                    .discovered()
                    .forEach((name, value) -> out.println("discovered " + name + ": " + value));
            try {
                new ProductQueries(contexts.observation())
                        .dataVersion()
                        .ifPresent(version -> out.println("data version: " + version));
            } catch (ActionFailure e) {
                out.println("data version: no answer (" + e.message() + ")");
            }
            Survey survey = Survey.of(contexts.observation());
            survey.facts().forEach((name, value) -> out.println("fact " + name + ": " + value));
            survey.warnings().forEach(warning -> out.println("warning: " + warning));
            if (!survey.error().isEmpty()) {
                out.println("survey failed: " + survey.error());
            }
            if (smoke) {
                SmokeRun run = SmokeRun.of(contexts.observation(), pool, true);
                out.println("smoke tests: "
                        + (run.tests().isEmpty()
                                ? "none"
                                : String.join(", ", run.tests())
                                        + (run.failures().isEmpty() ? "; all pass" : "")));
                run.failures().forEach((test, cause) -> out.println("failed " + test + ": " + cause));
                CensusRun.Result census = new CensusRun(contexts.observation(), pool).await();
                census.found()
                        .forEach((title, found) ->
                                found.text().lines().forEach(line -> out.println("census " + title + ": " + line)));
                census.failures().forEach((title, cause) -> out.println("failed census " + title + ": " + cause));
                if (!run.failures().isEmpty() || !census.failures().isEmpty()) {
                    return ExitCode.INTERNAL.code();
                }
            }
        } finally {
            pool.shutdownNow();
        }
        return ExitCode.OK.code();
    }
}
