package dev.rota.coordinator.app.recovery;

import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.config.MemberDirectory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The layout of a backup: a tar archive, followed by one block with the SHA-256 of everything before it. Files are named
 * relative to the data directory or the configuration, so that both can move.
 */
final class BackupLayout {
    static final String MANIFEST = "rota-backup.json";
    static final String STATE = "state";
    static final String CONFIG = "coordinator.yaml";
    static final String AUTHORITY = "data/ca/ca-key.pem";
    static final String MEMBERS = "data/" + MemberDirectory.FILE;
    static final int TRAILER_BYTES = 512;
    static final String TRAILER_PREFIX = "rota-backup sha256 ";

    private static final String DATA = "data/";
    private static final String BESIDE_CONFIG = "config/";
    private static final String ABSOLUTE = "root/";
    private static final Pattern FILE = Pattern.compile("(?s)(data|config|root)/.*");

    private BackupLayout() {}

    static byte[] trailer(byte[] sha256) {
        String line = TRAILER_PREFIX + HexFormat.of().formatHex(sha256) + "\n";
        return Arrays.copyOf(line.getBytes(StandardCharsets.US_ASCII), TRAILER_BYTES);
    }

    /** The entry name of an artifact. */
    static String artifact(String sha256) {
        return DATA + artifact(Path.of(""), sha256);
    }

    static Path artifact(Path data, String sha256) {
        return DataLayout.artifacts(data)
                .resolve("sha256")
                .resolve(sha256.substring(0, 2))
                .resolve(sha256);
    }

    /** The entry name of a file. */
    static String name(ConfigOutline config, Path file, boolean relative) {
        if (file.startsWith(config.data())) {
            return DATA + config.data().relativize(file);
        }
        return relative
                ? BESIDE_CONFIG + config.directory().relativize(file)
                : ABSOLUTE + Path.of("/").relativize(file);
    }

    /** Whether an entry is a file to restore, with a name that stays below its directory. */
    static boolean isFile(String name) {
        return name.equals(CONFIG)
                || (FILE.matcher(name).matches()
                        && !name.contains("//")
                        && !Arrays.asList(name.split("/", -1)).contains(".."));
    }

    /** Where an entry is restored. */
    static Path target(ConfigOutline config, String name) {
        if (name.equals(CONFIG)) {
            return config.file();
        }
        Path base = name.startsWith(DATA)
                ? config.data()
                : name.startsWith(BESIDE_CONFIG) ? config.directory() : Path.of("/");
        return base.resolve(name.substring(name.indexOf('/') + 1));
    }
}
