package dev.rota.internal.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ImageFactsTest {
    @Test
    void theSameLayersOfTheSameBuildAreOneImageInAnyIndex() {
        Optional<String> inRegistry =
                ImageFacts.contentDigest("2026-03-01T13:00:00.500+01:00", List.of("sha256:a", "sha256:b"));
        assertThat(inRegistry)
                .isPresent()
                .isEqualTo(ImageFacts.contentDigest("2026-03-01T12:00:00.5Z", List.of("sha256:a", "sha256:b")))
                .isNotEqualTo(ImageFacts.contentDigest("2026-03-01T12:00:01Z", List.of("sha256:a", "sha256:b")))
                .isNotEqualTo(ImageFacts.contentDigest("2026-03-01T12:00:00.5Z", List.of("sha256:a")));
        assertThat(ImageFacts.contentDigest("1970-01-01T00:00:00Z", List.of("sha256:a")))
                .isEmpty();
    }
}
