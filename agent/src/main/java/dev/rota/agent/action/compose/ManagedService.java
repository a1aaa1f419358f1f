package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.failed;
import static dev.rota.agent.action.compose.host.ComposeFailure.refused;
import static dev.rota.agent.action.compose.host.ServiceRecords.LAST_IMAGES;
import static dev.rota.agent.action.compose.host.ServiceRecords.PROJECT;
import static dev.rota.agent.action.compose.host.ServiceRecords.STOPPED;
import static dev.rota.agent.action.compose.rule.ServiceSets.union;

import dev.rota.agent.action.api.FailureLine;
import dev.rota.agent.action.compose.barrier.ClientBarrier;
import dev.rota.agent.action.compose.host.ComposeFailure;
import dev.rota.agent.action.compose.host.ComposeTool;
import dev.rota.agent.action.compose.host.Docker;
import dev.rota.agent.action.compose.host.HostFiles;
import dev.rota.agent.action.compose.host.InstalledCopy;
import dev.rota.agent.action.compose.host.Printer;
import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.action.compose.host.ProjectFiles;
import dev.rota.agent.action.compose.host.ServiceRecords;
import dev.rota.agent.action.compose.layer.LayerContext;
import dev.rota.agent.action.compose.layer.LayerGuard;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.HostMount;
import dev.rota.agent.action.compose.model.Image;
import dev.rota.agent.action.compose.model.ProjectConfig;
import dev.rota.agent.action.compose.model.Volume;
import dev.rota.agent.action.compose.proxy.SharedProxies;
import dev.rota.agent.action.compose.rule.Application;
import dev.rota.agent.action.compose.rule.ContainerSecrets;
import dev.rota.agent.action.compose.rule.HomeDirectory;
import dev.rota.agent.action.compose.rule.HostMentions;
import dev.rota.agent.action.compose.rule.ImageGroups;
import dev.rota.agent.action.compose.rule.ImageSafety;
import dev.rota.agent.action.compose.rule.InstalledOnce;
import dev.rota.agent.action.compose.rule.MountRules;
import dev.rota.agent.action.compose.rule.ProjectGraph;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.contract.text.Digest;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One command's view of its service and the project around it. It reads each thing when it is first needed, and again after a change. */
final class ManagedService {
    private static final String MOVING = "moving";

    private final ServiceSettings settings;
    private final Programs programs;
    private final Docker docker;
    private final ServiceRecords records;
    private final Printer printer;
    private final Map<String, Optional<ProjectConfig>> probes = new TreeMap<>();
    private final Map<String, Set<String>> hostsInFiles = new TreeMap<>();
    private @Nullable List<Container> containers;
    private @Nullable ProjectFiles files;
    private @Nullable ProjectGraph graph;
    private @Nullable Application application;
    private @Nullable ClientBarrier barrier;

    ManagedService(ServiceSettings settings, Programs programs, Printer printer) {
        this.settings = settings;
        this.programs = programs;
        this.docker = new Docker(programs);
        this.records = new ServiceRecords(settings.records());
        this.printer = printer;
    }

    ServiceSettings settings() {
        return settings;
    }

    String name() {
        return settings.service();
    }

    Programs programs() {
        return programs;
    }

    Docker docker() {
        return docker;
    }

    ServiceRecords records() {
        return records;
    }

    Printer printer() {
        return printer;
    }

    ClientBarrier barrier() {
        if (barrier == null) {
            // Two services can have the same prefix.
            String table =
                    settings.prefix() + "-" + Digest.sha256(settings.toString()).substring(0, 8);
            barrier = new ClientBarrier(table, programs, records, printer, this::containers);
        }
        return barrier;
    }

    SharedProxies proxies() {
        return new SharedProxies(settings.project(), docker, programs, records, printer);
    }

    LayerGuard layers() {
        return new LayerGuard(layerContext());
    }

    LayerContext layerContext() {
        return new LayerContext(
                programs,
                records,
                printer,
                files().directory(),
                settings.skipped(),
                settings.program(),
                this::containers,
                this::mounts);
    }

    /** Empty if the service runs the code of its image. */
    Optional<InstalledCopy> installedCopy() {
        return newest(name())
                .flatMap(container -> InstalledOnce.of(container.reference())
                        .flatMap(application -> InstalledCopy.find(application, mounts(List.of(container)))));
    }

    /** The service's running containers, and those that were started with it. */
    List<Container> activeWithCompanions() {
        return active(union(records.lines(ServiceRecords.STARTED), records.lines(STOPPED), Set.of(name())));
    }

    /** The project's containers, newest first. */
    List<Container> containers() {
        if (containers == null) {
            containers = docker.containersOf(settings.project());
            KnownSecrets.add(ContainerSecrets.of(containers, HostFiles::secret));
        }
        return containers;
    }

    /** Call it after a container has changed, or may have. */
    void refresh() {
        containers = null;
    }

    List<Container> containers(Collection<String> services) {
        return containers().stream()
                .filter(container -> services.contains(container.service()))
                .toList();
    }

    List<Container> active(Collection<String> services) {
        return containers(services).stream().filter(Container::isActive).toList();
    }

    Optional<Container> newest(String service) {
        return containers(Set.of(service)).stream().findFirst();
    }

    Container container(String service) {
        return newest(service).orElseThrow(() -> noContainer(service));
    }

    void requireContainer(String service) {
        if (newest(service).isEmpty()) {
            throw noContainer(service);
        }
    }

    private ComposeFailure noContainer(String service) {
        return refused("the Compose service " + settings.project() + "/" + service
                + " has no container; 'docker compose create' makes one without starting it");
    }

    SortedSet<String> servicesWithContainer() {
        return servicesOf(containers());
    }

    SortedSet<String> activeServices() {
        return servicesOf(active(servicesWithContainer()));
    }

    static SortedSet<String> servicesOf(List<Container> containers) {
        return containers.stream().map(Container::service).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The services that {@code down} or {@code prune} has removed since Rota stopped or started them, with the images that they had. */
    List<PinnedImage> removed() {
        boolean isDown = newest(name()).isEmpty() || records.has(STOPPED);
        return PinnedImage.read(records, LAST_IMAGES).stream()
                .filter(last -> isDown && newest(last.service()).isEmpty())
                .toList();
    }

    Optional<Image> usedImage(String service) {
        return newest(service).flatMap(container -> docker.image(container.imageId()));
    }

    void requireSafe(String imageId) {
        Optional<String> objection = docker.image(imageId).flatMap(ImageSafety::objection);
        if (objection.isPresent()) {
            throw refused(objection.get());
        }
    }

    ProjectFiles files() {
        if (files == null) {
            newest(name())
                    .map(this::withMostFiles)
                    .filter(container -> !records.lines(PROJECT).equals(List.of(ProjectFiles.recordOf(container))))
                    .ifPresent(container -> {
                        requireSafe(container.imageId());
                        records.store(PROJECT, List.of(ProjectFiles.recordOf(container)));
                    });
            ProjectFiles recorded = ProjectFiles.parse(records.lines(PROJECT).stream()
                    .findFirst()
                    .orElseThrow(() ->
                            refused("no container belongs to a Compose service " + settings.project() + "/" + name())));
            files = recorded.withHome(home(recorded));
        }
        return files;
    }

    /** Compose keeps a container that an added file does not change, so only the labels of a newer one name that file. */
    private Container withMostFiles(Container own) {
        ProjectFiles known = ProjectFiles.parse(ProjectFiles.recordOf(own));
        return containers().stream()
                .takeWhile(other -> !other.id().equals(own.id()))
                .filter(other ->
                        ProjectFiles.parse(ProjectFiles.recordOf(other)).addsFilesTo(known))
                .filter(other -> docker.image(other.imageId())
                        .flatMap(ImageSafety::objection)
                        .isEmpty())
                .findFirst()
                .orElse(own);
    }

    /** It is recorded, because a rollback may have to create every container again. */
    private Optional<Path> home(ProjectFiles project) {
        List<Path> bound = containers().stream()
                .flatMap(container -> container.mounts().stream())
                .filter(mount -> mount.volume().isEmpty())
                .map(mount -> Path.of(mount.source()))
                .toList();
        HomeDirectory.of(project.text(), project.directory(), bound)
                .map(found -> List.of(found.toString()))
                .filter(found -> !found.equals(records.lines(ServiceRecords.HOME)))
                .ifPresent(found -> records.store(ServiceRecords.HOME, found));
        return records.lines(ServiceRecords.HOME).stream().findFirst().map(Path::of);
    }

    ComposeTool tool() {
        return new ComposeTool(programs, settings.project(), files());
    }

    ProjectGraph graph() {
        if (graph == null) {
            graph = new ProjectGraph(tool().config());
            String variables =
                    files().variableFiles().stream().map(ProjectFiles::content).collect(Collectors.joining("\n"));
            KnownSecrets.add(ContainerSecrets.of(graph.config(), variables, HostFiles::secret));
        }
        return graph;
    }

    ProjectConfig config() {
        return graph().config();
    }

    /** The profiles of the project's containers, and of these services. */
    Set<String> profiles(Collection<String> services) {
        return config().profilesFor(union(servicesWithContainer(), services));
    }

    /** Has Compose change the containers of these services. */
    Programs.Answer change(Collection<String> services, List<String> arguments) {
        Programs.Answer answer = tool().change(records.path("lock"), profiles(services), arguments);
        refresh();
        return answer;
    }

    /** The services that {@code up} would give new containers, if it were run for these; empty if Compose cannot tell. */
    Optional<SortedSet<String>> wouldRecreate(Collection<String> services, boolean withDependencies) {
        return tool().wouldRecreate(profiles(services), services, withDependencies)
                .map(names -> servicesOf(containers().stream()
                        .filter(container -> names.contains(container.name()))
                        .toList()));
    }

    Application application() {
        if (application == null) {
            Set<String> existing = union(
                    servicesWithContainer(),
                    removed().stream().map(PinnedImage::service).toList());
            application = new Application(
                    graph(),
                    name(),
                    rememberedMoving(),
                    settings.data(),
                    existing,
                    service -> hostsInFiles.computeIfAbsent(service, this::readHostsInFiles));
        }
        return application;
    }

    SortedSet<String> moving() {
        return application().moving();
    }

    /** The services that stop with this one, itself included. */
    SortedSet<String> stopped() {
        return application()
                .stopped(mounts(containers()).stream()
                        .filter(mount -> Files.isDirectory(mount.source()))
                        .toList());
    }

    /** The answer is kept while the files stay the same. It takes several calls of Compose, and depends on images that a turn replaces. */
    private Set<String> rememberedMoving() {
        String stamp = Digest.sha256(name()
                + files().digest()
                + config().services().stream()
                        .map(each -> each.name() + " " + each.image())
                        .toList());
        List<String> kept = records.lines(MOVING);
        if (kept.indexOf(stamp) == 0) {
            return new TreeSet<>(kept.subList(1, kept.size()));
        }
        Set<String> moving = movingWith(name());
        try {
            records.store(
                    MOVING, Stream.concat(Stream.of(stamp), moving.stream()).toList());
        } catch (UncheckedIOException full) {
            // A full disk must not keep the service from starting.
        }
        return moving;
    }

    Set<String> movingWith(String service) {
        Set<String> sameVariable = new TreeSet<>();
        for (String variable : files().imageVariables()) {
            probes.computeIfAbsent(variable, tool()::probe)
                    .map(probed ->
                            probed.named(each -> ImageGroups.tag(each.image()).contains(ComposeTool.PROBE)))
                    .filter(affected -> affected.contains(service))
                    .ifPresent(sameVariable::addAll);
        }
        return ImageGroups.moving(
                graph(),
                service,
                sameVariable,
                each -> usedImage(each)
                        .or(() -> docker.image(config().image(each)))
                        .map(Image::versionLabel)
                        .orElse(""));
    }

    private Set<String> readHostsInFiles(String service) {
        return mounts(containers(Set.of(service))).stream()
                .filter(mount -> !MountRules.isSystem(mount.source()))
                .flatMap(mount -> HostFiles.configurations(HostFiles.real(mount.source())))
                .flatMap(text -> HostMentions.inFile(text).stream())
                .collect(Collectors.toSet());
    }

    /** The mounts of containers of the project, by service and path. */
    List<HostMount> mounts(List<Container> owners) {
        Map<String, Volume> volumes = docker.volumesOf(owners);
        List<HostMount> mounts = new ArrayList<>();
        for (Container owner :
                owners.stream().sorted(Comparator.comparing(Container::service)).toList()) {
            for (Container.Attachment mount : owner.mounts()) {
                if (!ImageSafety.isListable(mount.path() + mount.source() + mount.subpath())) {
                    throw refused(
                            "the mount \"" + mount.path() + "\" of the container " + owner.name()
                                    + " has a vertical bar or a control character in its path; use an image or a mount without it");
                }
                HostMount found = HostMount.of(owner.service(), mount, volumes);
                requireInVolume(found, mount.subpath());
                mounts.add(found);
            }
        }
        return mounts;
    }

    /** A container that has the whole volume can put a link in place of a subpath. */
    private static void requireInVolume(HostMount mount, String subpath) {
        if (subpath.isEmpty()) {
            return;
        }
        Path volume = mount.source().normalize();
        for (Path name : Path.of(subpath).normalize()) {
            volume = name.toString().isEmpty() ? volume : volume.resolveSibling("");
        }
        if (!HostFiles.real(mount.source()).startsWith(HostFiles.real(volume))) {
            throw refused("the subpath of " + mount.name() + " is a link that leaves its volume");
        }
    }

    /** A failure that quotes the container's log, because a rollback removes the container, and its log with it. */
    ComposeFailure failure(Container container, String message) {
        // The agent may not have seen this container yet, and a line is cut below.
        String log = KnownSecrets.redactor().text(String.join("\n", docker.log(container)));
        log.lines().forEach(printer::remark);
        return failed(message
                + FailureLine.of(log)
                        .map(line -> "; its log says: " + line.substring(0, Math.min(200, line.length())))
                        .orElse(""));
    }
}
