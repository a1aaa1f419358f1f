package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.refused;
import static dev.rota.agent.action.compose.host.ServiceRecords.STOPPED;
import static dev.rota.agent.action.compose.rule.ServiceSets.except;
import static dev.rota.agent.action.compose.rule.ServiceSets.only;

import dev.rota.agent.action.compose.host.Docker;
import dev.rota.agent.action.compose.model.Image;
import dev.rota.agent.action.compose.rule.ImageGroups;
import dev.rota.contract.version.Version;
import dev.rota.internal.release.ImageFacts;
import dev.rota.internal.release.ImageNames;
import dev.rota.internal.release.ImageTag;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;

/** Finds the other images of a release, for the services that move with the main one, and proves that they belong to it. */
final class CompanionImages {
    /** The images of one release are built within this time of each other. */
    private static final Duration ONE_BUILD = Duration.ofHours(1);

    private final ManagedService service;
    private final ReleaseStore store;
    private final Docker docker;

    CompanionImages(ManagedService service) {
        this.service = service;
        this.store = new ReleaseStore(service);
        this.docker = service.docker();
    }

    private SortedSet<String> others() {
        return only(
                except(service.moving(), service.config().sharingImage(service.name())),
                service.servicesWithContainer());
    }

    /** Records what their containers run. In an unfinished rollout that may be another release. */
    void adopt(String version) {
        boolean unfinished = service.settings().returns() || service.records().has(STOPPED);
        if (!(unfinished && store.hasCompanionRecord(version))) {
            store.recordCompanions(
                    version,
                    others().stream()
                            .flatMap(other -> service
                                    .usedImage(other)
                                    .map(image -> PinnedImage.of(
                                            other,
                                            image,
                                            service.container(other).reference()))
                                    .stream())
                            .toList());
        }
    }

    /** Pulls what the files will name for them. */
    void stage(ReleaseStore.Release release, String running) {
        List<PinnedImage> images = new ArrayList<>(store.companions(release.version()));
        Set<String> missing =
                except(others(), images.stream().map(PinnedImage::service).toList());
        if (missing.isEmpty()) {
            return;
        }
        Map<String, String> planned =
                new FileDraft(service).of(release, List.of()).images();
        for (String other : missing) {
            String wanted = planned.getOrDefault(other, "");
            boolean keepsItsImage = service.settings().returns()
                    && wanted.equals(service.config().image(other));
            if (!keepsItsImage) {
                String tagged = wanted.replaceFirst("@.*", "");
                Image image = pullAside(tagged)
                        .or(() -> docker.image(tagged)
                                .filter(local -> !local.id()
                                        .equals(service.container(other).imageId())))
                        .orElseThrow(() -> refused("the service " + other + " moves with " + service.name()
                                + ", but its image " + tagged + " cannot be pulled: "
                                + docker.pull(tagged).lastLine()));
                images.add(PinnedImage.of(
                        other,
                        isFixed(tagged, release) ? image : ofRelease(other, tagged, image, release, running),
                        tagged));
            }
        }
        store.recordCompanions(release.version(), images);
    }

    /** Whether the tag itself names the release. */
    private static boolean isFixed(String reference, ReleaseStore.Release release) {
        return ImageGroups.isExact(reference)
                || ReleaseStore.versionIn(ImageGroups.tag(reference)).equals(Optional.of(release.version()));
    }

    /** A tag that the host has keeps its image, or the operator's {@code up} would upgrade that service alone. */
    private Optional<Image> pullAside(String reference) {
        Optional<String> before = docker.imageId(reference);
        Optional<Image> pulled = docker.pull(reference).succeeded() ? docker.image(reference) : Optional.empty();
        before.ifPresent(id -> docker.tag(id, reference));
        return pulled;
    }

    /** A floating tag may not have reached the release yet, or may have passed it. */
    private Image ofRelease(
            String other, String reference, Image floating, ReleaseStore.Release release, String running) {
        Optional<Image> main = docker.image(release.image().id());
        Optional<Version> own = main.flatMap(image -> labelled(image, reference));
        Optional<Version> its = labelled(floating, reference);
        if ((own.isPresent() && own.equals(its)) || isVersionedSeparately(other, reference)) {
            return floating;
        }
        Optional<Image> exact = exactTags(reference, release.version())
                .flatMap(tag -> pullAside(tag).stream())
                .findFirst();
        if (exact.filter(image -> image.id().equals(floating.id())).isPresent()) {
            return floating;
        }
        String advice = "; upgrade to latest once both are published";
        // Only the running release's tag shows that the publisher numbers this image like the main one.
        if (exactTags(reference, running).anyMatch(tag -> isPublished(tag, other))) {
            return exact.orElseThrow(() -> refused("the service " + other + " moves with " + service.name() + ", but "
                    + ImageNames.untagged(reference) + " has no release " + release.version() + " yet" + advice));
        }
        if (own.isPresent() || its.isPresent()) {
            throw refused(
                    reference + " is now version " + its.map(Version::text).orElse("unknown") + ", but the release of "
                            + service.name() + " is " + own.map(Version::text).orElse("unknown") + advice);
        }
        boolean leftBehind = floating.id().equals(service.container(other).imageId())
                && !release.image()
                        .id()
                        .equals(service.container(service.name()).imageId());
        if (leftBehind && wereBuiltTogether(service.usedImage(service.name()), Optional.of(floating))) {
            throw refused(reference + " was built together with the running image of " + service.name()
                    + ", and has not changed with it" + advice);
        }
        return floating;
    }

    private boolean isVersionedSeparately(String other, String reference) {
        return !service.usedImage(other)
                .flatMap(image -> labelled(image, reference))
                .equals(service.usedImage(service.name()).flatMap(image -> labelled(image, reference)));
    }

    private static Stream<String> exactTags(String reference, String version) {
        ImageTag floating = ImageTag.in(reference);
        // A tag such as "main" is no variant, although it is not a known channel either.
        String suffix = floating.suffix().equals("-" + floating.text()) ? "" : floating.suffix();
        return Stream.of("", "v")
                .map(letter -> ImageNames.untagged(reference) + ":" + floating.prefix() + letter + version + suffix);
    }

    /** Only a pull uses the engine's logins and mirrors. The layers are normally those of the running image. */
    private boolean isPublished(String reference, String other) {
        boolean known = docker.image(reference).isPresent();
        Optional<Image> pulled = pullAside(reference);
        if (!known
                && pulled.filter(image ->
                                !image.id().equals(service.container(other).imageId()))
                        .isPresent()) {
            docker.runIfPossible("image", "rm", reference);
        }
        return pulled.isPresent();
    }

    private static Optional<Version> labelled(Image image, String reference) {
        return facts(image).labelled(ImageTag.in(reference));
    }

    private static boolean wereBuiltTogether(Optional<Image> one, Optional<Image> other) {
        List<Instant> times = Stream.of(one, other)
                .flatMap(Optional::stream)
                .flatMap(image -> facts(image).built().stream())
                .toList();
        return times.size() == 2
                && Duration.between(times.get(0), times.get(1)).abs().compareTo(ONE_BUILD) < 0;
    }

    private static ImageFacts facts(Image image) {
        return ImageFacts.of(Set.of(), image.created(), image.labels());
    }
}
