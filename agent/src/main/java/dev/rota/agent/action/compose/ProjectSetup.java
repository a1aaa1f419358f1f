package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ServiceRecords.LAST_IMAGES;
import static dev.rota.agent.action.compose.host.ServiceRecords.STARTED;
import static dev.rota.agent.action.compose.host.ServiceRecords.STOPPED;
import static dev.rota.agent.action.compose.rule.ServiceSets.except;
import static dev.rota.agent.action.compose.rule.ServiceSets.only;
import static dev.rota.agent.action.compose.rule.ServiceSets.where;

import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.compose.host.ComposeFailure;
import dev.rota.agent.action.compose.host.Docker;
import dev.rota.agent.action.compose.host.HostFiles;
import dev.rota.agent.action.compose.host.Printer;
import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.action.compose.host.ServiceRecords;
import dev.rota.agent.action.compose.model.HostMount;
import dev.rota.agent.action.compose.rule.MountRules;
import dev.rota.agent.action.compose.rule.ServiceKind;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What another host needs to create a service's containers: the project's files, and records that make it look as if Rota had stopped
 * it, and the operator had then run {@code docker compose down} and pruned the images. The next rollout creates the containers as they were.
 *
 * @param files the Compose files, and the files and read-only directories that the containers get from the host
 * @param data the directories that the containers write to
 * @param volumes the directories of the named volumes that they write to
 * @param records their content, by their path
 */
public record ProjectSetup(List<Path> files, List<Path> data, List<Path> volumes, Map<Path, String> records) {
    /** The images of the services that run beside those which Rota stops, such as a proxy, or a database that is dumped. */
    private static final String OTHER_IMAGES = "other-images";

    private static final Pattern TRANSIENT = Pattern.compile(".*/(logs?|cache|tmp|run)(/.*)?");

    /** Inspects the running service. */
    public static ProjectSetup of(StepContext context, Deadline deadline) throws IOException, InterruptedException {
        try {
            return of(service(context, deadline));
        } catch (ComposeFailure e) {
            throw checked(e);
        }
    }

    private static ProjectSetup of(ManagedService service) {
        List<Path> files = new ArrayList<>(service.files().all());
        files.addAll(service.tool().includedFiles());
        service.mounts(service.containers()).stream()
                .filter(mount -> mount.kind() == HostMount.Kind.BIND && !MountRules.isSystem(mount.source()))
                .filter(mount -> !mount.writable() || Files.isRegularFile(mount.source()))
                .forEach(mount -> files.add(mount.source()));

        Map<Path, String> records = new TreeMap<>();
        ServiceRecords own = service.records();
        for (String name : List.of(ServiceRecords.PROJECT, ServiceRecords.HOME, "releases", "companions", "versions")) {
            if (own.has(name)) {
                files.add(own.path(name));
            }
        }
        Set<String> services = only(service.stopped(), service.servicesWithContainer());
        String running = String.join("\n", only(service.activeServices(), services)) + "\n";
        records.put(own.path(STARTED), running);
        records.put(own.path(STOPPED), running);
        records.put(own.path(LAST_IMAGES), images(service, services));
        Set<String> others = new TreeSet<>(service.activeServices());
        others.removeAll(services);
        records.put(own.path(OTHER_IMAGES), images(service, others));
        Set<String> writers = new TreeSet<>(services);
        writers.addAll(service.graph().usedBy(services));
        ServiceMounts mounts = new ServiceMounts(service);
        List<Path> skipped = mounts.skipped();
        List<HostMount> written =
                service.mounts(service.containers(only(writers, service.servicesWithContainer()))).stream()
                        .filter(mount -> mount.writable() && Files.isDirectory(mount.source()))
                        .filter(mount -> !skipped.contains(HostFiles.real(mount.source())))
                        .toList();
        List<Path> data = written.stream()
                .filter(mount -> mount.kind() == HostMount.Kind.BIND && !MountRules.isSystem(mount.source()))
                .map(HostMount::source)
                .toList();
        List<Path> volumes = written.stream()
                .filter(mount -> mount.kind() == HostMount.Kind.VOLUME)
                .map(HostMount::source)
                .toList();
        Stream<Path> covered = Stream.concat(written.stream().map(HostMount::source), skipped.stream());
        files.addAll(proxyDirectories(service, except(others, writers), covered.toList()));
        return new ProjectSetup(files, data, volumes, records);
    }

    /** No backup has the directories in which a proxy such as Caddy keeps its certificates. */
    private static List<Path> proxyDirectories(ManagedService service, Set<String> others, List<Path> ofApplication) {
        Set<String> proxies = where(
                only(others, service.graph().ofKind(ServiceKind.PROXY, ServiceKind.TOOL)),
                name -> service.config().service(name).publishesPorts());
        return service.mounts(service.containers(proxies)).stream()
                .filter(mount ->
                        mount.kind() == HostMount.Kind.BIND && mount.writable() && !MountRules.isSystem(mount.source()))
                .filter(mount -> !TRANSIENT.matcher(mount.path()).matches())
                .map(HostMount::source)
                .filter(source ->
                        ofApplication.stream().noneMatch(path -> path.startsWith(source) || source.startsWith(path)))
                .toList();
    }

    private static String images(ManagedService service, Set<String> services) {
        return services.stream()
                .flatMap(name -> service
                        .usedImage(name)
                        .map(image -> PinnedImage.of(
                                name, image, service.container(name).reference()))
                        .stream())
                .map(image -> image.line() + "\n")
                .collect(Collectors.joining());
    }

    /**
     * Starts services that ran on the lost host and that Rota does not stop or start itself.
     *
     * @param all otherwise only those that the application uses
     */
    public static void startOthers(StepContext context, boolean all, Deadline deadline)
            throws IOException, InterruptedException {
        ManagedService service = service(context, deadline);
        try {
            Set<String> others = PinnedImage.read(service.records(), OTHER_IMAGES).stream()
                    .map(PinnedImage::service)
                    .collect(Collectors.toCollection(TreeSet::new));
            if (!all) {
                others.retainAll(service.graph()
                        .usedBy(PinnedImage.read(service.records(), LAST_IMAGES).stream()
                                .map(PinnedImage::service)
                                .toList()));
            }
            if (!others.isEmpty()) {
                // With --no-deps, older releases of Compose record another configuration, and the next "up" replaces
                // the container.
                Stream<String> up = Stream.of("up", "--detach", "--no-recreate", "--no-deps=" + !all);
                Programs.Answer answer = service.change(
                        others, Stream.concat(up, others.stream()).toList());
                if (!answer.succeeded()) {
                    throw new IOException(
                            "Compose cannot start " + String.join(", ", others) + ": " + answer.lastLine());
                }
            }
        } catch (ComposeFailure e) {
            throw checked(e);
        }
    }

    private static ManagedService service(StepContext context, Deadline deadline) {
        Map<String, String> variables = context.environment();
        return new ManagedService(
                new ServiceSettings(variables), new Programs(variables, deadline), new Printer(line -> {}, line -> {}));
    }

    /**
     * Pulls the images that restored records name. An image's id depends on Docker's image store, so the records get this host's.
     *
     * @param restored the files that a setup has put on this host
     * @return the images that this host lacks and that no registry has
     */
    public static List<String> pullImages(Collection<Path> restored) throws IOException, InterruptedException {
        Docker docker = new Docker(Programs.ofOwnProcess());
        List<String> missing = new ArrayList<>();
        for (Path list : restored.stream().filter(ProjectSetup::listsImages).toList()) {
            ServiceRecords records = new ServiceRecords(list.resolveSibling(""));
            try {
                for (PinnedImage image : PinnedImage.read(records, LAST_IMAGES)) {
                    if (image.canBePulled()) {
                        pull(docker, image);
                        replaceId(
                                records,
                                image.id(),
                                docker.imageId(image.digest()).orElse(image.id()));
                    } else if (docker.image(image.id()).isEmpty()) {
                        missing.add(image.reference());
                    }
                }
                for (PinnedImage image : PinnedImage.read(records, OTHER_IMAGES)) {
                    if (image.canBePulled() && docker.image(image.reference()).isEmpty()) {
                        pull(docker, image);
                    }
                }
            } catch (ComposeFailure e) {
                throw checked(e);
            }
        }
        return missing;
    }

    /** By its digest, because the tag may have moved since, to a release that cannot read the backup. */
    private static void pull(Docker docker, PinnedImage image) {
        docker.provide(image.digest());
        if (!image.reference().contains("@") && docker.image(image.reference()).isEmpty()) {
            docker.tag(image.digest(), image.reference());
        }
    }

    /** Whether these files include the setup of a Compose service. */
    public static boolean isAmong(Collection<Path> files) {
        return files.stream().anyMatch(ProjectSetup::listsImages);
    }

    private static boolean listsImages(Path file) {
        return file.endsWith(Path.of("compose", LAST_IMAGES));
    }

    /** Gives an image another id in the records that a setup has. In the containerd store the old id is also its digest, which stays. */
    static void replaceId(ServiceRecords records, String id, String here) throws IOException {
        if (id.equals(here)) {
            return;
        }
        try {
            ReleaseStore.replaceId(records, id, here);
            PinnedImage.replaceId(records, LAST_IMAGES, id, here);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        String version = ServiceQueries.versionRecord(id);
        if (records.has(version)) {
            DurableFiles.move(records.path(version), records.path(ServiceQueries.versionRecord(here)));
        }
    }

    private static IOException checked(ComposeFailure e) throws InterruptedException {
        if (e.kind() == ComposeFailure.Kind.INTERRUPTED) {
            throw new InterruptedException(e.getMessage());
        }
        return new IOException(e.getMessage(), e);
    }
}
