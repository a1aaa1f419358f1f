package dev.rota.agent.app;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.agent.action.observe.ProductObserver;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.job.PhaseTrial;
import dev.rota.agent.wiring.Wiring;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.template.Values;
import dev.rota.contract.yaml.Units;
import dev.rota.internal.ReplacedFacts;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code rota-agent try}: previews or runs a recipe phase on this node without a coordinator. */
@Command(
        name = "try",
        mixinStandardHelpOptions = true,
        description = "Preview a recipe's phase on this node, or run it with --yes, without a coordinator.")
final class TryCommand implements Callable<Integer> {
    @Parameters(paramLabel = "RECIPE", description = "A recipe file, or the name of a built-in recipe.")
    private String named;

    @Option(names = "--phase", required = true, paramLabel = "PHASE", description = "The phase, such as stop.")
    private String phase;

    @Option(names = "--dry-run", description = "Only show the actions, their values and which are already done.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Run the phase now. This runs commands and stops services on this node.")
    private boolean yes;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The agent's configuration file. Without it, parameters come from their defaults and --set.")
    private @Nullable Path config;

    @Option(
            names = "--set",
            paramLabel = "NAME=VALUE",
            description =
                    "Set a parameter, or a value that the coordinator supplies: peer.member=..., release.version=...")
    Map<String, String> given = new LinkedHashMap<>();

    @Option(names = "--artifact", paramLabel = "FILE", description = "The release's artifact, for 'fetch'.")
    private @Nullable Path artifact;

    @Option(names = "--back", description = "Use the phase as it runs during a rollback.")
    private boolean back;

    @Option(names = "--undo", description = "Use the phase's undo actions instead.")
    private boolean undo;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    TryCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (dryRun && yes) {
            throw new ParameterException(spec.commandLine(), "--dry-run and --yes cannot be combined");
        }
        TrySetup setup = new TrySetup(TrySetup.recipe(named), Optional.ofNullable(config), given);
        PhaseTrial.Part part = part();
        PhaseSpec found = part.in(setup.recipe())
                .orElseThrow(() -> new ParameterException(
                        spec.commandLine(),
                        "recipe '" + setup.recipe().name() + "' has no " + (undo ? "undo of " : "") + "phase '" + phase
                                + "'; available: "
                                + String.join(
                                        ", ",
                                        setup.recipe().phases().keySet().stream()
                                                .map(Phase::label)
                                                .toList())));
        ContextFactory contexts = setup.contexts(yes);
        PhaseTrial trial = new PhaseTrial(contexts, part, known(setup, contexts, found), Optional.ofNullable(artifact));
        if (yes) {
            return execute(contexts, trial);
        }
        show(contexts, trial, found);
        if (!dryRun) {
            spec.commandLine().getErr().println("Nothing was changed. Add --yes to run the phase on this node.");
        }
        return (dryRun ? ExitCode.OK : ExitCode.USAGE).code();
    }

    private PhaseTrial.Part part() {
        Phase known = Phase.of(phase)
                .orElseThrow(() -> new ParameterException(spec.commandLine(), "'" + phase + "' is not a valid phase"));
        return new PhaseTrial.Part(known, back, undo);
    }

    /** The given values, completed from this node. The target release defaults to the running one, as in a restart. */
    private static Map<String, String> known(TrySetup setup, ContextFactory contexts, PhaseSpec phase)
            throws InterruptedException {
        Map<String, String> values = new TreeMap<>(setup.values());
        if (contexts.node().equals(values.getOrDefault(Values.NODE_NAME, contexts.node()))) {
            values.putIfAbsent(
                    Values.NODE_MEMBER, contexts.observation().values().text("${" + Values.NODE_MEMBER + "}"));
        }
        if ((TemplateExpander.uses(phase, Values.RELEASE_VERSION)
                        || TemplateExpander.uses(phase, Values.RELEASE_PREVIOUS))
                && !values.containsKey(Values.RELEASE_VERSION)) {
            String version = version(contexts);
            if (!version.isEmpty()) {
                values.put(Values.RELEASE_VERSION, version);
                values.putIfAbsent(Values.RELEASE_PREVIOUS, version);
            }
        }
        return values;
    }

    /** The running version; empty if the product does not report one. */
    static String version(ContextFactory contexts) throws InterruptedException {
        ExecutorService pool = Wiring.pool();
        try {
            return new ProductObserver(contexts.observation(), pool)
                    .observe(false)
                    .version();
        } finally {
            pool.shutdownNow();
        }
    }

    private void show(ContextFactory contexts, PhaseTrial trial, PhaseSpec found) throws InterruptedException {
        RedactedOutput out = new RedactedOutput(spec.commandLine().getOut());
        String where = found.on() == PhaseSpec.On.PEER ? ", run by a serving peer" : "";
        String once = found.once() ? ", on one node of the cluster only" : "";
        out.println((undo ? "undo of " : "") + "phase " + phase + " of recipe "
                + contexts.recipe().name() + " for node "
                + trial.values().get(Values.NODE_NAME) + where + once + ", within " + Units.format(found.within())
                + "; commands run as " + contexts.user());
        trial.preview(found).forEach(out::println);
    }

    private int execute(ContextFactory contexts, PhaseTrial trial) throws IOException, InterruptedException {
        RedactedOutput out = new RedactedOutput(spec.commandLine().getOut());
        RedactedOutput err = new RedactedOutput(spec.commandLine().getErr());
        if (config != null) {
            List<String> busy = PhaseTrial.inProgress(
                    new DataLayout(contexts.places().data().resolveSibling("")));
            if (!busy.isEmpty()) {
                throw new IOException("this node's agent has a step in progress: " + String.join(", ", busy));
            }
        }
        err.println(
                "WARNING: phase " + phase + " of recipe " + contexts.recipe().name()
                        + " is running on this node now. No coordinator supervises it, nothing checks that the cluster can spare this node,"
                        + " and there is no rollback.");
        StringBuffer told = new StringBuffer();
        AtomicInteger current = new AtomicInteger(-1);
        StepResult result = LogSilencer.run(() -> trial.run(progress -> {
            told.append(progress.getOutput());
            print(progress, current.getAndSet(progress.getActionIndex()) != progress.getActionIndex(), out);
        }));
        boolean needed = result.containsFacts("backup.path")
                || !ReplacedFacts.of(result.getFactsMap()).locations().isEmpty()
                || !contexts.recipe().execution().scripts().isEmpty();
        if (config == null && !needed) {
            FileTrees.delete(contexts.places().data());
        }
        String spent = "commands " + result.getCommandMs() + " ms, waiting " + result.getWaitMs() + " ms";
        if (result.getOutcome() == StepOutcome.STEP_OUTCOME_DONE) {
            new TreeMap<>(result.getFactsMap()).forEach((name, value) -> out.printNames(name + ": " + value));
            out.println("done: " + spent);
            return ExitCode.OK.code();
        }
        if (told.indexOf(result.getOutputTail().strip()) < 0) {
            err.println(result.getOutputTail().stripTrailing());
        }
        String action = result.getFailedAction().isEmpty() ? "" : result.getFailedAction() + ": ";
        err.println("failed: " + action + result.getCode() + ": " + result.getMessage() + " (" + spent + ")");
        return ExitCode.INTERNAL.code();
    }

    private static void print(StepProgress progress, boolean newAction, RedactedOutput out) {
        if (newAction) {
            out.println((progress.getActionIndex() + 1) + "/" + progress.getActionCount() + " " + progress.getAction());
        }
        progress.getOutput().lines().forEach(line -> out.println("    " + line));
    }
}
