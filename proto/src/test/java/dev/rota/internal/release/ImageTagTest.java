package dev.rota.internal.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The styles in which publishers tag their images. */
class ImageTagTest {
    private static final List<String> TAGS = List.of("30.0", "30.0.4", "10.5.1", "5.14", "4.0.15", "4.0.15.2941");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "latest",
                "release",
                "stable-apache",
                "apache",
                "1",
                "v2",
                "29-fpm",
                "12.0-latest",
                "30.0",
                "release-10.5",
                "postgresql-latest",
                "pg16",
                "2025"
            })
    void aChannel(String tag) {
        assertThat(ImageTag.of(tag).isChannel(TAGS)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "4.0.15",
                "5.14",
                "30.0-fpm",
                "v2.1.0",
                "version-4.0.1",
                "20260104",
                "2026-01-04",
                "stable-9823",
                "sha-4f2a9c1",
                "1.3-rc1"
            })
    void anExactTag(String tag) {
        assertThat(ImageTag.of(tag).isChannel(TAGS)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "32.0.8-ls420, 32.0.8-ls420 32.0.8-ls421 32.0.9-ls99 32.0.9-ls422 32.0.9 develop-33.0.0-ls5, 32.0.8-ls420 32.0.9-ls422",
        "1.2.0-alpine3.20, 1.2.1-alpine3.20 1.2.1-alpine3.21 1.3.0-alpine3.21 1.3.0-alpine, 1.2.1-alpine3.20 1.3.0-alpine3.21",
        "2.14.0-pg15, 2.15.0-pg15 2.15.0-pg16 2.20.0-pg16, 2.15.0-pg15",
        "1.0.0-arm64v8, 1.1.0-arm32v7 1.1.0-arm64v8 1.2.0-amd64, 1.1.0-arm64v8",
        "1.41.3.9314-a0bfb8370, 1.41.4.9463-630c9f557 1.41.5.1-armhf, 1.41.4.9463-630c9f557",
        "latest, version-6.1.0 version-6.2.0 6.2.0 develop-6.3.0, version-6.1.0 6.2.0",
        "version-4.0.1, version-4.0.2 4.0.3 amd64-version-4.0.3, version-4.0.2",
        "v2.1.0, 2.2.0 v2.2.0 2.3.0 v2.4.0-rc.1 v2.4.0b1 v2.2 v2 20260104, v2.2.0 2.3.0",
        "postgresql-latest, postgresql-v2.1.0 mysql-v2.2.0, postgresql-v2.1.0",
        "release, v1.2.0 v1.3.0-cuda, v1.2.0",
        "stable-11248-3, stable-11248 stable-11248-3 stable-11653 unstable-11700, stable-11248-3 stable-11653",
        "stable-10581, stable-10581 stable-10581-1 stable-11031 stable-11031-1, stable-10581 stable-10581-1 stable-11031-1",
        "20251201, 20260104 3.1.0 7, 20260104",
        "2025-12-01, 2026-01-04 latest, 2026-01-04",
        "RELEASE.2025-04-22T22-12-26Z, RELEASE.2025-09-07T16-13-09Z RELEASE.2025-09-07T16-13-09Z-cpuv1, RELEASE.2025-09-07T16-13-09Z"
    })
    void theReleasesOfAVariant(String running, String tags, String expected) {
        assertThat(ImageTag.of(running).releases(List.of(tags.split(" ", -1))).values())
                .containsExactly(expected.split(" ", -1));
    }
}
