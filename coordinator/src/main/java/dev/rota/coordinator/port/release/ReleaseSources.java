package dev.rota.coordinator.port.release;

import dev.rota.contract.recipe.Compose;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.wire.agent.v1.ReleaseOrigin;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Lists and downloads releases and their notes. Every method blocks, and an exception's message is for operators. Thread-safe. */
public interface ReleaseSources {
    /** The product's releases on the mirror; empty without a mirror, or if it has only notes. */
    Optional<Listing> mirrored(ReleaseSettings settings, Recipe recipe) throws IOException;

    /** The releases for such nodes. */
    Listing list(ReleaseSettings settings, Recipe recipe, Installation installation) throws IOException;

    /** Stores the notes for these releases, and reports each one that the source lacks to {@code missing}. */
    List<NoteRef> notes(ReleaseSettings settings, Recipe recipe, List<Version> releases, Consumer<String> missing)
            throws IOException;

    /** What a cluster has. {@code version} is the oldest on its nodes, and {@code catalogue} has the releases of its product. */
    record Installation(
            ReleaseOrigin origin, Set<String> architectures, Optional<Version> version, List<Release> catalogue) {}

    /** What a source offers, in any order. {@code doubt} says why its latest release is unknown. */
    record Listing(String source, List<Offer> offers, Optional<String> doubt) {
        public Listing(String source, List<Offer> offers) {
            this(source, offers, Optional.empty());
        }
    }

    /** One that is {@code onRequest} can be named, or lie on a path, but is never the latest release or a policy's choice. */
    record Offer(
            Version version, boolean prerelease, Optional<Instant> published, Artifact artifact, boolean onRequest) {
        public Offer(Version version, boolean prerelease, Optional<Instant> published, Artifact artifact) {
            this(version, prerelease, published, artifact, false);
        }

        public boolean isCandidate() {
            return !prerelease && !onRequest;
        }
    }

    /** The artifact of an offer, which has not been downloaded yet. */
    interface Artifact {
        /** Downloads, verifies and stores it. */
        Stored store() throws IOException;

        /**
         * Whether a stored artifact has this content, without downloading it. True for a package, whose content only the nodes know.
         *
         * @throws IOException if that cannot be established
         */
        default boolean matches(Release.ArtifactRef existing) throws IOException {
            return true;
        }

        /** Stores the notes since {@code from} that the artifact itself points to. They are optional, so a failure goes to {@code missing}. */
        default List<NoteRef> notes(Version from, Consumer<String> missing) {
            return List.of();
        }

        /** Whether the catalogue's artifact of the same version can take its place. */
        default boolean isMetBy(Release.ArtifactRef existing) throws IOException {
            return !existing.fileName().endsWith(Compose.IMAGE_SUFFIX);
        }
    }

    /** Finds the problem for which a recipe could not stage a file. */
    interface FormatCheck {
        Optional<String> problem(Recipe recipe, String name, ArtifactStore.Content content) throws IOException;
    }

    /** {@code verification} says what was checked. */
    record Stored(Release.ArtifactRef artifact, String verification) {}

    /** A download that is damaged, forged or cannot be verified. */
    final class VerificationException extends IOException {
        public VerificationException(String message) {
            super(message);
        }

        public VerificationException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** The installation has no source at all, so its releases come only from operators. */
    final class NoSourceException extends IOException {
        public NoSourceException(String message) {
            super(message);
        }
    }
}
