package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.packages.PackageManager;
import dev.rota.agent.action.release.FetchedArtifact;
import dev.rota.contract.action.Query;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.recipe.Publication;
import dev.rota.wire.agent.v1.ReleaseOrigin;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds where this node gets its releases: its image's registry, its package repositories, or a source of the recipe. */
public final class OriginQuery {
    /** Shorter than the coordinator's timeout. */
    private static final Duration LIMIT = Duration.ofSeconds(40);

    private static final int MAX_VERSIONS = 500;
    private static final int MAX_TEXT = 255;
    private static final Query IMAGE = new Query(
            Compose.command(List.of("image")), "^(?<name>[^@\\s]{1," + MAX_TEXT + "})(?<value>@\\S+|)$", true);

    private static final Query MOVING = new Query(
            Compose.command(List.of("moving")),
            "^moving=(?<name>[\\w.-]{1," + MAX_TEXT + "}) (?<value>[^|\\s]{1," + MAX_TEXT + "})$",
            true);

    private static final Query RUNNING =
            new Query(Compose.command(List.of("services")), "^(?<name>)(?<value>.+)$", true);

    private OriginQuery() {}

    public static ReleaseOrigin ask(StepContext context) throws ActionFailure, IOException, InterruptedException {
        Deadline deadline = Deadline.in(LIMIT, context.clock());
        ReleaseOrigin.Builder origin = ReleaseOrigin.newBuilder().setArchitecture(FetchedArtifact.architecture());
        Optional<String> name = new InstalledReleases(context).packageName();
        if (context.isComposeService()) {
            try {
                new ProductQueries(context)
                        .pairs(IMAGE, deadline, "the service's image")
                        .forEach(image -> origin.setImage(image.getKey()));
            } catch (ActionFailure e) {
                throw isStopped(context, deadline)
                        ? new ActionFailure(StepCode.NOT_PROVEN, "the application is stopped")
                        : e;
            }
            try {
                new RunningImage(context).describe(origin);
                new ProductQueries(context)
                        .pairs(MOVING, deadline, "the services that move with it")
                        .forEach(service -> origin.putMovingImages(service.getKey(), service.getValue()));
            } catch (ActionFailure olderScript) {
                // The scripts of released revisions lack these commands. The coordinator then has only versions.
            }
        } else if (name.isPresent()) {
            origin.setPackageName(name.get());
            PackageManager.owning(name.get(), deadline).releases(name.get()).descendingMap().entrySet().stream()
                    .filter(e -> e.getValue().length() <= MAX_TEXT)
                    .limit(MAX_VERSIONS)
                    .forEach(e -> origin.putPackageVersions(e.getKey().text(), e.getValue()));
        } else {
            List<Publication.Source> sources =
                    context.recipe().installation().releases().sources();
            IntStream.range(0, sources.size())
                    .filter(i -> sources.get(i).appliesTo(context.values().asMap()))
                    .findFirst()
                    .ifPresent(origin::setSource);
        }
        return origin.build();
    }

    private static boolean isStopped(StepContext context, Deadline deadline)
            throws ActionFailure, InterruptedException {
        String service =
                context.values().asMap().getOrDefault(Compose.PARAMETER, "").replaceFirst(".*/", "");
        return new ProductQueries(context)
                .pairs(RUNNING, deadline, "the running services").stream()
                        .noneMatch(running -> running.getValue().equals(service));
    }
}
