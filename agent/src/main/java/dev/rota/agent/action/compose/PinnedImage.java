package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.refused;

import dev.rota.agent.action.compose.host.Docker;
import dev.rota.agent.action.compose.host.ServiceRecords;
import dev.rota.agent.action.compose.model.Image;
import java.util.List;
import java.util.Optional;

/**
 * The image of one service, as a line of a record.
 *
 * @param digest by which it can be pulled again, or {@link #UNKNOWN}
 */
record PinnedImage(String service, String id, String reference, String digest) {
    static final String UNKNOWN = "-";

    static PinnedImage of(String service, Image image, String reference) {
        return new PinnedImage(
                service, image.id(), reference, image.digestIn(reference).orElse(UNKNOWN));
    }

    static List<PinnedImage> read(ServiceRecords records, String name) {
        return records.rows(name, PinnedImage::parse).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Empty for a malformed line. */
    private static Optional<PinnedImage> parse(List<String> words) {
        return words.size() == 4
                ? Optional.of(new PinnedImage(words.get(0), words.get(1), words.get(2), words.get(3)))
                : Optional.empty();
    }

    static void store(ServiceRecords records, String name, List<PinnedImage> images) {
        records.store(name, images, PinnedImage::line);
    }

    /** Gives an image in a record another id. */
    static void replaceId(ServiceRecords records, String name, String id, String other) {
        store(
                records,
                name,
                read(records, name).stream()
                        .map(image -> image.id().equals(id) ? image.withId(other) : image)
                        .toList());
    }

    PinnedImage withId(String other) {
        return new PinnedImage(service, other, reference, digest);
    }

    String line() {
        return String.join(" ", service, id, reference, digest);
    }

    boolean canBePulled() {
        return !digest.equals(UNKNOWN);
    }

    /** Pulls it again if it was removed. */
    void provide(Docker docker, String release) {
        if (docker.image(id).isEmpty()) {
            if (!canBePulled()) {
                throw refused("the image " + reference + release
                        + " was removed from this node; load it again, or add the release with --image");
            }
            docker.provide(digest);
        }
    }
}
