package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.failed;
import static dev.rota.agent.action.compose.host.ComposeFailure.refused;
import static dev.rota.agent.action.compose.rule.ServiceSets.except;
import static dev.rota.agent.action.compose.rule.ServiceSets.only;

import dev.rota.agent.action.compose.host.InstalledCopy;
import dev.rota.agent.action.compose.host.Printer;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.rule.ImageGroups;
import dev.rota.internal.release.ImageFacts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The commands that only describe a service: its version, its image and its project's containers. */
record ServiceQueries(ManagedService service) {
    /** A directory with the version that the agent has given to each image. */
    private static final String VERSIONS = "versions/";

    private static final String LABELS = "org.opencontainers.image.";

    /** The version of the running container: that of its installed copy, or else as recorded, or else as the operator or the agent has named it, or else from its tag or its label. */
    void printVersion(String given) {
        Container container = service.active(Set.of(service.name())).stream()
                .findFirst()
                .orElseThrow(new ServiceHealth(service)::stopped);
        if (container.state().status() != Container.Status.RUNNING) {
            throw failed("the container of " + service.settings() + " is "
                    + container.state().status().label());
        }
        Optional<InstalledCopy> copy = service.installedCopy();
        if (copy.isPresent()) {
            service.printer().pair("version", copy.get().version());
            return;
        }
        Stream<String> stated = Stream.concat(
                new ReleaseStore(service).ofImage(container.imageId()).map(ReleaseStore.Release::version).stream(),
                Stream.of(given));
        if (service.settings().agentNamesImages()) {
            service.printer()
                    .pair(
                            "version",
                            first(stated).or(() -> named(container.imageId())).orElse("unnamed"));
            return;
        }
        Stream<String> own = Stream.of(
                ImageGroups.tag(container.reference()), container.labels().getOrDefault(LABELS + "version", ""));
        service.printer()
                .pair(
                        "version",
                        first(Stream.concat(stated, own))
                                .orElseThrow(() -> refused("neither the tag nor a label of " + container.reference()
                                        + " is a version; set the parameter installed_version")));
    }

    private static Optional<String> first(Stream<String> texts) {
        return texts.flatMap(text -> ReleaseStore.versionIn(text).stream()).findFirst();
    }

    private Optional<String> named(String imageId) {
        return service.records().lines(versionRecord(imageId)).stream().findFirst();
    }

    static String versionRecord(String imageId) {
        return VERSIONS + imageId.replaceFirst(".*:", "");
    }

    /** Prints the version that the image was given first. */
    void name(String imageId, String version) {
        service.records().storeOnce(versionRecord(imageId), List.of(version));
        service.printer().pair("version", named(imageId).orElse(version));
    }

    /** What the container's image says about itself. */
    void printImage() {
        Container container = service.container(service.name());
        Printer printer = service.printer();
        printer.pair("id", container.imageId());
        printer.pair("reference", container.reference());
        service.docker().image(container.imageId()).ifPresent(image -> {
            printer.pair("created", image.created());
            image.digests().forEach(digest -> printer.pair("digest", digest));
            ImageFacts.contentDigest(image.created(), image.layers())
                    .ifPresent(digest -> printer.pair("content", digest));
            Stream.of("version", "title", "ref.name")
                    .map(name -> LABELS + name)
                    .filter(image.labels()::containsKey)
                    .forEach(name ->
                            printer.pair("label", name + "=" + image.labels().get(name)));
        });
    }

    void printMoving() {
        only(except(service.moving(), Set.of(service.name())), service.servicesWithContainer())
                .forEach(other -> service.printer()
                        .pair("moving", other + " " + service.config().image(other)));
    }

    /** The running service that has this name on one of the project's networks, if any. */
    void printServiceNamed(String host) {
        service.active(service.servicesWithContainer()).stream()
                .filter(container -> container.service().equals(host)
                        || container.namesSeenBy(container).contains(host))
                .findFirst()
                .ifPresent(container -> service.printer().line(container.service()));
    }

    /** The project's running services and finished jobs, and the sources of their mounts. */
    void printCensus() {
        if (service.containers().isEmpty()) {
            throw new ServiceHealth(service).stopped();
        }
        for (Container container : service.containers()) {
            if (container.state().status() != Container.Status.RUNNING && !container.isFinishedJob()) {
                continue;
            }
            String marks = container.isFinishedJob() ? "node, volatile" : "node";
            service.printer().line(marks + ": container " + container.service());
            for (Container.Attachment mount : container.mounts()) {
                String item = ": volume " + container.service() + ":" + mount.path();
                // An anonymous volume comes from the image, which a release may change.
                service.printer()
                        .line(
                                mount.isAnonymous()
                                        ? marks + ", versioned" + item
                                        : marks + item + "=#"
                                                + (mount.volume().isEmpty() ? mount.source() : mount.volume()));
            }
        }
    }
}
