package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ServiceRecords.STOPPED;

import dev.rota.agent.action.compose.host.ComposeFailure;
import dev.rota.agent.action.compose.host.HostFiles;
import dev.rota.agent.action.compose.host.Printer;
import dev.rota.agent.action.compose.layer.LayerGuard;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.HostMount;
import dev.rota.agent.action.compose.rule.MountRules;
import dev.rota.agent.action.compose.rule.Neighbours;
import dev.rota.agent.action.compose.rule.ServiceKind;
import dev.rota.contract.text.Text;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints what a plan must know of a service: a refusal, or its warnings, its mounts and what a rollback would lack. */
final class ServiceSurvey {
    private static final Pattern UPDATER =
            Pattern.compile("watchtower|ouroboros|whats-up-docker|getwud/|dockcheck|tugtainer");
    private static final Pattern NO_DATA =
            Pattern.compile("/docker-entrypoint-initdb\\.d|(/etc|(/var)?/(run|logs?))(/.*)?|.*backup.*");
    private static final long SMALL_BYTES = 64 << 20;
    private static final Duration MEASURING = Duration.ofSeconds(3);
    private static final Duration EXAMINING = Duration.ofSeconds(5);

    private final ManagedService service;
    private final Printer printer;
    private final ServiceMounts mounts;
    private final OtherContainers others;

    /** The databases that a rollback would leave as the new release has written them. */
    private final SortedSet<String> unrestoredDatabases = new TreeSet<>();

    private ServiceSurvey(ManagedService service) {
        this.service = service;
        this.printer = service.printer();
        this.others = new SupportCheck(service).require();
        this.mounts = new ServiceMounts(service);
    }

    /** With {@code restores}, the recipe's rollback restores the mounts. */
    static void print(ManagedService service, boolean restores) {
        try {
            new ServiceSurvey(service).describe(restores);
        } catch (ComposeFailure failure) {
            failure.rethrowIfFinal();
            service.printer().pair("unsupported_installation", String.valueOf(failure.getMessage()));
        }
    }

    private void describe(boolean restores) {
        printer.pair("rota_project", service.settings().project());
        others.running().stream()
                .filter(container -> UPDATER.matcher(container.reference()).find())
                .forEach(
                        updater -> warn(
                                "the container " + updater.name()
                                        + " is another updater: exclude this service from it, or it may replace the image without a backup"));
        if (!service.records().has(STOPPED) && new RestartPolicies(service).areCleared()) {
            warn("an unfinished rollout has cleared the restart policy of " + service.settings()
                    + ", so it would not start after a reboot; 'rota restart' restores it");
        }
        new ServiceHealth(service).broken(service.stopped()).forEach(this::warn);
        boolean mountsAreData = service.settings().data().mountsAreData();
        if (restores || mountsAreData) {
            service.settings().skipped().stream()
                    .filter(path -> MountRules.onHost(mounts.all(), path).stream()
                            .noneMatch(found -> Files.exists(found, LinkOption.NOFOLLOW_LINKS)))
                    .filter(path -> !LayerGuard.exists(service.containers(service.moving()), path))
                    .forEach(path -> warn("skip names " + path
                            + ", which is not a mount of the service and does not exist in one; check its spelling"));
        }
        if (restores) {
            describeMounts();
        }
        if (mountsAreData) {
            describeData();
        }
        describeReplacement();
    }

    /** What forbids only an upgrade. A rollback and a restart must remain possible. */
    private void describeReplacement() {
        LayerGuard layers = service.layers();
        layers.kept()
                .forEach(
                        directory -> warn(
                                directory
                                        + " has the files that a replaced container had outside its mounts; take what you need, and delete it"));
        try {
            service.installedCopy()
                    .map(copy -> copy.application().objection())
                    .or(() -> layers.objection(
                            service.containers(service.moving()),
                            service.programs().within(EXAMINING)))
                    .ifPresent(why -> printer.pair("cannot_install", why));
        } catch (ComposeFailure | UncheckedIOException failure) {
            if (failure instanceof ComposeFailure own && own.kind() == ComposeFailure.Kind.INTERRUPTED) {
                throw own;
            }
            // The check has an hour for it, and refuses without an answer.
            warn(
                    "it is not known yet whether the service has data outside its mounts; an upgrade checks that before the stop");
        }
    }

    private void describeMounts() {
        List<HostMount> saved = mounts.saved(false);
        List<Path> skipped = mounts.skipped();
        mounts.linkForPlans(saved, skipped);
        long end = System.nanoTime() + MEASURING.toNanos();
        long total = 0;
        for (int i = 0; i < saved.size(); i++) {
            HostMount mount = saved.get(i);
            OptionalLong bytes = HostFiles.size(
                    mount.source(), skipped, Duration.ofNanos((end - System.nanoTime()) / (saved.size() - i)));
            total += bytes.orElseGet(() -> HostFiles.usedAround(mount.source()));
            String size = bytes.isPresent() ? Text.size(bytes.getAsLong()) : "";
            Optional<String> writer = others.writer(mount, skipped);
            printer.pair("rota_mount", mount.name() + "|" + size + "|" + writer.orElse(""));
            if (writer.isPresent()) {
                warnOfWriter(mount, size, writer.get());
            } else {
                others.possibleWriter(mount, skipped)
                        .ifPresent(stopped -> warn(
                                "a rollback also replaces what the stopped container " + stopped + " has written to "
                                        + mount.name() + "; to prevent that, add " + mount.path() + " to skip"));
            }
        }
        // Rounded up to a power of two, because a coordinator of an earlier release takes any changed fact for a stale
        // plan.
        printer.pair("rota_bytes", Long.toString(Long.highestOneBit(Math.max(total, SMALL_BYTES)) * 2));
    }

    private void warnOfWriter(HostMount mount, String size, String writer) {
        String remedy = service.settings().offersRestoreShared()
                ? "add " + mount.path() + " to the parameter restore_shared"
                : "stop that container";
        warn("a rollback does not restore " + mount.name() + (size.isEmpty() ? "" : " (" + size + ")")
                + ", because the container " + writer
                + " can write to it. If it holds the service's own data, the old release may fail on what the new one leaves there: "
                + remedy + ". Otherwise add it to skip");
        if (isDatabase(mount) || HostFiles.hasDatabaseFile(mount.source())) {
            unrestoredDatabases.add("the database in " + mount.name());
        } else {
            uncovered(mount.name(), "the container " + writer + " can write to it");
        }
    }

    private boolean isDatabase(HostMount mount) {
        return service.graph().kind(mount.owner()) == ServiceKind.DATABASE
                && !NO_DATA.matcher(mount.path()).matches();
    }

    private void describeData() {
        printer.pair("runtime", "image");
        List<HostMount> saved = mounts.saved(false);
        if (saved.isEmpty()) {
            warn("the service has no volume, so nothing is backed up");
        }
        saved.stream()
                .filter(mount -> mount.kind() == HostMount.Kind.ANONYMOUS
                        && isDatabase(mount)
                        && HostFiles.hasData(mount.source()))
                .forEach(
                        mount -> warn(
                                mount.path() + " of the database " + mount.owner()
                                        + " is an anonymous volume, which 'docker compose down' loses; move its data to a named volume"));
        service.application()
                .coTenants()
                .forEach(other -> uncovered(
                        "the application " + other,
                        "it uses the same database, so it stops too, and a rollback would rewind its data"));
        if (!new ServiceHealth(service).isWatched()) {
            warn(
                    "the service has no health check, open port or parameter url, so Rota sees only whether its container runs");
        }
        if (service.settings().closes()) {
            service.barrier()
                    .obstacle(service.stopped())
                    .ifPresent(why -> warn("clients reach a new release before it has passed its checks, because " + why
                            + "; by default, a failed start is therefore held"));
        }
        SortedSet<String> unsaved = unsavedDatabases();
        unsaved.forEach(
                database -> warn(
                        database
                                + " is not backed up, and the old release may not run on what the new one leaves there; back it up yourself"));
        unrestoredDatabases.addAll(unsaved);
        printList(
                "rota_unsaved",
                Stream.concat(unsaved.stream(), service.settings().skipped().stream())
                        .toList());
        printList("rota_databases", List.copyOf(unrestoredDatabases));
    }

    /** The service's databases that the backup lacks: in the project, in other projects, and elsewhere. */
    private SortedSet<String> unsavedDatabases() {
        SortedSet<String> unsaved = new TreeSet<>();
        Set<Path> backedUp = mounts.all().stream()
                .map(HostMount::source)
                .filter(source -> !mounts.skipped().contains(source))
                .collect(Collectors.toSet());
        for (Container database : service.containers(service.application().databases())) {
            List<Path> used = service.mounts(List.of(database)).stream()
                    .filter(mount -> mount.writable() && isDatabase(mount))
                    .map(mount -> HostFiles.real(mount.source()))
                    .filter(HostFiles::hasData)
                    .toList();
            if (!backedUp.containsAll(used) || (used.isEmpty() && keepsDataInside(database))) {
                unsaved.add("the database " + database.service());
            }
        }
        Set<String> hosts = service.application().externalDatabases();
        for (Neighbours.Tie tie : others.neighbours().databases()) {
            if (service.moving().contains(tie.own().service())) {
                unsaved.add("the database in the container " + tie.other().name());
                hosts.removeAll(tie.other().namesSeenBy(tie.own()));
            }
        }
        hosts.forEach(host -> unsaved.add("the database at " + host));
        return unsaved;
    }

    /** As after a misspelt mount, or with a data directory that a variable has moved. */
    private boolean keepsDataInside(Container database) {
        return service.graph().kind(database.service()) == ServiceKind.DATABASE
                && !service.layers()
                        .placesOfData(List.of(database), service.programs())
                        .isEmpty();
    }

    private void printList(String name, List<String> items) {
        if (!items.isEmpty()) {
            printer.pair(name, String.join("|", items));
        }
    }

    private void uncovered(String name, String detail) {
        printer.pair("data", "uncovered|" + name + "|" + detail);
    }

    private void warn(String sentence) {
        printer.pair("warning", sentence);
    }
}
