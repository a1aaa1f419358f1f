package dev.rota.agent.action;

import dev.rota.agent.TestRecipes;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.ArtifactRef;
import dev.rota.agent.action.api.ArtifactSource;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.agent.action.observe.ConditionEvaluator;
import dev.rota.agent.exec.RunAs;
import dev.rota.contract.action.Condition;
import dev.rota.contract.action.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Carries single actions out in a directory of the test. */
public final class Bench {
    final Path root;
    public final StepContext context;
    private final ActionDispatcher actions = new ActionDispatcher();
    private int next;

    public Bench(Path root) {
        this(root, Optional.empty(), nowhere(), 0);
    }

    public Bench(Path root, Optional<ArtifactRef> artifact, ArtifactSource source, long diskFloorBytes) {
        this(root, artifact, source, diskFloorBytes, "");
    }

    /** With more phases and sections in the recipe. */
    public Bench(Path root, String more) {
        this(root, Optional.empty(), nowhere(), 0, more);
    }

    private Bench(Path root, Optional<ArtifactRef> artifact, ArtifactSource source, long diskFloorBytes, String more) {
        this.root = root;
        this.context = new StepContext(
                TestRecipes.withPhases("  stop: {do: [{run: [\"true\"]}]}\n" + more),
                new TemplateExpander(Map.of("root", root.toString(), "node.name", "n1", "node.member", "m-n1")),
                RunAs.self(),
                new DataLayout(root.resolve("data")),
                artifact,
                source,
                65_536,
                diskFloorBytes,
                Clock.systemUTC());
    }

    public static ArtifactSource nowhere() {
        return (sha256, offset, limit, sink) -> {
            throw new ArtifactSource.UnavailableException("there is none");
        };
    }

    public Deadline deadline() {
        return Deadline.in(Duration.ofSeconds(30), Clock.systemUTC());
    }

    ActionTask task(Duration within) {
        return new ActionTask(context, root.resolve("a" + next++), Deadline.in(within, Clock.systemUTC()), text -> {});
    }

    public ActionResult perform(Work work) throws ActionFailure, IOException, InterruptedException {
        return perform(work, Duration.ofSeconds(30));
    }

    ActionResult perform(Work work, Duration within) throws ActionFailure, IOException, InterruptedException {
        return actions.perform(context.values().work(work), task(within));
    }

    public ConditionEvaluator.Answer ask(Condition condition) throws InterruptedException {
        return new ConditionEvaluator(context).evaluate(context.values().condition(condition), deadline());
    }

    public Path file(String name, String content) throws IOException {
        Path path = root.resolve(name);
        Files.createDirectories(path.resolveSibling(""));
        return Files.writeString(path, content);
    }

    public static Work.Run run(String... command) {
        return new Work.Run(
                List.of(command),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(0),
                List.of(),
                List.of(),
                Optional.empty());
    }

    public static Work.Http get(String url) {
        return http("GET", url);
    }

    static Work.Http http(String method, String url) {
        return new Work.Http(method, url, Optional.empty(), Map.of(), List.of(), List.of(), List.of());
    }
}
