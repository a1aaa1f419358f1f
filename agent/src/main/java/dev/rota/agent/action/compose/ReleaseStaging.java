package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.failed;
import static dev.rota.agent.action.compose.host.ComposeFailure.refused;
import static dev.rota.agent.action.compose.host.ServiceRecords.unchecked;

import dev.rota.agent.action.compose.host.ComposeFailure;
import dev.rota.agent.action.compose.host.Docker;
import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.Image;
import dev.rota.agent.action.compose.model.JsonFields;
import dev.rota.agent.action.compose.rule.ImageGroups;
import dev.rota.contract.recipe.Compose;
import dev.rota.internal.release.ImageNames;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Brings a release's image onto the node, and keeps the running one for a rollback. */
final class ReleaseStaging {
    private final ManagedService service;
    private final ReleaseStore store;
    private final Docker docker;

    ReleaseStaging(ManagedService service) {
        this.service = service;
        this.store = new ReleaseStore(service);
        this.docker = service.docker();
    }

    /** {@code file} is an image archive, or a tar whose one entry holds {@code NAME:TAG@DIGEST}; empty for a release that the node has. */
    void stage(String version, String previous, String file, String sha256) {
        CompanionImages companions = new CompanionImages(service);
        String running = adopt(previous);
        companions.adopt(running);
        if (!file.isEmpty() && !isStaged(version, sha256)) {
            stageFile(version, Path.of(file), sha256);
        }
        companions.stage(store.obtain(version), running);
        store.obtainCompanions(version);
    }

    /** Records the image of the service's container unless it is known, and returns its version. */
    private String adopt(String version) {
        Container container = service.container(service.name());
        Optional<ReleaseStore.Release> known = store.ofImage(container.imageId());
        // An installed copy changes its version under the same image.
        boolean isNewVersion =
                store.find(version).isEmpty() && service.installedCopy().isPresent();
        if (known.isPresent() && !isNewVersion) {
            return store.obtain(known.get().version()).version();
        }
        Image image = docker.image(container.imageId())
                .orElseThrow(() -> refused("the image of the container " + container.name()
                        + " was removed, so a rollback could not return to it; pull it again"));
        store.record(new ReleaseStore.Release(
                version, PinnedImage.of(service.name(), image, container.reference()), PinnedImage.UNKNOWN));
        return version;
    }

    private boolean isStaged(String version, String sha256) {
        return store.find(version)
                .filter(release -> release.artifact().equals(sha256))
                .flatMap(release -> docker.image(release.image().id()))
                .isPresent();
    }

    private void stageFile(String version, Path file, String sha256) {
        List<String> names = namesIn(file);
        Optional<String> pinned =
                names.stream().filter(name -> name.contains("@")).findFirst();
        // A rollback returns to the repository that the service had then, whatever the catalogue has under that version
        // now.
        Optional<String> earlier = store.find(version)
                .filter(any -> service.settings().returns())
                .map(release -> release.image().reference());
        if (earlier.isPresent() && permitted(service, names, earlier.get()).isEmpty()) {
            return;
        }
        if (names.isEmpty()) {
            throw refused(
                    "the release is not an archive of a tagged image; add it with --image, or make it with 'docker save NAME:TAG'");
        }
        List<String> tagged =
                names.stream().map(name -> name.replaceFirst("@.*", "")).toList();
        List<String> references = requirePermitted(
                service, tagged, earlier.orElseGet(() -> service.config().image(service.name())));
        PinnedImage image = pinned.isPresent() ? pull(pinned.get()) : load(file, tagged, references);
        store.record(new ReleaseStore.Release(version, image, sha256));
    }

    /** tar also reads a compressed archive. */
    private List<String> namesIn(Path file) {
        Programs.Answer pinned = isReference(file) ? entry(file, Compose.IMAGE_ENTRY) : new Programs.Answer(false, "");
        if (pinned.succeeded()) {
            return List.of(pinned.text().strip());
        }
        Programs.Answer manifest = entry(file, "manifest.json");
        return !manifest.succeeded()
                ? List.of()
                : JsonFields.parse(manifest.text()).items().stream()
                        .flatMap(image -> image.at("RepoTags").texts().stream())
                        .toList();
    }

    private static boolean isReference(Path file) {
        return unchecked(() -> {
            try (InputStream tar = Files.newInputStream(file)) {
                return new String(tar.readNBytes(Compose.IMAGE_ENTRY.length()), StandardCharsets.ISO_8859_1)
                        .equals(Compose.IMAGE_ENTRY);
            }
        });
    }

    private Programs.Answer entry(Path file, String name) {
        return service.programs().run(List.of("tar", "-xOf", file.toString(), name));
    }

    private PinnedImage pull(String pinned) {
        String digest = ImageNames.untagged(pinned) + pinned.replaceFirst("[^@]*", "");
        docker.provide(digest);
        return new PinnedImage(
                service.name(),
                docker.imageId(digest).orElseThrow(() -> failed("Docker has not kept the image " + digest)),
                pinned.replaceFirst("@.*", ""),
                digest);
    }

    /** Loading moves tags, which must not upgrade this service before its turn, nor another. */
    private PinnedImage load(Path file, List<String> names, List<String> references) {
        ComposeFailure ambiguous = refused(
                "the archive must hold exactly one tagged image of the service; make it with 'docker save NAME:TAG'");
        if (references.size() != 1) {
            throw ambiguous;
        }
        Map<String, String> before = new TreeMap<>();
        names.forEach(name -> docker.imageId(name).ifPresent(id -> before.put(name, id)));
        Programs.Answer loaded = docker.attempt("load", "--quiet", "--input", file.toString());
        Optional<String> id = docker.imageId(references.get(0));
        before.forEach((name, earlier) -> docker.tag(earlier, name));
        if (!loaded.succeeded()) {
            throw refused("cannot load the image archive: " + loaded.lastLine());
        }
        return new PinnedImage(service.name(), id.orElseThrow(() -> ambiguous), references.get(0), PinnedImage.UNKNOWN);
    }

    /** Those of the references that may replace an image. All clusters of a recipe share one catalogue. */
    static List<String> requirePermitted(ManagedService service, List<String> references, String current) {
        List<String> permitted = permitted(service, references, current);
        if (permitted.isEmpty()) {
            throw refused(
                    "the release is the image " + String.join(" ", references) + ", but the service " + service.name()
                            + " runs " + current
                            + "; check the cluster and the version. If the service has moved to another repository, plan again and name it with --image");
        }
        return permitted;
    }

    private static List<String> permitted(ManagedService service, List<String> references, String current) {
        return Stream.of(service.settings().namedRepository(), current)
                .map(repository -> references.stream()
                        .filter(reference -> ImageGroups.sameRepository(reference, repository))
                        .toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }
}
