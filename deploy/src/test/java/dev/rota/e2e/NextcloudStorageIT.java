package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.demo.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The inventory and the repair of the file cache, with real PHP and SQLite. {@link NextcloudRealIT} has real Nextcloud and S3. */
@Tag("soak")
class NextcloudStorageIT {
    private static final String RECONCILE = "reconcile the database with the files that are not restored";
    private static final String BUCKET =
            "'objectstore' => ['class' => 'OC\\Files\\ObjectStore\\S3', 'arguments' => ['bucket' => 'cloud']]";
    private static final String ENCRYPTION = "INSERT INTO oc_appconfig VALUES ('core', 'encryption_enabled', 'yes')";
    private static final String EXTERNAL = """
            INSERT INTO oc_appconfig VALUES ('files_external', 'enabled', 'yes');
            INSERT INTO oc_external_mounts VALUES (1, '/Projects', 'smb', 1)""";

    @TempDir
    private Path root;

    private RecipeCommands commands;
    private Map<String, String> values;

    @BeforeEach
    void installation() throws IOException, InterruptedException {
        root = root.toRealPath();
        commands = new RecipeCommands(root);
        commands.program("php", commands.tools().php());
        commands.program("sqlite3", commands.tools().command("sqlite3"));
        Path repository = commands.site().repository();
        for (String file : List.of(
                "standin/nextcloud/base.php",
                "standin/nextcloud/standin.php",
                "src/test/resources/nextcloud/directory-bucket.php")) {
            commands.write(
                    "lib/" + Path.of(file).getFileName(), Files.readString(repository.resolve("deploy/" + file)));
        }
        configure("");
        commands.write("data/.ncdata", "");
        commands.write("reloads/restored/rota-dump/database.sql", "");
        values = new TreeMap<>(Map.of(
                "root",
                root.toString(),
                "database",
                "sqlite",
                "database_name",
                root + "/data/owncloud.db",
                "reloads",
                root + "/reloads"));
        sql("""
                CREATE TABLE oc_appconfig (appid, configkey, configvalue);
                CREATE TABLE oc_preferences (userid, appid, configkey, configvalue);
                CREATE TABLE oc_mounts (user_id, storage_id, mount_id);
                CREATE TABLE oc_storages (numeric_id INTEGER, id);
                CREATE TABLE oc_share (file_source INTEGER);
                CREATE TABLE oc_jobs (class, last_run, last_checked);
                CREATE TABLE oc_external_mounts (mount_id, mount_point, storage_backend, type);
                CREATE TABLE oc_external_options (mount_id, key, value);
                CREATE TABLE oc_external_config (mount_id, key, value);
                CREATE TABLE oc_mimetypes AS SELECT 2 AS id, 'httpd/unix-directory' AS mimetype;
                CREATE TABLE oc_filecache (fileid INTEGER PRIMARY KEY AUTOINCREMENT, storage INTEGER, parent INTEGER, path, mimetype,
                  size INTEGER, etag DEFAULT 'old', encrypted DEFAULT 0, path_hash, mtime, storage_mtime, checksum, unencrypted_size);
                INSERT INTO oc_storages VALUES (1, 'home::ann'), (2, 'smb::ann@files');
                INSERT INTO oc_filecache (fileid, storage, parent, path, mimetype, size) VALUES (1, 1, -1, 'files', 2, 12),
                  (2, 1, 1, 'kept', 3, 3), (3, 1, 1, 'longer', 3, 3), (4, 1, 1, 'same-size', 3, 3), (5, 1, 1, 'deleted', 3, 3),
                  (6, 2, -1, 'external', 2, 6), (7, 2, 6, 'shared', 3, 3), (8, 2, 6, 'private', 3, 3);
                INSERT INTO oc_share VALUES (7)""");
    }

    @Test
    void anOrdinaryInstallationIsRestoredAndNeedsNoRepair() throws IOException, InterruptedException {
        sql(ENCRYPTION);
        assertThat(inventory())
                .contains("restored|data directory", "restored|configuration", "restored|encryption keys")
                .allMatch(line -> line.startsWith("restored|") || line.startsWith("foreign|"));
        List<String> before = sql("SELECT * FROM oc_filecache");
        reconcile().orThrow(RECONCILE);
        assertThat(sql("SELECT * FROM oc_filecache")).isEqualTo(before);
    }

    @Test
    void theFileCacheFollowsTheBucketAndNoIdOfAnObjectIsUsedAgain() throws IOException, InterruptedException {
        useBucket();
        Files.setLastModifiedTime(commands.write("cloud/urn:oid:2", "old"), FileTime.fromMillis(0));
        commands.write("cloud/urn:oid:3", "new and longer");
        commands.write("cloud/urn:oid:4", "new");
        commands.write("cloud/urn:oid:90", "added");
        assertThat(inventory()).contains("left|bucket cloud");

        for (int attempt = 0; attempt < 2; attempt++) {
            reconcile().orThrow(RECONCILE);
            assertThat(sql("SELECT path, size, etag = 'old' FROM oc_filecache WHERE storage = 1"))
                    .containsExactly("files|20|0", "kept|3|1", "longer|14|0", "same-size|3|0");
        }
        assertThat(nextFileId()).isEqualTo("91");
        assertThat(root.resolve("state/reconciled/r-1.1.back"))
                .content()
                .contains("deleted cloud object::user:ann deleted", "unlisted cloud urn:oid:90");
    }

    @Test
    void aFileThatWasEncryptedAfterTheBackupIsUnlisted() throws IOException, InterruptedException {
        useBucket();
        commands.write("cloud/urn:oid:2", "HBEGIN:oc_encryption_module:OC_DEFAULT_MODULE");
        commands.write("cloud/urn:oid:3", "a plain text that is longer than that header");
        reconcile().orThrow(RECONCILE);
        assertThat(sql("SELECT path FROM oc_filecache WHERE parent = 1")).containsExactly("longer");
    }

    @Test
    void aBucketThatDoesNotAnswerHoldsTheRollbackAndUnlistsNothing() throws IOException, InterruptedException {
        useBucket();
        Processes.Outcome outcome = reconcile();
        assertThat(outcome.exit()).isEqualTo(1);
        assertThat(outcome.output()).contains("error: no answer");
        assertThat(sql("SELECT count(*) FROM oc_filecache")).containsExactly("8");
    }

    @Test
    void whatIsNotRestoredIsScannedAgain() throws IOException, InterruptedException {
        String unscanned = "SELECT path FROM oc_filecache WHERE size = -1";
        sql(EXTERNAL);
        assertThat(inventory()).contains("left|external storage 1");
        reconcile().orThrow(RECONCILE);
        assertThat(sql(unscanned)).containsExactly("external", "shared");

        values.put("data", root + "/config");
        commands.write("data/appdata_x/preview/a/b/70/64-64.png", "");
        assertThat(inventory()).contains("left|data directory");
        reconcile().orThrow(RECONCILE);
        assertThat(sql(unscanned)).containsExactly("files", "external", "shared");
        assertThat(nextFileId()).isEqualTo("71");
        assertThat(root.resolve("data/.ocdata")).exists();
    }

    @Test
    void encryptedFilesAndKeysOutsideTheBackupAreUncovered() throws IOException, InterruptedException {
        sql(ENCRYPTION + "; " + EXTERNAL);
        sql("INSERT INTO oc_appconfig VALUES ('core', 'encryption_key_storage_root', 'keys')");
        Files.createSymbolicLink(root.resolve("data/keys"), Files.createDirectory(root.resolve("vault")));
        Files.createSymbolicLink(root.resolve("data/ann"), Files.createDirectory(root.resolve("disk")));
        assertThat(uncovered()).containsExactly("directory " + root + "/disk", "external storage 1");

        Files.delete(root.resolve("data/ann"));
        sql("INSERT INTO oc_external_options VALUES (1, 'encrypt', 'false')");
        assertThat(uncovered()).containsExactly("encryption keys");

        useBucket();
        assertThat(uncovered()).containsExactly("bucket cloud");
    }

    @Test
    void whatCannotBeAnsweredIsUncovered() throws IOException, InterruptedException {
        configure("'objectstore_multibucket' => ['class' => 'Swift', 'arguments' => ['bucket' => 'cloud']]");
        assertThat(uncovered()).containsExactly("buckets cloud*");

        commands.write("lib/base.php", "<?php exit(0);");
        assertThat(uncovered()).containsExactly("storage");
    }

    private void useBucket() throws IOException, InterruptedException {
        configure(BUCKET);
        sql("UPDATE oc_storages SET id = 'object::user:ann' WHERE numeric_id = 1");
    }

    private void configure(String settings) throws IOException {
        commands.write("config/config.php", """
                <?php
                require_once ROOT . '/lib/directory-bucket.php';
                $CONFIG = ['dbtype' => 'sqlite3', 'version' => '29.0.1.1', 'instanceid' => 'x', %s];
                """.formatted(settings));
    }

    private Processes.Outcome reconcile() throws IOException, InterruptedException {
        return commands.execute("nextcloud", Phase.RESTORE, true, RECONCILE, values);
    }

    /** STATE|NAME of each place. The survey calls the same script with the same arguments. */
    private List<String> inventory() throws IOException, InterruptedException {
        List<String> command = commands.command("nextcloud", Phase.RESTORE, true, RECONCILE, values).stream()
                .map(word -> word.replaceFirst("(^|/)reconcile$", "$1inventory"))
                .toList();
        return commands.run(command)
                .output()
                .lines()
                .map(line -> line.replaceFirst("^data=(.*)\\|.*", "$1"))
                .toList();
    }

    private List<String> uncovered() throws IOException, InterruptedException {
        return inventory().stream()
                .filter(line -> line.startsWith("uncovered|"))
                .map(line -> line.substring("uncovered|".length()))
                .toList();
    }

    private String nextFileId() throws IOException, InterruptedException {
        return sql("INSERT INTO oc_filecache (storage) VALUES (1) RETURNING fileid")
                .get(0);
    }

    private List<String> sql(String statements) throws IOException, InterruptedException {
        Processes.Outcome outcome = commands.run(List.of("env", "sqlite3", values.get("database_name"), statements));
        outcome.orThrow("sqlite3");
        return outcome.output().lines().toList();
    }
}
