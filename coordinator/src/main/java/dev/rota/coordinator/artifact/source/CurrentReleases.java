package dev.rota.coordinator.artifact.source;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.port.release.ReleaseSources.Listing;
import dev.rota.coordinator.port.release.ReleaseSources.Offer;
import dev.rota.input.EncodedText;
import java.io.IOException;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * A vendor's list of the releases that it offers now. It does not tell a withdrawn release from a superseded one, so only a listed one can be the
 * latest. One that is ahead of the list is withdrawn or not announced yet, and counts as a pre-release.
 */
final class CurrentReleases {
    private final NavigableSet<Version> listed = new TreeSet<>();
    private final Optional<Version> running;

    private CurrentReleases(Optional<Version> running) {
        this.running = running;
    }

    /** Narrows the offers that are newer than the running release. Without the list, they can only be fetched by their versions. */
    static Listing applied(Listing listing, String url, Optional<Version> running, Downloads downloads) {
        CurrentReleases current = new CurrentReleases(running);
        Optional<String> doubt = listing.doubt();
        try {
            current.read(url, downloads);
        } catch (IOException e) {
            doubt = doubt.or(() -> Optional.of("withdrawn releases are unknown: " + e.getMessage()));
        }
        List<String> ahead = listing.offers().stream()
                .filter(offer -> !offer.prerelease() && current.isAhead(offer.version()))
                .map(Offer::version)
                .sorted(Comparator.naturalOrder())
                .map(Version::text)
                .toList();
        return new Listing(
                listing.source()
                        + (ahead.isEmpty()
                                ? ""
                                : " (withdrawn or not announced yet: " + String.join(", ", ahead) + ")"),
                listing.offers().stream().map(current::narrowed).toList(),
                doubt);
    }

    private void read(String url, Downloads downloads) throws IOException {
        byte[] file = downloads
                .read(URI.create(url), Downloads.MAX_METADATA)
                .orElseThrow(() -> new IOException(url + " does not exist"));
        try {
            if (JsonParser.parseString(EncodedText.of(file).decodeLeniently()) instanceof JsonObject releases) {
                releases.keySet().stream()
                        .filter(name -> name.matches("[\\d.]+"))
                        .forEach(name -> Version.tryParse(name).ifPresent(listed::add));
            }
        } catch (JsonParseException e) {
            throw new IOException(url + " is not JSON", e);
        }
        if (listed.isEmpty()) {
            throw new IOException(url + " names no release");
        }
    }

    private Offer narrowed(Offer offer) {
        Version version = offer.version();
        return new Offer(
                version,
                offer.prerelease() || isAhead(version),
                offer.published(),
                offer.artifact(),
                offer.onRequest() || (isNewer(version) && !listed.contains(version)));
    }

    /** The list says nothing about major releases before its first. */
    private boolean isAhead(Version version) {
        Version next = listed.ceiling(version);
        return isNewer(version) && listed.lower(version) != null && (next == null || !next.sameSeries(version, 1));
    }

    private boolean isNewer(Version version) {
        return running.filter(v -> version.compareTo(v) <= 0).isEmpty();
    }
}
