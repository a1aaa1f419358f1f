package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.refused;

import dev.rota.agent.action.compose.host.Docker;
import dev.rota.agent.action.compose.host.ServiceRecords;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.rule.ImageGroups;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The releases of a service that this node has: their records, and the tags and containers that keep their images from being pruned. */
final class ReleaseStore {
    private static final String RELEASES = "releases";
    private static final String COMPANIONS = "companions/";
    private static final int NEWEST_KEPT = 3;

    private final ManagedService service;
    private final ServiceRecords records;
    private final Docker docker;

    /** {@code artifact} is the digest of the catalogue's file, or {@link PinnedImage#UNKNOWN} for an image that Rota has found running. */
    record Release(String version, PinnedImage image, String artifact) {
        /** The record names no service. */
        private static Optional<Release> read(ServiceRecords records, String key, String service) {
            return records.rows(RELEASES + "/" + key, words -> parse(words, service)).stream()
                    .flatMap(Optional::stream)
                    .findFirst();
        }

        private static Optional<Release> parse(List<String> words, String service) {
            if (words.size() != 5) {
                return Optional.empty();
            }
            PinnedImage image = new PinnedImage(service, words.get(1), words.get(2), words.get(3));
            return Optional.of(new Release(words.get(0), image, words.get(4)));
        }

        private void store(ServiceRecords records) {
            String line = String.join(" ", version, image.id(), image.reference(), image.digest(), artifact);
            records.store(RELEASES + "/" + key(version), List.of(line));
        }

        boolean isAdopted() {
            return artifact.equals(PinnedImage.UNKNOWN);
        }
    }

    ReleaseStore(ManagedService service) {
        this.service = service;
        this.records = service.records();
        this.docker = service.docker();
    }

    /** A name for files and tags, which is the same for 26.07 and 26.7.0. */
    static String key(String version) {
        return version.replaceAll("(^|\\.)0+(\\d)", "$1$2")
                .replaceFirst("(\\.0)+$", "")
                .replaceAll("[^A-Za-z0-9.-]", "_");
    }

    /** The version that a tag or a label begins with. */
    static Optional<String> versionIn(String text) {
        return Optional.of(Pattern.compile("v?(\\d+(?:\\.\\d+)*)([-+_].*)?").matcher(text))
                .filter(Matcher::matches)
                .map(found -> found.group(1));
    }

    Optional<Release> find(String version) {
        return version.isEmpty() ? Optional.empty() : Release.read(records, key(version), service.name());
    }

    /** Gives an image another id in the records of all releases. */
    static void replaceId(ServiceRecords records, String id, String other) {
        for (String key : records.list(RELEASES)) {
            Release.read(records, key, "")
                    .filter(release -> release.image().id().equals(id))
                    .map(release ->
                            new Release(release.version(), release.image().withId(other), release.artifact()))
                    .ifPresent(release -> release.store(records));
        }
        records.list(COMPANIONS).forEach(key -> PinnedImage.replaceId(records, COMPANIONS + key, id, other));
    }

    /** The latest recorded first. */
    List<Release> all() {
        return records.list(RELEASES).stream()
                .flatMap(key -> find(key).stream())
                .toList();
    }

    Optional<Release> ofImage(String id) {
        return all().stream()
                .filter(release -> release.image().id().equals(id))
                .min(Comparator.comparing(release -> key(release.version())));
    }

    /** The other images of a release, for the services that move with this one. */
    List<PinnedImage> companions(String version) {
        return PinnedImage.read(records, COMPANIONS + key(version));
    }

    boolean hasCompanionRecord(String version) {
        return records.has(COMPANIONS + key(version));
    }

    void recordCompanions(String version, List<PinnedImage> images) {
        images.forEach(image -> keep(companionKey(version, image), image.id()));
        PinnedImage.store(records, COMPANIONS + key(version), images);
    }

    void record(Release release) {
        PinnedImage image = release.image();
        if (!image.reference().matches("[A-Za-z0-9][A-Za-z0-9._:/@-]*")) {
            throw refused("'" + image.reference() + "' is not the name of an image");
        }
        keep(key(release.version()), image.id());
        if (find(release.version())
                .filter(earlier -> earlier.image().id().equals(image.id()))
                .isEmpty()) {
            records.remove(COMPANIONS + key(release.version()));
        }
        release.store(records);
    }

    /** Makes sure that the node has a release's own image. */
    Release obtain(String version) {
        Release release = find(version)
                .orElseThrow(() ->
                        refused("this node has no image of release " + version + "; add the release with --image"));
        release.image().provide(docker, " of release " + version);
        keep(key(version), release.image().id());
        return release;
    }

    void obtainCompanions(String version) {
        for (PinnedImage image : companions(version)) {
            image.provide(docker, " of release " + version);
            keep(companionKey(version, image), image.id());
        }
    }

    /** The name of the container that keeps a release's image, and never runs. */
    String keeper(String version) {
        return service.settings().prefix() + "-" + key(version);
    }

    String keptTag(String version) {
        return "localhost/" + service.settings().prefix() + ":" + key(version);
    }

    /** A tag protects an image from {@code docker image prune}, and a container from {@code prune --all}. */
    private void keep(String key, String id) {
        // Every image of a release comes through here before it gets a container.
        service.requireSafe(id);
        docker.tag(id, keptTag(key));
        Optional<Container> keeper = docker.container(keeper(key));
        if (keeper.filter(container -> container.imageId().equals(id)).isEmpty()) {
            keeper.ifPresent(outdated -> docker.runIfPossible("rm", "--volumes", outdated.id()));
            docker.run(
                    "create",
                    "--name",
                    keeper(key),
                    "--network",
                    "none",
                    "--no-healthcheck",
                    "--entrypoint",
                    "/kept-by-rota",
                    id);
        }
    }

    private static String companionKey(String version, PinnedImage image) {
        return key(key(version) + "_" + image.service());
    }

    private List<String> keys(String version) {
        return Stream.concat(
                        Stream.of(key(version)),
                        companions(version).stream().map(image -> companionKey(version, image)))
                .toList();
    }

    /** {@code prune --all} leaves an image that is in use only one of its tags, which must be the operator's. */
    void untagRunning() {
        ofImage(service.container(service.name()).imageId())
                .ifPresent(release -> keys(release.version()).stream()
                        .map(this::keptTag)
                        .filter(tag -> docker.image(tag).isPresent())
                        .forEach(tag -> docker.runIfPossible("image", "rm", tag)));
    }

    /** Keeps these two releases, the newest three, and the newest that has no artifact in the catalogue. */
    void clean(String version, String previous) {
        List<Release> all = all();
        Optional<Release> adopted = all.stream().filter(Release::isAdopted).findFirst();
        List<String> needed = List.of(key(version), key(previous));
        all.stream()
                .skip(NEWEST_KEPT)
                .filter(release -> !adopted.equals(Optional.of(release)) && !needed.contains(key(release.version())))
                .forEach(this::forget);
    }

    private void forget(Release release) {
        List<PinnedImage> images = images(release);
        records.remove(RELEASES + "/" + key(release.version()));
        for (String key : keys(release.version())) {
            docker.runIfPossible("rm", "--volumes", keeper(key));
            docker.runIfPossible("image", "rm", keptTag(key));
        }
        records.remove(COMPANIONS + key(release.version()));
        Set<String> inUse = Stream.concat(
                        all().stream().flatMap(kept -> images(kept).stream()).map(PinnedImage::id),
                        docker.containers().stream().map(Container::imageId))
                .collect(Collectors.toSet());
        images.stream()
                .filter(image -> image.canBePulled() && !inUse.contains(image.id()))
                .forEach(this::release);
    }

    private List<PinnedImage> images(Release release) {
        return Stream.concat(Stream.of(release.image()), companions(release.version()).stream())
                .toList();
    }

    /** Its exact tags and its digest would keep an image for ever. One that also has any other name is the operator's. */
    private void release(PinnedImage pinned) {
        Predicate<String> namesOneRelease = tag -> ImageGroups.sameRepository(tag, pinned.reference())
                && (tag.contains("@") || ImageGroups.tag(tag).matches(".*\\d\\.\\d.*"));
        docker.image(pinned.id())
                .filter(image -> image.tags().stream().allMatch(namesOneRelease))
                .ifPresent(image -> {
                    image.tags().forEach(tag -> docker.runIfPossible("image", "rm", tag));
                    docker.runIfPossible("image", "rm", pinned.digest());
                });
    }

    /** Prints the artifact from which the container's image came, if Rota has installed it. */
    void printArtifact() {
        if (!all().isEmpty()) {
            service.newest(service.name())
                    .flatMap(container -> ofImage(container.imageId()))
                    .filter(release -> !release.isAdopted())
                    .ifPresent(release -> service.printer().pair("artifact", release.artifact()));
        }
    }

    /** Prints the releases that can be installed, and the one that the files select. */
    void printAll() {
        List<Release> all = all();
        Optional<String> selected = all.isEmpty() ? Optional.empty() : selectedImage();
        for (Release release : all) {
            if (release.image().canBePulled()
                    || docker.image(release.image().id()).isPresent()) {
                service.printer().pair("available", release.version());
            }
            if (selected.equals(Optional.of(release.image().id()))) {
                service.printer().pair("installed", release.version());
            }
        }
    }

    private Optional<String> selectedImage() {
        String reference = service.config().image(service.name());
        return docker.imageId(reference)
                .or(() -> service.removed().stream()
                        .filter(last -> last.service().equals(service.name())
                                && ImageGroups.sameImage(last.reference(), reference))
                        .map(PinnedImage::id)
                        .findFirst());
    }
}
