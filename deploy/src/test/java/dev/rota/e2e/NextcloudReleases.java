package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.rota.contract.version.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The two real releases in {@code ROTA_NEXTCLOUD_ARCHIVES}. */
record NextcloudReleases(Path directory, String installed, String target) {
    private static final Pattern ARCHIVE = Pattern.compile("nextcloud-([\\d.]+)\\.tar\\.bz2");

    /** Skips the test if the variable is not set. */
    static NextcloudReleases find() throws IOException {
        String variable = System.getenv().getOrDefault("ROTA_NEXTCLOUD_ARCHIVES", "");
        assumeFalse(variable.isEmpty(), "ROTA_NEXTCLOUD_ARCHIVES does not name a directory of real releases");
        Path directory = InstalledHost.REPOSITORY.resolve(variable);
        try (Stream<Path> files = Files.list(directory)) {
            List<String> versions = files.map(file -> ARCHIVE.matcher(String.valueOf(file.getFileName())))
                    .filter(Matcher::matches)
                    .map(name -> name.group(1))
                    .sorted(Comparator.comparing(Version::parse))
                    .toList();
            assertThat(versions).as("%s in %s", ARCHIVE, directory).hasSize(2);
            return new NextcloudReleases(directory, versions.get(0), versions.get(1));
        }
    }

    Path archive(String version) {
        return directory.resolve("nextcloud-" + version + ".tar.bz2");
    }
}
