package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the surveys of Mattermost, Seafile and Appcircle say about the places of their data. */
class ProductInventoriesTest {
    private final Path directory;

    ProductInventoriesTest(@TempDir Path directory) throws IOException {
        this.directory = directory.toRealPath();
    }

    private RecipeRun mattermost(String configuration) throws IOException {
        RecipeRun chat = new RecipeRun("mattermost", directory).with("root", directory + "/chat");
        chat.program("systemctl", "echo MainPID=0");
        chat.program("psql", "cat >/dev/null; printf 'TABLE\\tpublic\\tposts\\t1\\tposts\\t10\\t\\n'");
        chat.text("chat/config/config.json", configuration);
        return chat;
    }

    private RecipeRun seafile(String configuration) throws IOException {
        RecipeRun files = new RecipeRun("seafile", directory)
                .with("node.name", "n1")
                .with("top", directory + "/top")
                .with("databases", "one");
        files.program("mysql", "cat >/dev/null; printf 'TABLE\\t\\tRepo\\tRepo\\tRepo\\t\\t\\n'");
        files.text("top/conf/seafile.conf", configuration);
        Files.createDirectories(directory.resolve("top/seafile-data"));
        return files;
    }

    @Test
    void anOrdinaryMattermostIsRestored() throws IOException, InterruptedException {
        assertThat(mattermost("{\"FileSettings\": {\"DriverName\": \"local\", \"Directory\": \"./data/\"}}")
                        .inventory())
                .containsExactly(
                        "restored|database mattermost",
                        "restored|configuration",
                        "restored|chat/data",
                        "restored|chat/plugins");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            {"FileSettings": {"DriverName": "amazons3", "AmazonS3Bucket": "talk"}} ; uncovered|bucket talk
            {"FileSettings": {"DriverName": "azureblob"}}                          ; uncovered|file store azureblob
            {"FileSettings": {"Directory": "../uploads"}}                          ; uncovered|uploads
            {"PluginSettings": {"Directory": "../plugins"}}                        ; left|plugins
            {"ElasticsearchSettings": {"EnableIndexing": true}}                    ; uncovered|Elasticsearch index
            """)
    void mattermostsSettingsNameOtherPlaces(String configuration, String place)
            throws IOException, InterruptedException {
        assertThat(mattermost(configuration).inventory())
                .filteredOn(line -> !line.startsWith("restored|"))
                .containsExactly(place);
    }

    @Test
    void whatMattermostDoesNotAnswerIsUncovered() throws IOException, InterruptedException {
        RecipeRun chat = mattermost("{}");
        chat.program("psql", "exit 2");
        Files.delete(directory.resolve("chat/config/config.json"));

        assertThat(chat.inventory()).containsExactly("uncovered|database mattermost", "uncovered|configuration");
    }

    @Test
    void anOrdinarySeafileIsRestoredAlsoIfItsLibrariesAreALink() throws IOException, InterruptedException {
        RecipeRun files = seafile("[database]\nname = other\n");
        files.text("top/conf/seafevents.conf", "[DATABASE]\nname = one\n[INDEX FILES]\nenabled = true\n");
        Path libraries = directory.resolve("top/seafile-data");
        Files.createSymbolicLink(libraries, Files.move(libraries, directory.resolve("disk")));

        assertThat(files.inventory())
                .containsExactly(
                        "restored|database one",
                        "restored|top/conf",
                        "restored|top/seahub-data",
                        "restored|top/seafile-data");
    }

    @ParameterizedTest
    @CsvSource({
        "chat/data/export, restored|chat/data uncovered|chat/data/export",
        "chat/data/, uncovered|chat/data",
        "chat/database, restored|chat/data"
    })
    void whatMattermostSkipsIsUncovered(String skip, String places) throws IOException, InterruptedException {
        assertThat(mattermost("{}").with("skip", directory + "/" + skip).inventory())
                .filteredOn(line -> line.contains("|chat/data"))
                .containsExactly(places.split(" "));
    }

    @Test
    void whatSeafileSkipsIsUncovered() throws IOException, InterruptedException {
        String skip = directory + "/top/seafile-data/storage/blocks " + directory + "/top/seahub-data";
        assertThat(seafile("").with("skip", skip).inventory())
                .filteredOn(line -> !line.startsWith("restored|"))
                .containsExactly("uncovered|top/seahub-data", "uncovered|top/seafile-data/storage/blocks");
    }

    @Test
    void aLinkInSeafilesLibrariesLeadsOutOfTheBackup() throws IOException, InterruptedException {
        RecipeRun files = seafile("");
        Files.createSymbolicLink(directory.resolve("top/seafile-data/storage"), directory.resolve("disk"));

        assertThat(files.inventory()).contains("uncovered|disk").doesNotContain("restored|top/seafile-data");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            seafile.conf    ; [block_backend]~name = ceph                                     ; ceph storage
            seafile.conf    ; [block_backend]~name = fs~dir = cold                            ; cold/storage
            seafile.conf    ; [storage]~enable_storage_classes=true~storage_classes_file=list ; swift storage
            seafile.conf    ; [storage]~enable_storage_classes=true~storage_classes_file=none ; libraries
            .env            ; SEAF_SERVER_STORAGE_TYPE=s3 # or disk                           ; s3 storage
            seafevents.conf ; [DATABASE]~name = events                                        ; database events
            seafevents.conf ; [INDEX FILES]~enabled = true                                    ; search index
            """)
    void seafilesSettingsNameOtherPlaces(String file, String lines, String place)
            throws IOException, InterruptedException {
        RecipeRun files = seafile("");
        Files.createSymbolicLink(directory.resolve("top/seafile-server-latest"), Path.of("seafile-pro-server-12.0.1"));
        files.text("top/conf/" + file, lines.replace('~', '\n') + "\n");
        files.text("list", """
                [{"storage_id": "hot", "fs": {"dir": "top/seafile-data", "backend": "fs"},
                  "blocks": {
                    "backend": "swift", "password": "secret"}}]
                """);

        assertThat(files.inventory())
                .filteredOn(line -> !line.startsWith("restored|"))
                .containsExactly("uncovered|" + place);
    }

    @ParameterizedTest
    @CsvSource({"'', uncovered", "/usr/bin/save, restored"})
    void appcirclesVolumesNeedTheOperatorsProgram(String program, String state)
            throws IOException, InterruptedException {
        RecipeRun server = new RecipeRun("appcircle", directory)
                .with("root", directory.toString())
                .with("snapshot", program);

        assertThat(server.inventory()).containsExactly("restored|projects", state + "|volumes");
    }
}
