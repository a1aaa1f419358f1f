package dev.rota.agent.app;

import dev.rota.agent.config.HostChecks;
import dev.rota.agent.config.Settings;
import dev.rota.agent.config.SettingsLoader;
import dev.rota.agent.exec.sandbox.RehearsalSettings;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.job.PhaseTrial;
import dev.rota.agent.job.rehearsal.RehearsalListener;
import dev.rota.agent.job.rehearsal.RehearsalRun;
import dev.rota.agent.wiring.Wiring;
import dev.rota.contract.artifact.ArtifactName;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Values;
import dev.rota.contract.version.Version;
import dev.rota.file.Digests;
import dev.rota.wire.agent.v1.Artifact;
import dev.rota.wire.agent.v1.RehearsalHop;
import dev.rota.wire.agent.v1.RehearsalOutcome;
import dev.rota.wire.agent.v1.RehearsalProgress;
import dev.rota.wire.agent.v1.RehearsalResult;
import dev.rota.wire.agent.v1.Rehearse;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code rota-agent rehearse}: tries an upgrade on an isolated copy of this node without a coordinator. */
@Command(
        name = "rehearse",
        mixinStandardHelpOptions = true,
        description = "Try an upgrade on an isolated copy of this node, without a coordinator.")
final class RehearseCommand implements Callable<Integer> {

    @Parameters(
            arity = "0..1",
            paramLabel = "RECIPE",
            description = "A recipe file, or the name of a built-in recipe. Default: that of the configuration.")
    private @Nullable String named;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The agent's configuration file. Without it, parameters come from their defaults and --set.")
    private @Nullable Path config;

    @Option(
            names = "--set",
            paramLabel = "NAME=VALUE",
            description = "Set a parameter, or a value that the coordinator supplies, such as hop.migrations.")
    Map<String, String> given = new LinkedHashMap<>();

    @Option(names = "--from", paramLabel = "VERSION", description = "The installed release. Default: the running one.")
    private @Nullable String from;

    @Option(names = "--to", required = true, paramLabel = "VERSION", description = "The release; one for each hop.")
    List<String> versions = new ArrayList<>();

    @Option(names = "--artifact", paramLabel = "FILE", description = "The release's artifact; one for each --to.")
    List<Path> artifacts = new ArrayList<>();

    @Option(names = "--sql", paramLabel = "STATEMENT", description = "An SQL statement of the last hop.")
    List<String> statements = new ArrayList<>();

    @Option(names = "--output", paramLabel = "FORMAT", description = "text (default) or json.")
    String output = "text";

    @Spec
    private CommandSpec spec;

    private final Map<String, Path> files = new TreeMap<>();

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    RehearseCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        validate();
        Optional<Recipe> recipe = Optional.ofNullable(named).map(TrySetup::recipe);
        if (config != null) {
            HostChecks checks = new HostChecks(Clock.systemUTC());
            Settings settings = recipe.isPresent()
                    ? SettingsLoader.load(config, checks, recipe.get())
                    : SettingsLoader.load(config, checks);
            TrySetup setup = new TrySetup(settings.recipe(), Optional.of(config), given);
            setup.refuseUnknown();
            ContextFactory contexts = Wiring.offline(settings);
            // The rehearsal logs a failed discovery.
            var unused = Wiring.prepareQueries(contexts);
            return rehearse(contexts, setup.values(), settings.rehearsal());
        }
        TrySetup setup = new TrySetup(
                recipe.orElseThrow(() -> usage("name a recipe, or pass --config")), Optional.empty(), given);
        ContextFactory contexts = setup.contexts(true);
        try {
            return rehearse(contexts, setup.values(), RehearsalSettings.DEFAULT);
        } finally {
            FileTrees.delete(contexts.places().data());
        }
    }

    private void validate() {
        if (!output.matches("text|json")) {
            throw usage("--output must be text or json, not '" + output + "'");
        }
        if (!artifacts.isEmpty() && artifacts.size() != versions.size()) {
            throw usage("pass one --artifact for each --to");
        }
        for (String version :
                Stream.concat(Stream.ofNullable(from), versions.stream()).toList()) {
            if (Version.tryParse(version).isEmpty()) {
                throw usage("'" + version + "' is not a valid version");
            }
        }
        for (Path artifact : artifacts) {
            if (!Files.isRegularFile(artifact)) {
                throw usage("the artifact " + artifact + " is not a file");
            }
        }
    }

    private ParameterException usage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private int rehearse(ContextFactory contexts, Map<String, String> values, RehearsalSettings settings)
            throws IOException, InterruptedException {
        if (contexts.recipe().rehearsal().isEmpty()) {
            throw usage("recipe '" + contexts.recipe().name() + "' has no section 'rehearsal'");
        }
        RehearsalRun run = new RehearsalRun(
                order(contexts, values),
                contexts,
                (sha256, offset, limit, sink) ->
                        PhaseTrial.send(Objects.requireNonNull(files.get(sha256)), offset, sink),
                settings,
                listener());
        RehearsalResult result = LogSilencer.run(run::run);
        PrintWriter out = spec.commandLine().getOut();
        if (output.equals("json")) {
            out.println(RehearsalReport.json(result));
        } else {
            RehearsalReport.text(result, versions).forEach(out::println);
        }
        return (result.getOutcome() == RehearsalOutcome.REHEARSAL_OUTCOME_PASSED ? ExitCode.OK : ExitCode.INTERNAL)
                .code();
    }

    private Rehearse order(ContextFactory contexts, Map<String, String> values)
            throws IOException, InterruptedException {
        String previous = from != null ? from : TryCommand.version(contexts);
        if (previous.isEmpty()) {
            throw usage("the product does not report its version; pass --from");
        }
        Rehearse.Builder order = Rehearse.newBuilder()
                .setId("rehearse-" + contexts.clock().instant().getEpochSecond())
                .setRecipe(contexts.recipe().name())
                .setRecipeDigest(contexts.recipe().digest());
        for (int i = 0; i < versions.size(); i++) {
            RehearsalHop.Builder hop = order.addHopsBuilder()
                    .putValues(Values.CLUSTER_NAME, contexts.recipe().name())
                    .putAllValues(values)
                    .putValues(Values.RELEASE_PREVIOUS, i == 0 ? previous : versions.get(i - 1))
                    .putValues(Values.RELEASE_VERSION, versions.get(i))
                    .addAllSql(i == versions.size() - 1 ? statements : List.of());
            if (!artifacts.isEmpty()) {
                Path file = artifacts.get(i);
                hop.setArtifact(Artifact.newBuilder()
                        .setSha256(Digests.of(file))
                        .setSizeBytes(Files.size(file))
                        .setFileName(ArtifactName.plain(String.valueOf(file.getFileName()))));
                files.put(hop.getArtifact().getSha256(), file);
            }
        }
        return order.build();
    }

    private RehearsalListener listener() {
        RedactedOutput err = new RedactedOutput(spec.commandLine().getErr());
        boolean verbose =
                spec.root().commandLine().getParseResult().originalArgs().contains("--verbose");
        return new RehearsalListener() {
            @Override
            public void progress(RehearsalProgress progress) {
                if (!progress.getAction().isEmpty()) {
                    err.println(progress.getStage() + ": " + progress.getAction());
                }
            }

            @Override
            public void output(String text) {
                if (verbose) {
                    text.lines().forEach(line -> err.println("    " + line));
                }
            }
        };
    }
}
