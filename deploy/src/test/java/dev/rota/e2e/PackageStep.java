package dev.rota.e2e;

import dev.rota.agent.action.ActionDispatcher;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.ArtifactRef;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.agent.action.observe.InstalledReleases;
import dev.rota.agent.action.observe.OriginQuery;
import dev.rota.agent.action.observe.RollbackSurvey;
import dev.rota.agent.exec.RunAs;
import dev.rota.contract.action.Work;
import dev.rota.contract.artifact.BundleManifest;
import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.protocol.Phase;
import dev.rota.file.Digests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Runs one package action of the agent on a test host, without a coordinator.
 *
 * <p>Arguments: {@code NAME survey}, or {@code NAME PHASE FROM TO [FILE... | PACKAGE=VERSION...]}. Two runs with the same {@code JOB}
 * in their environment are one action before and after an agent restart.
 */
final class PackageStep {
    private static final String RECIPE = """
            format: 1
            recipe: shop
            about: A packaged product.
            version: {scheme: dotted, detect: {run: [cat, /run/shop-version], capture: '(?<version>.+)'}}
            path: {rule: direct}
            clustered: false
            health: [{run: [systemctl, is-active, shop]}]
            parameters: {package: {about: The package.}}
            installed: /usr
            phases:
              stage: {do: [{package: {do: stage, name: "${package}", to: /srv/staged}}]}
              stop: {do: [{service: {unit: shop, do: stop}}]}
              install: {do: [{package: {do: install, name: "${package}"}}]}
              start: {do: [{service: {unit: shop, do: start}}]}
              cleanup: {do: [{package: {do: clean, name: "${package}", keep: 1}}]}
            """;

    private PackageStep() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        Path scratch = Files.createTempDirectory("step");
        if (args[1].equals("origin")) {
            try {
                System.out.println(OriginQuery.ask(context(scratch, Map.of("package", args[0]), List.of()))
                        .getPackageVersionsMap());
            } catch (ActionFailure e) {
                System.out.println("failed: " + e.message());
            }
            return;
        }
        if (args[1].equals("survey")) {
            StepContext context = context(scratch, Map.of("package", args[0]), List.of());
            System.out.println(RollbackSurvey.of(context) + " artifact=" + new InstalledReleases(context).artifact());
            return;
        }
        StepContext context = context(
                scratch,
                Map.of("package", args[0], "release.previous", args[2], "release.version", args[3]),
                List.of(args).subList(4, args.length));
        Work work = context.recipe()
                .phase(Phase.of(args[1]).orElseThrow(), false)
                .orElseThrow()
                .actions()
                .get(0)
                .work();
        Path job = scratch.resolve(System.getenv().getOrDefault("JOB", "job"));
        try {
            new ActionDispatcher()
                    .perform(
                            context.values().work(work),
                            new ActionTask(
                                    context,
                                    job,
                                    Deadline.in(Duration.ofMinutes(3), context.clock()),
                                    System.out::print));
        } catch (ActionFailure e) {
            System.out.println("failed: " + e.message());
            System.exit(1);
        }
    }

    private static StepContext context(Path scratch, Map<String, String> values, List<String> release)
            throws IOException {
        Path file = release.isEmpty() ? scratch : artifact(scratch, release);
        return new StepContext(
                RecipeLoader.load(Files.writeString(scratch.resolve("shop.yaml"), RECIPE)),
                new TemplateExpander(values),
                RunAs.self(),
                new DataLayout(Path.of("/var/lib/rota-agent")),
                release.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new ArtifactRef(
                                Digests.of(file), Files.size(file), String.valueOf(file.getFileName()))),
                (sha256, offset, limit, sink) -> sink.accept(ByteBuffer.wrap(Files.readAllBytes(file))),
                65_536,
                0,
                Clock.systemUTC());
    }

    private static Path artifact(Path scratch, List<String> release) throws IOException {
        List<String> files =
                release.stream().filter(word -> !word.contains("=")).toList();
        if (files.size() == 1) {
            return Path.of(files.get(0));
        }
        Map<String, String> versions = release.stream()
                .map(word -> word.split("=", 2))
                .filter(parts -> parts.length == 2)
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
        Path bundle = scratch.resolve("release" + BundleManifest.SUFFIX);
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(bundle))) {
            zip.putNextEntry(new ZipEntry(BundleManifest.ENTRY));
            zip.write(new BundleManifest(versions, files, Map.of()).text().getBytes(StandardCharsets.UTF_8));
            for (String file : files) {
                zip.putNextEntry(new ZipEntry(file));
                Files.copy(Path.of(file), zip);
            }
        }
        return bundle;
    }
}
