package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.refused;
import static dev.rota.agent.action.compose.host.ServiceRecords.STOPPED;
import static dev.rota.agent.action.compose.rule.ServiceSets.union;

import dev.rota.agent.action.compose.host.HostFiles;
import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.HostMount;
import dev.rota.agent.action.compose.model.Image;
import dev.rota.agent.action.compose.model.ProjectConfig;
import dev.rota.agent.action.compose.rule.ImageGroups;
import dev.rota.agent.action.compose.rule.ServiceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Tries all that an install and a start need, while the service still runs. */
record ReleaseCheck(ManagedService service) {
    void check(String version, String previous) {
        var unused = new SupportCheck(service).require();
        List<HostMount> saved = new ServiceMounts(service).link(false);
        boolean returns = service.settings().returns();
        if (service.settings().closes() && !returns) {
            service.barrier().prepare(service.stopped());
        }
        // A rollback does not need the hooks of the release that it leaves.
        if (!returns) {
            provideHookImages(service.config(), service.stopped());
        }
        if (ReleaseStore.key(version).equals(ReleaseStore.key(previous))) {
            if (!returns) {
                service.layers().requireNoData(outdated());
            }
            return;
        }
        service.installedCopy().filter(any -> !returns).ifPresent(copy -> {
            throw refused(copy.application().objection());
        });
        ReleaseStore store = new ReleaseStore(service);
        ReleaseStore.Release release = store.obtain(version);
        if (service.settings().productImages().isEmpty()) {
            requireTagOfVersion(release);
        }
        store.obtainCompanions(version);
        List<PinnedImage> companions = store.companions(version);
        FileDraft draft = new FileDraft(service);
        FileDraft.Edits edits = draft.of(release, companions);
        new ServiceStart(service).requireSameImages(edits.affected());
        provideHookImages(draft.config(), union(service.stopped(), edits.affected()));
        // A rollback must work whatever the newer release has broken.
        if (!returns) {
            if (!service.records().has(STOPPED)) {
                new SupportCheck(service).requireApplied(edits.affected());
            }
            requireSameMajors(release, companions);
            Stream.concat(Stream.of(release.image()), companions.stream()).forEach(this::requireRunnable);
            if (service.settings().data().mountsAreData()) {
                requireKeptVolumes(release, companions, saved);
            }
            service.layers().requireNoData(service.containers(union(service.moving(), edits.affected())));
            new ServiceHealth(service)
                    .broken(service.stopped()).stream().findFirst().ifPresent(problem -> {
                        throw refused(problem);
                    });
        }
        new ReleaseInstaller(service).prepare(release, edits);
    }

    /** The containers that even a restart replaces, because their tag leads to another image now. */
    private List<Container> outdated() {
        return service.containers(service.moving()).stream()
                .filter(container -> service.docker()
                        .imageId(service.config().image(container.service()))
                        .filter(id -> !id.equals(container.imageId()))
                        .isPresent())
                .toList();
    }

    /** No container keeps the image of a {@code pre_start} hook from being pruned, and a start pulls nothing. */
    private void provideHookImages(ProjectConfig config, Set<String> services) {
        List<String> ofRelease = service.moving().stream().map(config::image).toList();
        services.stream()
                .flatMap(name -> config.service(name).hookImages().stream())
                .filter(image -> !ofRelease.contains(image))
                .forEach(service.docker()::provide);
    }

    /** The generic recipe cannot ask a service for its version. */
    private static void requireTagOfVersion(ReleaseStore.Release release) {
        String reference = release.image().reference();
        Optional<String> tagged =
                ReleaseStore.versionIn(ImageGroups.tag(reference)).filter(any -> !release.isAdopted());
        String own = ReleaseStore.key(release.version()) + ".";
        // The tag 2.5 may be release 2.5.3.
        if (tagged.map(version -> ReleaseStore.key(version) + ".")
                .filter(other -> !own.startsWith(other) && !other.startsWith(own))
                .isPresent()) {
            throw refused("release " + release.version() + " is the image " + reference
                    + ", whose tag is another version; remove the release, and add it as " + tagged.orElseThrow());
        }
    }

    /** Docker pulls an image that has only one architecture on any host. The host may emulate that of the running image. */
    private void requireRunnable(PinnedImage next) {
        String wanted =
                service.docker().image(next.id()).map(Image::architecture).orElse("");
        boolean runsAlready = service.usedImage(next.service())
                .filter(used -> used.architecture().equals(wanted))
                .isPresent();
        if (wanted.isEmpty()
                || runsAlready
                || !service.config().service(next.service()).platform().isEmpty()) {
            return;
        }
        Programs.Answer host = service.docker().attempt("version", "--format", "{{.Server.Arch}}");
        if (host.succeeded() && !host.lastLine().equals(wanted)) {
            throw refused("the image " + next.reference() + " is built for " + wanted + ", and this host is "
                    + host.lastLine());
        }
    }

    private void requireSameMajors(ReleaseStore.Release release, List<PinnedImage> companions) {
        List<PinnedImage> images = new ArrayList<>(companions);
        // Only a new tag for the service itself is the operator's own choice.
        if (ImageGroups.tag(release.image().reference())
                .equals(ImageGroups.tag(service.config().image(service.name())))) {
            images.add(release.image());
        }
        for (PinnedImage next : images) {
            Optional<Image> used = service.usedImage(next.service())
                    .filter(image -> !image.id().equals(next.id()));
            if (used.isEmpty() || service.graph().kind(next.service()) != ServiceKind.DATABASE) {
                continue;
            }
            Optional<String> before = used.get().databaseMajor();
            Optional<String> after = service.docker().image(next.id()).flatMap(Image::databaseMajor);
            if (!before.equals(after)) {
                throw refused(next.reference() + " would change the database " + next.service() + " from major version "
                        + before.orElse("unknown") + " to " + after.orElse("unknown")
                        + "; give that service a tag of its own, and upgrade it by its vendor's procedure");
            }
            if (before.isEmpty() && !next.service().equals(service.name())) {
                throw refused("the database " + next.service() + " would move to " + next.reference()
                        + ", which does not state its major version; give that service a tag of its own");
            }
        }
    }

    /** A new container inherits an anonymous volume only if its image or the files still have that path. */
    private void requireKeptVolumes(ReleaseStore.Release release, List<PinnedImage> companions, List<HostMount> saved) {
        Map<String, String> newImages = new TreeMap<>();
        service.config()
                .sharingImage(service.name())
                .forEach(name -> newImages.put(name, release.image().id()));
        companions.forEach(image -> newImages.put(image.service(), image.id()));
        for (HostMount mount : saved) {
            String id = newImages.get(mount.owner());
            if (id == null || mount.kind() != HostMount.Kind.ANONYMOUS || !HostFiles.hasData(mount.source())) {
                continue;
            }
            Set<String> declared = union(
                    service.docker().image(id).map(Image::volumes).orElse(Set.of()),
                    service.config().service(mount.owner()).mountPaths());
            if (!declared.contains(mount.path()) && !declared.contains(mount.path() + "/")) {
                throw refused("the new image of " + mount.owner() + " has no volume at " + mount.path()
                        + ", and would lose the data there; move it to a named volume, or add " + mount.path()
                        + " to skip");
            }
        }
    }
}
