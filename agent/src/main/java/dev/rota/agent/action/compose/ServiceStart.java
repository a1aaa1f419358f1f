package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.failed;
import static dev.rota.agent.action.compose.host.ComposeFailure.refused;
import static dev.rota.agent.action.compose.host.ServiceRecords.ADDRESSES;
import static dev.rota.agent.action.compose.host.ServiceRecords.AFFECTED;
import static dev.rota.agent.action.compose.host.ServiceRecords.JOBS;
import static dev.rota.agent.action.compose.host.ServiceRecords.STARTED;
import static dev.rota.agent.action.compose.host.ServiceRecords.STOPPED;
import static dev.rota.agent.action.compose.host.ServiceRecords.UNMIGRATED;
import static dev.rota.agent.action.compose.host.ServiceRecords.UNVERIFIED;
import static dev.rota.agent.action.compose.rule.ServiceSets.except;
import static dev.rota.agent.action.compose.rule.ServiceSets.only;
import static dev.rota.agent.action.compose.rule.ServiceSets.union;
import static dev.rota.agent.action.compose.rule.ServiceSets.where;

import dev.rota.agent.action.api.Stall;
import dev.rota.agent.action.compose.host.ComposeFailure;
import dev.rota.agent.action.compose.host.ComposeTool;
import dev.rota.agent.action.compose.host.PortProbe;
import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.action.compose.host.ServiceRecords;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.ServiceConfig;
import dev.rota.agent.action.compose.rule.ImageGroups;
import dev.rota.agent.action.compose.rule.MigrationCommand;
import dev.rota.agent.action.compose.rule.ServiceKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Has Compose recreate and start a service and its companions. Their restart policies stay cleared, so a release that crashes stays down. */
record ServiceStart(ManagedService service) {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration HEALTH_LIMIT = Duration.ofMinutes(15);
    private static final Duration STALL_LIMIT = Duration.ofMinutes(2);
    private static final Duration HEALTH_LIMIT_AFTER_ABORT = Duration.ofSeconds(30);
    private static final Duration PORT_LIMIT = Duration.ofSeconds(20);
    private static final Duration PORT_LIMIT_WITH_SOCKET = Duration.ofSeconds(3);

    void start(String version) {
        ServiceRecords records = service.records();
        requireImagesOf(version);
        new OneOffContainer(service).await();
        Set<String> affected = only(records.lines(AFFECTED), service.servicesWithContainer());
        requireSameImages(affected);
        Set<String> needed = service.application().needed();
        Set<String> data = service.application().dataServices();
        records.store(
                STOPPED,
                union(
                        records.lines(STOPPED),
                        Set.of(service.name()),
                        needed,
                        only(affected, service.activeServices())));
        create(union(Set.of(service.name()), only(service.moving(), service.servicesWithContainer()), affected));

        Set<String> jobs = only(records.lines(JOBS), service.config().names());
        Set<String> wanted =
                only(except(records.lines(STOPPED), jobs), service.config().names());
        service.graph()
                .startOrder(List.copyOf(only(data, wanted)))
                .forEach(name -> startAfterDependencies(name, wanted));
        where(only(data, wanted), name -> service.graph().kind(name).isStore()).forEach(this::awaitListening);
        if (records.has(UNMIGRATED) && !service.settings().migration().isEmpty()) {
            migrate(needed);
        }
        List<String> rest = Stream.of(jobs, Set.of(service.name()), except(wanted, data))
                .flatMap(Set::stream)
                .distinct()
                .toList();
        for (String name : service.graph().startOrder(rest)) {
            if (jobs.contains(name)) {
                runJob(name, wanted);
            } else {
                startAfterDependencies(name, wanted);
            }
        }
        restartStaleProxies(wanted);
        records.store(STARTED, wanted);
        records.store(UNVERIFIED, List.of());
        records.remove(STOPPED, AFFECTED, UNMIGRATED);
    }

    /** The files must still lead to the release's images. */
    private void requireImagesOf(String version) {
        ReleaseStore store = new ReleaseStore(service);
        // The version of an installed copy names no image.
        if (store.find(version).isEmpty() || service.installedCopy().isPresent()) {
            return;
        }
        List<PinnedImage> images = new ArrayList<>(List.of(store.obtain(version).image()));
        store.companions(version).stream()
                .filter(image -> service.moving().contains(image.service()))
                .forEach(images::add);
        for (PinnedImage image : images) {
            if (!service.docker()
                    .imageId(service.config().image(image.service()))
                    .equals(Optional.of(image.id()))) {
                throw failed("the Compose files no longer lead to the image of " + image.service() + " in release "
                        + version + "; something has changed them, or moved " + image.reference());
            }
        }
    }

    /** A new container must not upgrade one of these, such as a database, by the way. */
    void requireSameImages(Set<String> services) {
        for (Container container : service.containers(services)) {
            requireSameImage(container.service(), container.imageId());
        }
    }

    private void requireSameImage(String name, String id) {
        String reference = service.config().image(name);
        if (!reference.isEmpty() && !service.docker().imageId(reference).equals(Optional.of(id))) {
            throw refused("the service " + name + " needs a new container, but " + reference
                    + " is no longer the image that it runs. To keep its image, run: docker tag " + id + " "
                    + reference.replaceFirst("@.*", ""));
        }
    }

    /** Creates the containers that {@code down} or {@code prune} has removed, as they were, so that a rollback or a retry finds their mounts. */
    void replaceRemoved() {
        ServiceRecords records = service.records();
        boolean inTurn = service.settings().returns() || records.has(STOPPED) || records.has(UNVERIFIED);
        List<PinnedImage> removed = !inTurn
                ? List.of()
                : service.removed().stream()
                        .filter(last -> service.config().names().contains(last.service()))
                        .toList();
        for (PinnedImage last : removed) {
            String reference = service.config().image(last.service());
            if (ImageGroups.sameImage(reference, last.reference())) {
                last.provide(service.docker(), "");
                boolean mayBeTagged = service.moving().contains(last.service())
                        || service.docker().image(reference).isEmpty();
                if (mayBeTagged && !reference.contains("@")) {
                    service.docker().tag(last.id(), reference);
                }
                requireSameImage(last.service(), last.id());
            } else if (!reference.isEmpty()) {
                service.docker().provide(reference);
            }
        }
        if (!removed.isEmpty()) {
            Set<String> names = removed.stream().map(PinnedImage::service).collect(Collectors.toSet());
            records.store(STOPPED, union(records.lines(STOPPED), only(names, records.lines(STARTED))));
            create(names);
            service.printer()
                    .remark("created the removed containers of " + String.join(", ", new TreeSet<>(names)) + " again");
        }
    }

    private void create(Set<String> services) {
        // With older versions of Compose, --no-deps changes the recorded hash, so the operator's next `up` would
        // recreate the container.
        boolean withDependencies = services.containsAll(service.graph().dependenciesOf(services))
                || service.wouldRecreate(services, true)
                        .filter(services::containsAll)
                        .isPresent();
        service.layers()
                .keepFiles(
                        service.containers(services),
                        () -> service.wouldRecreate(services, withDependencies)
                                .map(Set::copyOf)
                                .orElse(services));
        Programs.Answer created = service.change(services, ComposeTool.create(services, withDependencies));
        if (!created.succeeded()) {
            throw failed("Compose cannot create the containers of " + String.join(", ", services) + ": "
                    + created.lastLine());
        }
        new RestartPolicies(service).clear(services);
    }

    private void startAfterDependencies(String name, Set<String> wanted) {
        // A product's own recipe may start it in maintenance mode, in which it is not healthy.
        if (service.settings().data().mountsAreData()) {
            service.config().service(name).dependencies().forEach((other, how) -> {
                if (how == ServiceConfig.Dependency.HEALTHY && wanted.contains(other)) {
                    awaitHealthy(other);
                }
            });
        }
        Container container = service.container(name);
        // `compose start` would start the dependencies too. Without --scale, `up` would remove replicas that the files
        // do not ask for.
        List<String> up = List.of(
                "up",
                "--detach",
                "--no-deps",
                "--no-recreate",
                "--no-build",
                "--pull",
                "never",
                "--scale",
                name + "=" + service.containers(Set.of(name)).size(),
                "--",
                name);
        Programs.Answer started = service.barrier().starting(name, () -> service.change(Set.of(name), up));
        if (!started.succeeded()) {
            throw service.failure(container, "Compose cannot start the service " + name + ": " + started.lastLine());
        }
    }

    /** Runs it unless its container has done its work. */
    private void runJob(String name, Set<String> wanted) {
        if (service.newest(name).stream().allMatch(Container::hasSucceeded)) {
            return;
        }
        startAfterDependencies(name, wanted);
        while (!service.active(Set.of(name)).isEmpty()) {
            pause();
        }
        for (Container container : service.containers(Set.of(name))) {
            if (!container.hasSucceeded()) {
                throw service.failure(
                        container,
                        "the job " + name + " has failed with exit code "
                                + container.state().exitCode());
            }
        }
    }

    private void awaitHealthy(String name) {
        long began = System.nanoTime();
        Stall stall = new Stall(STALL_LIMIT);
        while (isUnready(name) && since(began).compareTo(HEALTH_LIMIT) < 0) {
            if (stall.isReached(
                    has(name, Container.Health.UNHEALTHY),
                    Instant.EPOCH.plus(since(began)),
                    () -> service.docker().activity(service.activeWithCompanions()))) {
                throw service.failure(
                        service.container(name), "the service " + name + " is unhealthy; " + stall.describe());
            }
            if (since(began).compareTo(HEALTH_LIMIT_AFTER_ABORT) > 0
                    && service.settings().isAborted()) {
                throw new ComposeFailure(
                        ComposeFailure.Kind.ABORTED, "the abort ended the wait for the service " + name);
            }
            pause();
        }
        new ServiceHealth(service).requireRunning(Set.of(name));
    }

    private boolean isUnready(String name) {
        return has(name, Container.Health.STARTING) || has(name, Container.Health.UNHEALTHY);
    }

    private boolean has(String name, Container.Health health) {
        return service.active(Set.of(name)).stream()
                .anyMatch(container -> container.state().health() == health);
    }

    /** Many applications exit if their database is not ready, and rely on the restart policy that Rota has cleared. */
    private void awaitListening(String name) {
        long began = System.nanoTime();
        while (service.container(name).isActive()) {
            Container container = service.container(name);
            Duration limit = PortProbe.listensOnUnixSocket(container) ? PORT_LIMIT_WITH_SOCKET : PORT_LIMIT;
            if (!PortProbe.listening(container).isEmpty() || since(began).compareTo(limit) >= 0) {
                return;
            }
            pause();
        }
        new ServiceHealth(service).requireRunning(Set.of(name));
    }

    private void migrate(Set<String> needed) {
        needed.forEach(this::awaitHealthy);
        String command = service.settings().migration();
        List<String> words = Stream.concat(
                        Stream.of("--with-entrypoint", "--"), MigrationCommand.words(command).stream())
                .toList();
        int exit = service.barrier().migrating(() -> new OneOffContainer(service).run(words, Optional.empty()));
        if (exit != 0) {
            throw failed("the migration has failed with exit code " + exit + ": " + command);
        }
        service.records().remove(UNMIGRATED);
    }

    /** A proxy that has kept running still sends requests to the old addresses. It could not start without its upstream. */
    private void restartStaleProxies(Set<String> wanted) {
        Set<String> proxies =
                except(only(service.activeServices(), service.graph().ofKind(ServiceKind.PROXY)), wanted);
        boolean addressesChanged = !new ServiceStop(service)
                .addresses(wanted)
                .equals(service.records().lines(ADDRESSES));
        if (!addressesChanged || !service.activeServices().contains(service.name())) {
            return;
        }
        service.proxies().refresh(service.active(wanted));
        if (!proxies.isEmpty()) {
            Programs.Answer restarted = service.change(
                    proxies,
                    Stream.concat(Stream.of("restart", "--no-deps", "--"), proxies.stream())
                            .toList());
            if (!restarted.succeeded()) {
                throw failed("Compose cannot restart " + String.join(", ", proxies) + ": " + restarted.lastLine());
            }
        }
    }

    private void pause() {
        service.programs().pause(POLL);
        service.refresh();
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}
