package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.refused;
import static dev.rota.agent.action.compose.host.ServiceRecords.STOPPED;
import static dev.rota.agent.action.compose.host.ServiceRecords.unchecked;

import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.compose.host.ComposeFailure;
import dev.rota.agent.action.compose.host.HostFiles;
import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.action.compose.host.ServiceRecords;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.HostMount;
import dev.rota.agent.action.compose.rule.MountRules;
import dev.rota.agent.action.compose.rule.ServiceKind;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.text.Digest;
import dev.rota.file.DurableFiles;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Where a service's data is on the host, and which of it a backup has. */
final class ServiceMounts {
    /** In a backup, and beside the links from which the next one is made. */
    static final String LIST = "mounts.txt";

    static final String SKIP_LIST = ".rota-skip";
    static final String LINKS = "volumes/";

    /** The entries of the mounts that are left out. */
    static final String SKIPPED_ENTRIES = "skipped-mounts";

    private static final String OWNERS = "saved-services";

    private final ManagedService service;
    private @Nullable List<HostMount> mounts;

    ServiceMounts(ManagedService service) {
        this.service = service;
    }

    /** Lets the backup after a stop begin without a call of Compose. */
    void rememberOwners() {
        service.records()
                .store(
                        OWNERS,
                        Stream.concat(Stream.of(stamp()), findOwners().stream()).toList());
    }

    private List<String> owners() {
        List<String> kept = service.records().has(STOPPED) ? service.records().lines(OWNERS) : List.of();
        return !kept.isEmpty() && kept.get(0).equals(stamp()) ? kept.subList(1, kept.size()) : findOwners();
    }

    private String stamp() {
        return Digest.sha256(service.files().digest()
                + service.settings().data()
                + service.containers().stream().map(Container::id).toList());
    }

    private List<String> findOwners() {
        Set<String> first = service.application().savedFirst();
        return service.application().saved().stream()
                .sorted(Comparator.comparing(name -> !first.contains(name)))
                .toList();
    }

    /** The mounts of the services that are backed up, with their real sources. Those of a removed container are as last recorded. */
    List<HostMount> all() {
        if (mounts == null) {
            List<String> owners = owners();
            List<String> removed =
                    service.removed().stream().map(PinnedImage::service).toList();
            if (removed.isEmpty() && service.containers(owners).isEmpty()) {
                service.requireContainer(service.name());
            }
            mounts = Stream.concat(
                            service.mounts(service.containers(owners)).stream(),
                            recorded().stream().filter(mount -> removed.contains(mount.owner())))
                    .filter(mount -> !MountRules.isSystem(mount.source()))
                    .sorted(Comparator.comparingInt(mount -> owners.indexOf(mount.owner())))
                    .map(mount -> mount.withSource(HostFiles.real(mount.source())))
                    .toList();
        }
        return mounts;
    }

    private List<HostMount> recorded() {
        return HostMount.parse(String.join("\n", service.records().lines(LINKS + LIST)));
    }

    /** Where the skipped paths are on the host. */
    List<Path> skipped() {
        Stream<Path> sockets = all().stream()
                .filter(mount -> mount.path().matches("(/var)?/run/.*"))
                .map(HostMount::source)
                .filter(HostFiles::hasOnlySockets);
        return Stream.concat(
                        sockets,
                        service.settings().skipped().stream().flatMap(path -> MountRules.onHost(all(), path).stream()))
                .distinct()
                .toList();
    }

    /** While {@code restoring}, an interrupted restore may have moved a mounted file aside. */
    List<HostMount> saved(boolean restoring) {
        return MountRules.saved(
                all().stream()
                        .filter(mount -> Files.isDirectory(mount.source())
                                || Files.isRegularFile(mount.source())
                                || (restoring && !Files.exists(mount.source())))
                        .toList(),
                skipped());
    }

    /** Refuses a mount that cannot be backed up. */
    void requireReachable(List<HostMount> saved) {
        for (HostMount mount : saved) {
            if (mount.kind() == HostMount.Kind.REMOTE) {
                throw notLasting(mount);
            }
            if (service.records().directory().startsWith(mount.source())) {
                throw refused(mount.path() + " of the service " + mount.owner()
                        + " contains the agent's own data; add it to the parameter skip");
            }
        }
    }

    /** For an anonymous or a remote volume. */
    static ComposeFailure notLasting(HostMount mount) {
        return refused(
                mount.path() + " of the service " + mount.owner()
                        + (mount.kind() == HostMount.Kind.ANONYMOUS
                                ? " is an anonymous volume, which 'docker compose down' loses; move its data to a named volume"
                                : " is a volume that is mounted only while the service runs, so Rota cannot back it up; use a bind mount"));
    }

    /** Links each mount of a backup in one directory, for the action {@code archive}, and returns them. */
    List<HostMount> link(boolean restoring) {
        ServiceRecords records = service.records();
        List<HostMount> saved = saved(restoring);
        List<Path> skipped = skipped();
        requireReachable(saved);
        records.store(
                SKIPPED_ENTRIES,
                all().stream()
                        .filter(mount -> skipped.contains(mount.source()))
                        .map(HostMount::entry)
                        .toList());
        writeLinks(records.path(LINKS), saved, skipList(skipped));
        return saved;
    }

    /** Makes the same links for a plan's estimate of the room, without disturbing a backup or the recorded mounts. */
    void linkForPlans(List<HostMount> saved, List<Path> skipped) {
        ServiceRecords records = service.records();
        String links = StepContext.SURVEYED_STATE + "/compose/" + LINKS;
        boolean current = records.lines(links + LIST)
                        .equals(saved.stream().map(HostMount::line).toList())
                && records.lines(links + SKIP_LIST)
                        .equals(skipped.stream().map(Path::toString).toList());
        try {
            if (!current) {
                writeLinks(
                        records.path(links),
                        saved,
                        skipped.stream().map(Path::toString).toList());
            }
        } catch (UncheckedIOException notWritable) {
            // As on a full disk, or beside another survey. The phase check measures too.
        }
    }

    /** The paths, and then the lines of {@code replace_unsaved} in {@code lib/replace.sh}. Java does not know a file's birth time. */
    private List<String> skipList(List<Path> skipped) {
        List<String> lines =
                new ArrayList<>(skipped.stream().map(Path::toString).toList());
        for (Path path : skipped) {
            Programs.Answer identity =
                    service.programs().run(List.of("stat", "-c", "# %i %W %n", "--", path.toString()));
            if (identity.succeeded()) {
                lines.add(identity.text().strip());
            }
        }
        return lines;
    }

    private static void writeLinks(Path links, List<HostMount> saved, List<String> skipped) {
        Path fresh = links.resolveSibling("volumes.new");
        unchecked(() -> {
            FileTrees.delete(fresh);
            DurableFiles.directories(fresh);
            // An archive cannot be empty.
            Files.write(fresh.resolve(LIST), saved.stream().map(HostMount::line).toList());
            Files.write(fresh.resolve(SKIP_LIST), skipped);
            for (HostMount mount : saved) {
                Files.createSymbolicLink(fresh.resolve(mount.entry()), mount.source());
            }
            FileTrees.delete(links);
            return Files.move(fresh, links);
        });
    }

    /** Prints the paths of the project's mounts that overlap a database service's on the host, or hold a database file. */
    void printDatabasePaths() {
        List<HostMount> writable = service.mounts(service.containers()).stream()
                .filter(HostMount::writable)
                .map(mount -> mount.withSource(HostFiles.real(mount.source())))
                .toList();
        List<Path> databases = writable.stream()
                .filter(mount -> service.graph().kind(mount.owner()) == ServiceKind.DATABASE)
                .map(HostMount::source)
                .toList();
        writable.stream()
                .filter(mount -> databases.stream()
                                .anyMatch(data -> data.startsWith(mount.source())
                                        || mount.source().startsWith(data))
                        || HostFiles.hasDatabaseFile(mount.source()))
                .forEach(mount -> service.printer().line(mount.path()));
    }
}
