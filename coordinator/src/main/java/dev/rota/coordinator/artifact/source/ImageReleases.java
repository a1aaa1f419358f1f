package dev.rota.coordinator.artifact.source;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.port.release.ReleaseSettings;
import dev.rota.coordinator.port.release.ReleaseSources.Artifact;
import dev.rota.coordinator.port.release.ReleaseSources.Installation;
import dev.rota.coordinator.port.release.ReleaseSources.Listing;
import dev.rota.coordinator.port.release.ReleaseSources.Offer;
import dev.rota.coordinator.port.release.ReleaseSources.Stored;
import dev.rota.internal.release.ImageFacts;
import dev.rota.internal.release.ImageNames;
import dev.rota.internal.release.ImageRegistry;
import dev.rota.internal.release.ImageTag;
import dev.rota.internal.release.ReleaseBundle;
import dev.rota.wire.agent.v1.ReleaseOrigin;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.function.IOSupplier;

/** Decides what a registry offers to a running image: what its channel has now, or else the exact tags of its variant. Thread-safe. */
final class ImageReleases {
    /** Exceeds the size of an artifact that names an image. */
    private static final int IMAGE_BYTES = 4096;

    private static final Pattern PINNED = Pattern.compile("\0([!-~]+@sha256:\\p{XDigit}{64})");

    /** The most images whose dates one check reads. A registry may count each as a pull. */
    private static final int MAX_DATED = 12;

    /** The numbers of a version that come before the date of a rebuild. */
    private static final int RELEASE_PARTS = 4;

    private static final Version UNKNOWN = Version.parse("0");

    private final Cache<String, ImageFacts> inspected =
            CacheBuilder.newBuilder().maximumSize(1000).build();
    private final ArtifactStore store;
    private final Downloads downloads;
    private final GitHubReleases github;
    private final ImageRegistry registry;

    ImageReleases(ArtifactStore store, Downloads downloads, GitHubReleases github, ImageRegistry registry) {
        this.github = github;
        this.store = store;
        this.downloads = downloads;
        this.registry = registry;
    }

    Listing list(ReleaseSettings settings, Recipe recipe, Installation installation) throws IOException {
        return new Repository(settings, recipe, installation).list();
    }

    /** The image that an artifact names, as {@code NAME:TAG@DIGEST}; empty for any other file. */
    private String named(Release.ArtifactRef artifact) throws IOException {
        if (!artifact.fileName().endsWith(Compose.IMAGE_SUFFIX)) {
            return "";
        }
        ByteBuffer head = ByteBuffer.allocate(IMAGE_BYTES);
        try (ArtifactStore.Content content = store.open(artifact.sha256())) {
            content.read(head, 0);
        }
        Matcher found = PINNED.matcher(new String(head.array(), StandardCharsets.ISO_8859_1));
        return found.find() ? found.group(1) : "";
    }

    /** One check of one repository. */
    private final class Repository {
        private final ReleaseSettings settings;
        private final Recipe recipe;
        private final Installation installation;
        private final ReleaseOrigin origin;
        private final ImageFacts running;
        private final ImageTag tag;
        private final String name;
        private final String address;
        private final List<String> tags;
        private final NavigableMap<Version, String> exact;
        private final NavigableMap<Version, Offer> offers = new TreeMap<>();

        Repository(ReleaseSettings settings, Recipe recipe, Installation installation) throws IOException {
            this.settings = settings;
            this.recipe = recipe;
            this.installation = installation;
            origin = installation.origin();
            running = ImageFacts.of(Set.copyOf(origin.getImageDigestsList()), origin.getImageCreated(), Map.of());
            tag = ImageTag.in(origin.getImage());
            String repository = ImageNames.untagged(origin.getImage());
            name = repository;
            address = settings.plainRegistries().stream().anyMatch(host -> repository.startsWith(host + "/"))
                    ? "http://" + name
                    : name;
            tags = registry.tags(address + ":" + tag.text());
            exact = tag.releases(tags);
        }

        Listing list() {
            exact.forEach((version, text) -> offer(
                    version, text, () -> registry.pin(address + ":" + text).replaceFirst(".*@", ""), true));
            boolean channel = tag.isChannel(tags);
            String source = channel ? "the channel " + name + ":" + tag.text() : "the tags of " + name;
            try {
                String remark = channel ? follow() : rank();
                return new Listing(
                        remark.isEmpty() ? source : source + " (" + remark + ")", List.copyOf(offers.values()));
            } catch (IOException e) {
                // An exact tag can still be fetched by its version.
                return new Listing(source, List.copyOf(offers.values()), Optional.ofNullable(e.getMessage()));
            }
        }

        /** Offers the exact tags, except newer ones with a far older image. The newest tag of a series speaks for the others. */
        private String rank() throws IOException {
            Optional<Version> from = installation.version().or(tag::numbers);
            Set<Version> current = new HashSet<>();
            from.ifPresent(v -> current.add(v.series(2)));
            String remark = "";
            int dated = 0;
            for (Version version : exact.descendingKeySet()) {
                if (running.built().isPresent()
                        && from.filter(v -> version.compareTo(v) > 0).isPresent()
                        && !current.contains(version.series(2))) {
                    if (dated++ >= MAX_DATED) {
                        if (current.size() == 1) {
                            throw new IOException("the " + MAX_DATED + " highest tags of " + name
                                    + " are older images than the running one");
                        }
                        continue;
                    }
                    if (isOutdated(version)) {
                        remark = remark.isEmpty() ? version + " is an old image" : remark;
                        continue;
                    }
                    current.add(version.series(2));
                }
                offers.computeIfPresent(version, (v, o) -> new Offer(v, false, Optional.empty(), o.artifact()));
            }
            if (tags.contains(tag.text()) && from.filter(tag::covers).isPresent()) {
                offerRunning(from.orElseThrow());
            }
            return remark;
        }

        private boolean isOutdated(Version version) throws IOException {
            try {
                String tagged = address + ":" + exact.get(version);
                return inspect(tagged + "@" + registry.digest(tagged)).builtLongBefore(running);
            } catch (IOException e) {
                if (ImageRegistry.isAbsent(e)) {
                    return true;
                }
                throw e;
            }
        }

        /** Offers the channel's image if it is a step forward, and returns a remark about it. */
        private String follow() throws IOException {
            boolean generic = ComposeProducts.isGeneric(recipe.name());
            String channel = address + ":" + tag.text();
            String digest = registry.digest(channel);
            Version from = installation
                    .version()
                    .orElseThrow(() -> new IOException("the version of the running image is not known yet"));
            offerRunning(from);
            if (running.digests().contains(digest)) {
                return outside(from);
            }
            ImageFacts head = inspect(channel + "@" + digest);
            if (!Collections.disjoint(head.digests(), running.digests())) {
                return outside(from);
            }
            // Any other product reports its own version, which a tag states more reliably than a label.
            Optional<Version> release = head.labelled(tag).filter(v -> generic);
            if (release.isEmpty()) {
                release = registry.release(channel, tags, head.digests()).or(() -> head.labelled(tag));
            }
            if (release.isEmpty() && (!generic || running.digests().isEmpty())) {
                throw new IOException(
                        "neither a label nor an exact tag gives the version of " + name + ":" + tag.text());
            }
            Version version = release.orElse(from);
            boolean higher = version.compareTo(from) > 0;
            if (head.builtLongBefore(running)
                    || (!higher && (!from.beginsWith(version) || (generic && head.builtBefore(running))))) {
                return "it has moved back to " + release.map(Version::text).orElse("an older image");
            }
            if (!higher && (!generic || running.digests().isEmpty())) {
                return outside(from);
            }
            offer(
                    generic ? number(higher ? version : from, head, digest, from) : version,
                    tag.text(),
                    () -> digest,
                    false);
            return outside(higher ? version : from);
        }

        /** A version of its own for each image: the one that it was fetched as, else its release, else that with the day of the build. */
        private Version number(Version release, ImageFacts head, String digest, Version from) throws IOException {
            Set<Version> taken = new HashSet<>();
            for (Release known : installation.catalogue()) {
                if (known.version().compareTo(from) > 0
                        && named(known.artifact()).equals(name + ":" + tag.text() + "@" + digest)) {
                    return known.version();
                }
                // A rebuild does not lift a withdrawal.
                if (known.version().equals(release)
                        && release.compareTo(from) > 0
                        && known.withdrawn().isPresent()) {
                    return release;
                }
                taken.add(known.version());
            }
            int day = Math.max(
                    head.day(),
                    release.parts().size() > RELEASE_PARTS ? release.parts().get(RELEASE_PARTS) : 1);
            Version version = release;
            for (int build = 0; version.compareTo(from) <= 0 || taken.contains(version); build++) {
                version = Version.parse(release.series(RELEASE_PARTS) + "." + day + (build == 0 ? "" : "." + build));
            }
            return version;
        }

        /** Names the highest release beyond the channel, if that is a current image. */
        private String outside(Version newest) {
            Map.Entry<Version, String> highest = exact.lastEntry();
            try {
                return highest != null
                                && highest.getKey().compareTo(newest) > 0
                                && (tag.numbers().isEmpty() || !tag.covers(highest.getKey()))
                                && running.built().isPresent()
                                && !isOutdated(highest.getKey())
                        ? highest.getKey() + " is outside it"
                        : "";
            } catch (IOException onlyARemark) {
                return "";
            }
        }

        /** The running release is the running image, whatever its tags lead to now. A rollback must not install another. */
        private void offerRunning(Version version) {
            offer(
                    version,
                    tag.text(),
                    () -> {
                        if (!origin.getImagePulled().isEmpty()) {
                            return origin.getImagePulled();
                        }
                        if (tag.isChannel(tags)) {
                            throw new IOException("the digest of the running image in its registry is unknown");
                        }
                        return registry.digest(address + ":" + tag.text());
                    },
                    false);
        }

        private ImageFacts inspect(String pinned) throws IOException {
            String key = pinned.replaceFirst(".*@", "") + " " + origin.getArchitecture();
            ImageFacts facts = inspected.getIfPresent(key);
            if (facts == null) {
                facts = registry.inspect(pinned, origin.getArchitecture());
                inspected.put(key, facts);
            }
            return facts;
        }

        private void offer(Version version, String text, IOSupplier<String> digest, boolean onRequest) {
            offers.put(
                    version, new Offer(version, false, Optional.empty(), new Image(version, text, digest), onRequest));
        }

        private final class Image implements Artifact {
            private final Version version;
            private final String text;
            private final IOSupplier<String> digest;

            Image(Version version, String text, IOSupplier<String> digest) {
                this.version = version;
                this.text = text;
                this.digest = digest;
            }

            @Override
            public Stored store() throws IOException {
                String pinned = name + ":" + text + "@" + digest.get();
                return new Stored(
                        downloads.packed(
                                recipe,
                                ReleaseBundle.plain(recipe.name() + "-" + version) + Compose.IMAGE_SUFFIX,
                                to -> ReleaseBundle.writeImage(pinned, to)),
                        "image " + pinned + "; no signature was verified");
            }

            /** Other recipes name their own notes, and with a mirror no vendor is contacted. */
            @Override
            public List<NoteRef> notes(Version from, Consumer<String> missing) {
                Version since = from.parts().size() > RELEASE_PARTS ? from.series(RELEASE_PARTS) : from;
                if (!ComposeProducts.isApplication(recipe.name())
                        || settings.mirror().isPresent()
                        || version.series(RELEASE_PARTS).compareTo(since) <= 0) {
                    return List.of();
                }
                try {
                    String repository = inspect(address + ":" + text + "@" + digest.get())
                            .github()
                            .orElseThrow(() -> new IOException("the image names no source on GitHub"));
                    // A running image that only its date names may be of any release, so only the target's notes are
                    // kept.
                    Map<Version, String> texts = github.texts(settings, repository, since, version);
                    List<NoteRef> notes = new ArrayList<>();
                    for (Map.Entry<Version, String> release : texts.entrySet()) {
                        if (!since.equals(UNKNOWN) || version.beginsWith(release.getKey())) {
                            notes.add(downloads.note(
                                    NoteRef.GITHUB + release.getKey() + ".md",
                                    release.getValue().getBytes(StandardCharsets.UTF_8)));
                        }
                    }
                    if (notes.isEmpty()) {
                        missing.accept("the GitHub repository " + repository + " has no notes for this upgrade");
                    }
                    return notes;
                } catch (IOException e) {
                    missing.accept("no notes were fetched: " + e.getMessage());
                    return List.of();
                }
            }

            /** The variants of an image share one catalogue, and so do the clusters of the recipe {@code compose}. */
            @Override
            public boolean isMetBy(Release.ArtifactRef existing) throws IOException {
                String image = named(existing);
                ImageTag other = ImageTag.in(image);
                return ImageNames.untagged(image).equals(name)
                        && (other.equals(tag)
                                || (tag.sameVariant(other) && other.numbers().equals(Optional.of(version))));
            }

            @Override
            public boolean matches(Release.ArtifactRef existing) throws IOException {
                return named(existing).endsWith("@" + digest.get());
            }
        }
    }
}
