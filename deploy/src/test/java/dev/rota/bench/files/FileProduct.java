package dev.rota.bench.files;

import com.google.common.hash.Hashing;
import dev.rota.demo.Product;
import dev.rota.demo.Site;
import dev.rota.demo.mattermost.MattermostProduct;
import dev.rota.demo.nextcloud.NextcloudProduct;
import dev.rota.demo.seafile.SeafileProduct;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;

/** A product's stand-in, the release that it reaches in one full stop, and how it names its users' files. */
enum FileProduct {
    NEXTCLOUD("26.0.13", "root", "data"),
    SEAFILE("11.0.13", "top", "seafile-data"),
    MATTERMOST("11.5.1", "root", "data");

    private final String target;
    private final String parameter;
    private final String directory;

    FileProduct(String target, String parameter, String directory) {
        this.target = target;
        this.parameter = parameter;
        this.directory = directory;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    String target() {
        return target;
    }

    Product standIn(Site site) {
        return switch (this) {
            case NEXTCLOUD -> new NextcloudProduct(site);
            case SEAFILE -> new SeafileProduct(site);
            case MATTERMOST -> new MattermostProduct(site);
        };
    }

    /** The directory of the users' files, on a node with these parameters. */
    Path data(Map<String, String> parameters) {
        return Path.of(parameters.getOrDefault(parameter, ""), directory);
    }

    /** Whether a rollback leaves the files that were added since the backup. */
    boolean keepsNewerFiles() {
        return this == MATTERMOST;
    }

    /** The path of the file with this number. Nextcloud has 25 files in a folder, Seafile 2,000 in a library, and Mattermost 200 a day. */
    String path(int file) {
        return switch (this) {
            case NEXTCLOUD -> "user%d/files/folder%d/document%d.pdf".formatted(file / 1000, file / 25, file);
            case SEAFILE -> "storage/blocks/%.36s/%.2s/%.38s".formatted(id(file / 2000), id(file), id(-1 - file));
            case MATTERMOST ->
                "%s/teams/noteam/channels/%.26s/users/%.26s/%.26s/image.png"
                        .formatted(day(file / 200), id(file / 20), id(file / 5), id(file));
        };
    }

    private static String id(int number) {
        return Hashing.sha256().hashInt(number).toString();
    }

    private static String day(int number) {
        return LocalDate.of(2020, 1, 1).plusDays(number).format(DateTimeFormatter.BASIC_ISO_DATE);
    }
}
