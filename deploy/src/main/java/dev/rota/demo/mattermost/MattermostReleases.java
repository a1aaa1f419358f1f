package dev.rota.demo.mattermost;

import com.google.common.io.Resources;
import dev.rota.contract.version.Version;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Site;
import dev.rota.demo.standin.ReleasePackage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Small archives with the layout of Mattermost's, whose program is the stand-in. */
public final class MattermostReleases {
    /** The installed version comes first. */
    static final List<String> VERSIONS = List.of("11.3.2", "11.4.2", "11.5.1");

    private static final String NOTES = "important-upgrade-notes.rst";

    private static final Pattern MIGRATION = Pattern.compile("(?s)'\\S+\\.up\\.sql' => \\['([\\d.]+)',.*?],\n");

    private MattermostReleases() {}

    /** The Enterprise archives of all releases. */
    public static List<ReleaseFile> build(Site site) throws IOException {
        List<ReleaseFile> releases = new ArrayList<>();
        for (String version : VERSIONS) {
            String name = "mattermost-%s-linux-amd64.tar.gz".formatted(version);
            releases.add(ReleaseFile.of(version, build(site, name, version, true)));
        }
        return releases;
    }

    /** The archive of one release and edition, under that name. */
    static Path build(Site site, String name, String version, boolean enterprise) throws IOException {
        String server = MIGRATION
                .matcher(Files.readString(site.repository().resolve("deploy/standin/mattermost/mattermost")))
                .replaceAll(entry -> Version.parse(entry.group(1)).compareTo(Version.parse(version)) > 0 ? "" : "$0")
                .replace("@VERSION@", version)
                .replace("@ENTERPRISE@", String.valueOf(enterprise));
        Map<String, String> files = new TreeMap<>(Map.of(
                "mattermost/bin/mattermost",
                server,
                "mattermost/client/root.html",
                "<html>" + version + "</html>\n",
                "mattermost/config/config.json",
                "{}\n",
                "mattermost/data/",
                "",
                "mattermost/fonts/nunito.ttf",
                version + "\n",
                "mattermost/i18n/en.json",
                "{}\n",
                "mattermost/logs/",
                "",
                "mattermost/prepackaged_plugins/",
                "",
                "mattermost/templates/email.html",
                version + "\n",
                "mattermost/NOTICE.txt",
                "A stand-in for Mattermost " + version + ".\n"));
        return ReleasePackage.tarGz(site.directory().resolve("artifacts").resolve(name), files);
    }

    /** Writes the notes to that directory. */
    static Path notes(Path directory) throws IOException {
        Files.createDirectories(directory);
        Files.write(
                directory.resolve(NOTES),
                Resources.toByteArray(Resources.getResource(MattermostReleases.class, NOTES)));
        return directory;
    }
}
