package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How Nextcloud's recipe finds out about maintenance mode and pending upgrades, with a PHP that answers as old and new releases do. */
class NextcloudStateTest {
    private static final String OLD = "19.0.5";
    private static final String NEW = "25.0.2";

    @TempDir
    private Path top;

    private RecipeRun cloud;

    @BeforeEach
    void installation() throws IOException {
        cloud = new RecipeRun("nextcloud", top);
        cloud.program("php", """
                cd "$(dirname "$0")" || exit 1
                [ "$1" = -r ] || echo 'PHP Warning:  Module "apcu" is already loaded'
                case "$*" in
                  -r*) cat code ;;
                  *"config:system:get version"*) cat installed ;;
                  *"config:system:get maintenance"*) cat maintenance ;;
                  *"status --output=json"*) cat status ;;
                  *) exit 1 ;;
                esac
                """);
    }

    /** The state of an app server; {@code status} has the fields that a release of that age gives. */
    private void state(String release, String installed, boolean maintenance) throws IOException {
        cloud.text("programs/code", release + ".1");
        cloud.text("programs/installed", installed + ".1\n");
        cloud.text("programs/maintenance", maintenance + "\n");
        String more = release.equals(NEW)
                ? ",\"maintenance\":%s,\"needsDbUpgrade\":%s".formatted(maintenance, !installed.equals(release))
                : "";
        cloud.text("programs/status", "{\"installed\":true,\"version\":\"" + release + ".1\"" + more + "}\n");
    }

    /** The command that switches it ends with 0 whatever it has done. */
    @ParameterizedTest
    @ValueSource(strings = {OLD, NEW})
    void maintenanceModeIsOnWhenTheServerSaysSo(String release) throws IOException, InterruptedException {
        state(release, release, false);
        assertThat(cloud.proven(Phase.DRAIN, "maintenance mode on")).isFalse();
        assertThat(cloud.proven(Phase.UNDRAIN, "end maintenance mode and check the login page"))
                .isTrue();
        state(release, release, true);
        assertThat(cloud.proven(Phase.DRAIN, "maintenance mode on")).isTrue();
        assertThat(cloud.proven(Phase.UNDRAIN, "end maintenance mode and check the login page"))
                .isFalse();
        cloud.text("programs/maintenance", "");
        assertThat(cloud.proven(Phase.UNDRAIN, "end maintenance mode and check the login page"))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {OLD, NEW})
    void maintenanceThatWasOnBeforeIsFoundOutSinceItWouldStayOn(String release)
            throws IOException, InterruptedException {
        String title = "maintenance mode is off, and no upgrade is pending";
        state(release, release, false);
        assertThat(cloud.run(Phase.CHECK, title).asWanted()).isTrue();
        state(release, release, true);
        assertThat(cloud.run(Phase.CHECK, title).asWanted()).isFalse();
        state(release, "18.0.11", false);
        assertThat(cloud.run(Phase.CHECK, title).asWanted()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {OLD, NEW})
    void anUpgradeHasEndedWhenNothingIsPendingWhateverItsExitCode(String release)
            throws IOException, InterruptedException {
        state(release, "18.0.11", true);
        assertThat(cloud.proven(Phase.MIGRATE, "upgrade the database")).isFalse();
        state(release, release, true);
        assertThat(cloud.proven(Phase.MIGRATE, "upgrade the database")).isTrue();
    }

    /** Its own configuration has the old version; it would start an upgrade of its own. */
    @ParameterizedTest
    @ValueSource(strings = {OLD, NEW})
    void anotherAppServerIsNotDoneBeforeItHasTheVersion(String release) throws IOException, InterruptedException {
        String title = "update this node to the version of the database";
        state(release, "18.0.11", true);
        assertThat(cloud.proven(Phase.RESTORE, title)).isFalse();
        state(release, release, true);
        assertThat(cloud.proven(Phase.RESTORE, title)).isTrue();
    }
}
