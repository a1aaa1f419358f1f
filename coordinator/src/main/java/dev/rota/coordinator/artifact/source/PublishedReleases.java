package dev.rota.coordinator.artifact.source;

import dev.rota.contract.recipe.Publication;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.release.ReleaseSettings;
import dev.rota.coordinator.port.release.ReleaseSources;
import dev.rota.coordinator.port.release.ReleaseSources.Artifact;
import dev.rota.coordinator.port.release.ReleaseSources.FormatCheck;
import dev.rota.coordinator.port.release.ReleaseSources.Installation;
import dev.rota.coordinator.port.release.ReleaseSources.Listing;
import dev.rota.coordinator.port.release.ReleaseSources.Offer;
import dev.rota.coordinator.port.release.ReleaseSources.Stored;
import dev.rota.internal.release.ImageRegistry;
import dev.rota.internal.release.ReleaseBundle;
import dev.rota.net.ProxySettings;
import dev.rota.notefile.NoteNames;
import dev.rota.wire.agent.v1.ReleaseOrigin;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.commons.io.function.IOSupplier;

/** The sources that a coordinator reaches over HTTP or in a directory. */
public final class PublishedReleases implements ReleaseSources {
    private final Downloads downloads;
    private final GitHubReleases github;
    private final ImageReleases images;

    /** The environment has the proxies, and names Docker's configuration. */
    public PublishedReleases(
            ArtifactStore store, Path scratch, FormatCheck formats, Map<String, String> environment, Clock clock)
            throws IOException {
        ProxySettings proxies = new ProxySettings(environment);
        this.downloads = new Downloads(store, scratch, formats, proxies);
        this.github = new GitHubReleases(proxies, clock);
        this.images = new ImageReleases(store, downloads, github, new ImageRegistry(environment));
    }

    @Override
    public Optional<Listing> mirrored(ReleaseSettings settings, Recipe recipe) throws IOException {
        if (settings.mirror().isEmpty()) {
            return Optional.empty();
        }
        MirrorIndex index = MirrorIndex.read(settings.mirror().get(), recipe.name(), downloads);
        return index.releases()
                .map(entries -> new Listing(
                        "the mirror " + Downloads.shown(index.directory()),
                        entries.stream()
                                .map(e -> new Offer(
                                        e.version(),
                                        !e.version().released(),
                                        e.published(),
                                        files(settings, recipe, e.version(), e::files)))
                                .toList()));
    }

    @Override
    public Listing list(ReleaseSettings settings, Recipe recipe, Installation installation) throws IOException {
        ReleaseOrigin origin = installation.origin();
        if (origin.hasPackageName()) {
            return packages(recipe, origin);
        }
        Listing listing = origin.hasImage()
                ? images.list(settings, recipe, installation)
                : assets(settings, recipe, installation);
        String current = recipe.installation().releases().current();
        return current.isEmpty() || settings.mirror().isPresent()
                ? listing
                : CurrentReleases.applied(listing, current, installation.version(), downloads);
    }

    private Listing assets(ReleaseSettings settings, Recipe recipe, Installation installation) throws IOException {
        ReleaseOrigin origin = installation.origin();
        if (settings.mirror().isPresent()) {
            throw new IOException("the mirror has no " + recipe.name() + "/index.yaml, or it lists no releases");
        }
        Publication.Source source = recipe.installation().releases().sources().stream()
                .skip(Integer.toUnsignedLong(origin.getSource()))
                .filter(s -> origin.hasSource())
                .findFirst()
                .orElseThrow(() -> new NoSourceException("recipe " + recipe.name()
                        + " names no source for this installation, and releases.mirror is not configured"));
        List<Offer> offers = new ArrayList<>();
        for (GitHubReleases.Entry e : github.list(settings, source.github())) {
            e.version()
                    .ifPresent(v -> offers.add(new Offer(
                            v,
                            e.prerelease() || !v.released(),
                            Optional.ofNullable(e.publishedAt()).map(Instant::parse),
                            files(settings, recipe, v, () -> e.files(source, installation.architectures())))));
        }
        return new Listing("the GitHub repository " + source.github(), offers);
    }

    private Artifact files(
            ReleaseSettings settings, Recipe recipe, Version version, IOSupplier<List<PublishedFile>> files) {
        return new Artifact() {
            @Override
            public Stored store() throws IOException {
                return downloads.files(settings, recipe, version, files.get());
            }

            @Override
            public boolean matches(Release.ArtifactRef existing) throws IOException {
                return downloads.contains(
                        existing,
                        files.get(),
                        Optional.ofNullable(settings.keys().get(recipe.name())));
            }
        };
    }

    private Listing packages(Recipe recipe, ReleaseOrigin origin) {
        List<Offer> offers = new ArrayList<>();
        origin.getPackageVersionsMap().forEach((release, version) -> {
            String spec = origin.getPackageName() + "=" + version;
            Artifact artifact = () -> new Stored(
                    downloads.packed(
                            recipe,
                            ReleaseBundle.fileName(recipe.name() + "-" + release),
                            to -> ReleaseBundle.ofPackages(List.of(spec)).write(to)),
                    "package " + spec + "; its verification is left to each node's package manager");
            Version.tryParse(release)
                    .ifPresent(v -> offers.add(new Offer(v, !v.released(), Optional.empty(), artifact)));
        });
        return new Listing("the nodes' package repositories", offers);
    }

    @Override
    public List<NoteRef> notes(
            ReleaseSettings settings, Recipe recipe, List<Version> releases, Consumer<String> missing)
            throws IOException {
        Map<String, URI> files = settings.mirror().isPresent()
                ? MirrorIndex.read(settings.mirror().get(), recipe.name(), downloads)
                        .noteFiles()
                : vendorNotes(recipe, releases);
        List<NoteRef> notes = new ArrayList<>();
        for (Map.Entry<String, URI> file : files.entrySet()) {
            String path = file.getKey();
            Optional<byte[]> content = downloads.read(file.getValue(), NoteRef.MAX_BYTES);
            if (content.isEmpty() && settings.mirror().isPresent()) {
                throw new IOException("the note " + Downloads.shown(file.getValue()) + " does not exist");
            }
            if (content.isEmpty()) {
                missing.accept("no note at " + file.getValue());
            } else if (!NoteNames.readable(path)) {
                notes.add(downloads.note(
                        path + NoteNames.SKIPPED, "Rota cannot read this format".getBytes(StandardCharsets.UTF_8)));
            } else if (content.get().length > 0) {
                notes.add(downloads.note(path, content.get()));
            }
            if (notes.size() > NoteRef.MAX_COUNT
                    || notes.stream().mapToLong(NoteRef::sizeBytes).sum() > NoteRef.MAX_TOTAL_BYTES) {
                throw new IOException("the source has more notes than the catalogue accepts for one product");
            }
        }
        return notes;
    }

    /** A note's path is the end of its URL, from the last name that has a placeholder. */
    private static Map<String, URI> vendorNotes(Recipe recipe, List<Version> releases) {
        Map<String, URI> files = new TreeMap<>();
        for (String url : recipe.installation().releases().notes()) {
            String path =
                    url.substring(url.lastIndexOf('/', url.contains("{") ? url.lastIndexOf('{') : url.length()) + 1);
            releases.forEach(v -> files.put(Publication.expand(path, v), URI.create(Publication.expand(url, v))));
        }
        return files;
    }
}
