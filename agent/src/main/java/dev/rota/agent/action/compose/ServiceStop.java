package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.failed;
import static dev.rota.agent.action.compose.host.ServiceRecords.ADDRESSES;
import static dev.rota.agent.action.compose.host.ServiceRecords.JOBS;
import static dev.rota.agent.action.compose.host.ServiceRecords.LAST_IMAGES;
import static dev.rota.agent.action.compose.host.ServiceRecords.STARTED;
import static dev.rota.agent.action.compose.host.ServiceRecords.STOPPED;
import static dev.rota.agent.action.compose.host.ServiceRecords.UNVERIFIED;
import static dev.rota.agent.action.compose.rule.ServiceSets.except;
import static dev.rota.agent.action.compose.rule.ServiceSets.only;
import static dev.rota.agent.action.compose.rule.ServiceSets.union;
import static dev.rota.agent.action.compose.rule.ServiceSets.where;

import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.action.compose.host.ServiceRecords;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.ServiceConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stops a service and its companions. It first records what a start must bring back, and removes no container. */
record ServiceStop(ManagedService service) {
    /** {@code seconds} is how long the main service may take to end; by default, its {@code stop_grace_period}. */
    void stop(Optional<String> seconds) {
        ServiceRecords records = service.records();
        RestartPolicies policies = new RestartPolicies(service);
        Set<String> companions = service.stopped();
        Set<String> data = service.application().dataServices();
        if (!records.has(STOPPED)) {
            if (!policies.awaitGate()) {
                records.store(JOBS, jobs());
                new ServiceHealth(service).learn();
                service.proxies().learn(service.active(companions));
            }
            records.store(ADDRESSES, addresses(companions));
        }
        // A release that has failed may have ended some of those that were started with it.
        List<String> started = records.has(UNVERIFIED) ? records.lines(STARTED) : List.of();
        rememberImages(companions);
        new ServiceMounts(service).rememberOwners();
        records.store(
                STOPPED,
                union(
                        records.lines(STOPPED),
                        started,
                        only(service.activeServices(), companions),
                        Set.of(service.name())));
        policies.clear(union(records.lines(STOPPED), service.moving()));
        new OneOffContainer(service).awaitOrEnd();
        // An editor such as SeaDoc saves its open documents to the service when it ends.
        stop(
                where(
                        except(companions, data),
                        caller -> service.graph().namedBy(caller).contains(service.name())),
                Optional.empty());
        if (seconds.isPresent()) {
            stop(Set.of(service.name()), seconds);
        }
        stop(except(companions, data), Optional.empty());
        stop(data, Optional.empty());
    }

    /** The moving services that have ended well and that nothing restarts, or whose end another awaits. */
    private Set<String> jobs() {
        if (!service.settings().data().mountsAreData()) {
            return Set.of();
        }
        // A service with a profile is a tool that the operator runs.
        Set<String> finished = where(
                ManagedService.servicesOf(service.containers().stream()
                        .filter(Container::isFinishedJob)
                        .toList()),
                name -> service.config().service(name).profiles().isEmpty());
        return except(
                only(union(finished, service.graph().awaitedAs(ServiceConfig.Dependency.COMPLETED)), service.moving()),
                Set.of(service.name()));
    }

    /** A stopped container does not survive {@code docker system prune}. */
    private void rememberImages(Set<String> companions) {
        List<PinnedImage> images = new ArrayList<>();
        List<PinnedImage> earlier =
                service.records().has(STOPPED) ? PinnedImage.read(service.records(), LAST_IMAGES) : List.of();
        for (String name : only(companions, service.servicesWithContainer())) {
            // After an install, the files no longer name the container's image.
            earlier.stream()
                    .filter(last -> last.service().equals(name))
                    .findFirst()
                    .or(() -> service.usedImage(name)
                            .map(image -> PinnedImage.of(
                                    name, image, service.container(name).reference())))
                    .ifPresent(images::add);
        }
        PinnedImage.store(service.records(), LAST_IMAGES, images);
    }

    /** One line for each running container of these services. */
    List<String> addresses(Collection<String> services) {
        return service.active(services).stream()
                .map(container -> container.service()
                        + container.networks().values().stream()
                                .map(network -> " " + network.address())
                                .collect(Collectors.joining()))
                .sorted()
                .toList();
    }

    private void stop(Set<String> services, Optional<String> seconds) {
        Set<String> running = only(service.activeServices(), services);
        List<String> timeout = seconds.map(limit -> List.of("-t", limit)).orElse(List.of());
        Set<String> configured = only(running, service.config().names());
        if (!configured.isEmpty()) {
            Programs.Answer stopped = service.change(
                    configured,
                    Stream.of(List.of("stop"), timeout, List.of("--"), configured)
                            .flatMap(Collection::stream)
                            .toList());
            if (!stopped.succeeded()) {
                service.printer()
                        .remark("warning: Compose did not stop " + String.join(", ", configured) + " ("
                                + stopped.lastLine() + "); stopping it without its hooks");
            }
        }
        // Compose leaves a container running whose hook fails, with which a broken release would prevent its rollback.
        List<String> left = service.active(running).stream().map(Container::id).toList();
        if (!left.isEmpty()) {
            service.docker()
                    .run(Stream.of(List.of("stop"), timeout, left)
                            .flatMap(Collection::stream)
                            .toList());
            service.refresh();
        }
    }

    /** Fails unless nothing of the service runs or will start by itself. */
    void requireStopped() {
        for (Container container :
                service.containers(union(service.records().lines(STOPPED), Set.of(service.name())))) {
            if (container.isActive() || container.state().status() == Container.Status.REMOVING) {
                throw failed("the container " + container.name() + " is "
                        + container.state().status().label());
            }
            if (container.restartPolicy().equals("always")) {
                throw failed("the container " + container.name() + " would start again with the engine");
            }
        }
        OneOffContainer task = new OneOffContainer(service);
        if (task.runs()) {
            throw failed("the container " + task.name() + " is running");
        }
    }
}
