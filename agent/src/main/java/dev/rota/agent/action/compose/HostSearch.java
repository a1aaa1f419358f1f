package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.refused;
import static dev.rota.agent.action.compose.host.ServiceRecords.unchecked;
import static dev.rota.agent.action.compose.rule.ServiceSets.except;
import static dev.rota.agent.action.compose.rule.ServiceSets.only;

import dev.rota.agent.action.compose.host.ComposeFailure;
import dev.rota.agent.action.compose.host.Docker;
import dev.rota.agent.action.compose.host.Printer;
import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.rule.ApplicationFinder;
import dev.rota.agent.file.FileTrees;
import dev.rota.internal.release.ImageNames;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the services of a host that Rota can manage. It prints {@code service=PROJECT/SERVICE}, or {@code unsupported=REASON}. */
record HostSearch(ServiceSettings settings, Programs programs, Printer printer) {
    private static final String SERVICE = "service";
    private static final String UNSUPPORTED = "unsupported";

    /** Of a project's services with one image of the product, it takes the one that keeps the image's command, or else the first. */
    void printProduct() {
        Docker docker = new Docker(programs);
        Predicate<String> ofProduct = reference -> settings.productImages()
                .map(pattern -> pattern.matcher(ImageNames.untagged(reference)).find())
                .orElse(true);
        Optional<String> objection = docker.objection();
        if (objection.isPresent()) {
            objection
                    .filter(any -> docker.podmanImages().stream().anyMatch(ofProduct))
                    .ifPresent(reason -> printer.pair(UNSUPPORTED, reason));
            return;
        }
        List<Container> running = docker.containers().stream()
                .filter(container ->
                        container.isActive() && !container.label("oneoff").equals("True"))
                .toList();
        if (ofProduct.test("nextcloud")
                && settings.productImages().isPresent()
                && running.stream().anyMatch(HostSearch::isAllInOne)) {
            printer.pair(
                    UNSUPPORTED, "Nextcloud All-in-One manages its own containers; update it in its own interface");
        }
        List<Container> found = running.stream()
                .filter(container -> ofProduct.test(container.reference()) && !isAllInOne(container))
                .toList();
        found.stream()
                .filter(container -> container.service().isEmpty())
                .map(HostSearch::notOfCompose)
                .distinct()
                .forEach(reason -> printer.pair(UNSUPPORTED, reason));
        Predicate<Container> replacesCommand = container -> docker.image(container.imageId())
                .filter(image -> image.startCommand().equals(container.startCommand()))
                .isEmpty();
        Map<String, String> services = new TreeMap<>();
        found.stream()
                .filter(container -> !container.service().isEmpty())
                .sorted(Comparator.comparing(replacesCommand::test).thenComparing(Container::service))
                .forEach(container -> services.putIfAbsent(
                        container.project() + " " + container.reference(),
                        container.project() + "/" + container.service()));
        services.values().forEach(service -> printer.pair(SERVICE, service));
    }

    private static boolean isAllInOne(Container container) {
        return container.reference().matches(".*nextcloud.*/(aio-nextcloud|all-in-one).*");
    }

    private static String notOfCompose(Container container) {
        return Optional.ofNullable(container.labels().get("com.docker.swarm.service.name"))
                .map(name -> name + " is a service of Docker Swarm, which is not supported")
                .orElse("the container " + container.name() + " was not started by Docker Compose");
    }

    /** The main service of each application. It also prints {@code kept=PROJECT/SERVICE IMAGE} for each service that no application upgrades. */
    void printApplications() {
        Docker docker = new Docker(programs);
        if (docker.objection().isPresent()) {
            return;
        }
        SortedMap<String, List<Container>> projects = docker.containers().stream()
                .filter(container -> !container.project().isEmpty())
                .collect(Collectors.groupingBy(Container::project, TreeMap::new, Collectors.toList()));
        projects.forEach((project, containers) -> {
            try {
                printApplications(project, containers);
            } catch (ComposeFailure failure) {
                failure.rethrowIfFinal();
                printer.pair(UNSUPPORTED, project + ": " + failure.getMessage());
            }
        });
    }

    private void printApplications(String project, List<Container> containers) {
        Container any =
                containers.stream().filter(Container::isActive).findFirst().orElseThrow(() -> refused("it is stopped"));
        Path scratch = settings.records().resolve("search");
        try {
            ManagedService view =
                    new ManagedService(ServiceSettings.of(project, any.service(), scratch), programs, printer);
            view.files().requireExisting();
            Map<String, Set<String>> applications = ApplicationFinder.find(
                    view.graph(), only(view.activeServices(), view.config().names()), view::movingWith);
            if (applications.isEmpty()) {
                throw refused("it has only databases or caches, whose major versions need their own procedures");
            }
            applications.keySet().forEach(service -> printer.pair(SERVICE, project + "/" + service));
            except(
                            view.servicesWithContainer(),
                            applications.values().stream().flatMap(Set::stream).toList())
                    .forEach(service -> printer.pair(
                            "kept",
                            project + "/" + service + " "
                                    + view.container(service).reference().replaceFirst("@.*", "")));
        } finally {
            unchecked(() -> {
                FileTrees.delete(scratch);
                return true;
            });
        }
    }
}
