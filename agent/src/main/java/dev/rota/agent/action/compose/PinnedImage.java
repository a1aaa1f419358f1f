package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.refused;

import dev.rota.agent.action.compose.host.Docker;
import dev.rota.agent.action.compose.host.ServiceRecords;
import dev.rota.agent.action.compose.model.Image;
import java.util.List;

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
        return records.rows(name).stream()
                .filter(row -> row.size() == 4)
                .map(row -> new PinnedImage(row.get(0), row.get(1), row.get(2), row.get(3)))
                .toList();
    }

    static void store(ServiceRecords records, String name, List<PinnedImage> images) {
        records.store(name, images.stream().map(PinnedImage::line).toList());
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
