package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of Appcircle's recipe, with a script that answers as its own. */
class AppcircleScriptsTest {
    @TempDir
    private Path top;

    private RecipeRun server;

    @BeforeEach
    void installation() throws IOException {
        server = new RecipeRun("appcircle", top)
                .with("root", top.resolve("server").toString())
                .with("releases", top.resolve("releases").toString())
                .with("saved", top.resolve("saved").toString())
                .with("project", "spacetech")
                .with("hop.id", "r1.1")
                .with("hop.restore", "")
                .with("release.version", "3.29.4");
        server.text("server/projects/spacetech/global.yaml", "port: 1\n");
    }

    @ParameterizedTest
    @CsvSource({"3.29.4, true", "3.28.3, false", "3.29.41, false", "3.29.4.1, false"})
    void anArchiveThatHoldsAnotherVersionThanItsNameSaysIsRefused(String holds, boolean right)
            throws IOException, InterruptedException {
        server.executable(
                "releases/3.29.4/ac-self-hosted.sh",
                "[ -e projects/$2/global.yaml ] && echo 'Appcircle script version: " + holds + "'");
        assertThat(server.run(Phase.CHECK, "the archive has the expected version")
                        .asWanted())
                .isEqualTo(right);
        assertThat(top.resolve("releases/3.29.4/projects")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"0 3 * * 6 /opt/auto-update.sh, false", "#0 3 * * 6 /opt/auto-update.sh, true", "0 3 * * 6 date, true"})
    void anAutomaticUpdateMustNotComeInBetween(String line, boolean right) throws IOException, InterruptedException {
        server.program("crontab", "echo '" + line + "'");
        assertThat(server.run(Phase.CHECK, "no automatic update is scheduled").asWanted())
                .isEqualTo(right);
    }

    @ParameterizedTest
    @CsvSource({
        "manifest for X not found: manifest unknown, true",
        "denied: Unauthenticated request, true",
        "dial tcp: lookup registry.test: no such host, false",
        "dial tcp 10.0.0.1:443: connect: permission denied, false",
        "x509: certificate signed by unknown authority, false",
        "'', false"
    })
    void theRegistryMustAnswerBeforeTheServerStops(String error, boolean answers)
            throws IOException, InterruptedException {
        server.text("server/projects/spacetech/global.yaml", "image:\n  registry:\n    url: registry.test:8083/ac\n");
        server.program("docker", "case $2 in registry.test:8083/ac/*) echo '" + error + "' ;; esac; exit 1");
        assertThat(server.run(Phase.CHECK, "the registry answers").asWanted()).isEqualTo(answers);
    }

    @Test
    void theCensusHasOnlyTheProjectsServicesAndVolumes() throws IOException, InterruptedException {
        server.program("docker", """
                [ "$1" = ps ] || exec printf '%s\\n' spacetech_mongo_data spacetech_minio_data1 other_data
                printf '%s\\n' 'spacetech-build-api-1 Up 2 days' 'spacetech-build-api-2 Up 1 day' 'other-web-1 Up 2 days' \\
                  'spacetech_redis_1 Exited (137) 1 minute ago' 'spacetech-setup-1 Exited (0) 2 days ago'
                """);
        assertThat(server.script("census", "spacetech").output().lines())
                .containsExactlyInAnyOrder(
                        "versioned: service build-api=2",
                        "versioned: service redis=0",
                        "volatile, versioned: service setup=0",
                        "volume mongo_data",
                        "versioned: volume minio_data1");

        server.program("docker", "exit 125");
        assertThat(server.script("census", "spacetech").code()).isOne();
    }

    @Test
    void offlineImagesMustBeThoseOfTheRelease() throws IOException, InterruptedException {
        String title = "the offline images are present";
        server.with("images", top.resolve("images").toString()).text("images/3.29.3/all.zip", "x");
        assertThat(server.run(Phase.CHECK, title).output()).contains("no images in", "images/3.29.4");
        server.text("images/3.29.4/all.zip", "x");
        assertThat(server.run(Phase.CHECK, title).asWanted()).isTrue();
        server.text("server/container-images/old.zip", "x");
        assertThat(server.run(Phase.CHECK, title).output()).contains("container-images away");
    }

    /** Nobody has written down what its exit code means. */
    @ParameterizedTest
    @CsvSource({
        "' All services are running successfully. Project name is spacetech', 0, true",
        "' All services are running successfully. Project name is spacetech', 1, true",
        "'WARNING:Services are not started. Project name is spacetech', 0, false",
        "' All services are running successfully. Project name is other', 0, false"
    })
    void theTextOfCheckDecidesAndNotItsExitCode(String says, int code, boolean well)
            throws IOException, InterruptedException {
        server.executable("server/ac-self-hosted.sh", "echo '" + says + "'; exit " + code);
        assertThat(server.run(Phase.CHECK, "all services run").asWanted()).isEqualTo(well);
        server.program("docker", "echo 'spacetech-vault-1 Up 3 days (healthy)'");
        assertThat(server.proven(Phase.START, "start the services")).isEqualTo(well);
    }

    /** Its secrets cannot be read then, and the product's own check says nothing of it. */
    @ParameterizedTest
    @CsvSource({
        "spacetech-vault-1 Up 3 days (healthy), true",
        "spacetech_vault_1 Up 3 days (healthy), true",
        "spacetech-vault-1 Up 3 days (unhealthy), false",
        "other-vault-1 Up 3 days (healthy), false",
        "spacetech-web-1 Up 3 days (healthy), false"
    })
    void theVaultMustBeHealthy(String container, boolean well) throws IOException, InterruptedException {
        server.program("docker", "echo 'spacetech-mongo-1 Up 3 days'; echo '" + container + "'");
        assertThat(server.run(Phase.CHECK, "the vault is healthy").asWanted()).isEqualTo(well);
        Recipe recipe = Recipes.load(null).find("appcircle").orElseThrow();
        assertThat(recipe.phase(Phase.START, false)
                        .orElseThrow()
                        .actions()
                        .get(0)
                        .until())
                .containsAll(recipe.monitoring().health());
    }

    @Test
    void withoutAProgramForTheVolumesAnOperatorRestoresThem() throws IOException, InterruptedException {
        assertThat(server.run(Phase.BACKUP, "save the volumes of the containers")
                        .asWanted())
                .isTrue();
        assertThat(top.resolve("saved/volumes")).isEmptyDirectory();
        String title = "restore the volumes of the containers";
        assertThat(server.run(Phase.RESTORE, true, title).output())
                .isEqualTo("error: the volumes are not in this backup: restore your snapshot of them, run 'touch " + top
                        + "/saved/volumes-are-back.r1.1', and retry\n");
        server.text("saved/volumes-are-back.r1.1", "");
        assertThat(server.run(Phase.RESTORE, true, title).asWanted()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"no crontab for appcircle, true", "crontabs/appcircle: Input/output error, false"})
    void anUnreadableCrontabIsNotAnEmptyOne(String message, boolean passes) throws IOException, InterruptedException {
        server.program("crontab", "echo '" + message + "' >&2; exit 1");
        assertThat(server.run(Phase.CHECK, "no automatic update is scheduled").asWanted())
                .isEqualTo(passes);
    }

    @ParameterizedTest
    @CsvSource({"printf 200, true, true", "printf 500, true, false", "printf 404, true, false", "exit 7, false, false"})
    void theLoginPageMustBeReachableBeforeAndWorkAfterwards(String curl, boolean reachable, boolean works)
            throws IOException, InterruptedException {
        server.text("server/projects/spacetech/global.yaml", """
                other:
                  scheme: ftp
                external:
                # public
                  scheme: https # since May
                  mainDomain: ".ci.localhost"
                """);
        server.program("curl", "case $* in *' https://my.ci.localhost/') " + curl + " ;; *) exit 6 ;; esac");
        assertThat(server.run(Phase.CHECK, "the login page is reachable").asWanted())
                .isEqualTo(reachable);
        assertThat(server.proven(Phase.VERIFY, "the login page works")).isEqualTo(works);
    }

    @Test
    void theLoginPageIsAtTheConfiguredSubdomains() throws IOException, InterruptedException {
        server.text("server/projects/spacetech/global.yaml", """
                keycloak:
                  external:
                    subdomain: 'auth-ac' # since May
                webApp:
                # public
                  external:
                    subdomain: "my-ac"
                  other:
                    subdomain: wrong
                storeWeb:
                  external:
                    subdomain: store
                external:
                  mainDomain: .ci.localhost
                """);
        server.program(
                "curl", "case $* in *' auth-ac.ci.localhost::'*' http://my-ac.ci.localhost/') printf 200 ;; esac");
        assertThat(server.proven(Phase.VERIFY, "the login page works")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "3.29.6, podman version 4.9.4, podman-compose version 1.4.1, false",
        "3.30.0, podman version 4.9.4, podman-compose version: 1.0.6, false",
        "3.29.6, podman version 4.9.4, podman-compose version 1.5.0, true",
        "3.29.6, podman version 4.9.4, podman-compose version 1.10.0, true",
        "3.29.6, podman version 4.9.4, not found, true",
        "3.29.4, podman version 4.9.4, podman-compose version 1.2.0, true",
        "3.29.6, Docker version 26.1.5, podman-compose version 1.2.0, true"
    })
    void newerReleasesNeedANewerPodmanCompose(String release, String engine, String compose, boolean passes)
            throws IOException, InterruptedException {
        server.program("docker", "echo " + engine);
        server.program("podman-compose", "echo podman version 4.9.4; echo " + compose);
        assertThat(server.with("release.version", release)
                        .run(Phase.CHECK, "podman-compose is new enough")
                        .asWanted())
                .isEqualTo(passes);
    }

    @ParameterizedTest
    @CsvSource({"INSTALL, false", "RESTORE, true"})
    void aSiteWithADmzIsExportedWithItEvenAfterAFailedExport(Phase phase, boolean back)
            throws IOException, InterruptedException {
        String title = "write the settings of the services";
        server.executable("server/ac-self-hosted.sh", "echo \"$*\"; rm -rf projects/$2/export; [ -e works ]");
        assertThat(server.run(phase, back, title).output()).isEqualTo("-n spacetech export\n");

        server.text("server/projects/spacetech/export/dmz/compose.yaml", "");
        assertThat(server.run(phase, back, title))
                .isEqualTo(new RecipeRun.Ended(1, "-n spacetech export --dmz\n", false));
        server.text("server/works", "");
        assertThat(server.run(phase, back, title))
                .isEqualTo(new RecipeRun.Ended(0, "-n spacetech export --dmz\n", true));
        assertThat(RecipeRun.tree(top.resolve("server/projects"))).containsOnlyKeys("spacetech/global.yaml");
    }

    @Test
    void aProgramSavesTheVolumesAndRestoresThem() throws IOException, InterruptedException {
        server.with(
                "snapshot", server.program("snapshot", "echo \"$@\"; exit 3").toString());
        assertThat(server.run(Phase.BACKUP, "save the volumes of the containers")
                        .output())
                .isEqualTo("take " + top + "/saved/volumes\n");
        assertThat(server.run(Phase.RESTORE, true, "restore the volumes of the containers"))
                .isEqualTo(new RecipeRun.Ended(3, "restore " + top + "/saved/restored/volumes\n", false));
    }

    @Test
    void nothingButInstallingPackagesIsDoneAsRoot() {
        Recipe recipe = Recipes.load(null).find("appcircle").orElseThrow();
        assertThat(recipe.phases().values().stream()
                        .flatMap(phase -> phase.actions().stream())
                        .filter(action -> action.work() instanceof Work.Run run
                                && run.command().get(0).equals("sudo")
                                && !run.command().contains("-l"))
                        .map(action -> ((Work.Run) action.work()).command()))
                .containsExactly(List.of("sudo", "-n", "${root}/ac-self-hosted.sh", "-i"));
    }

    /** It deletes all data. */
    @ParameterizedTest
    @ValueSource(strings = {"reset", "prune"})
    void noCommandDeletesTheData(String word) {
        Recipe recipe = Recipes.load(null).find("appcircle").orElseThrow();
        assertThat(recipe.phases().values().toString()).doesNotContain(word);
        assertThat(recipe.rollback().values().toString()).doesNotContain(word);
        assertThat(recipe.execution().scripts().values().toString()).doesNotContainPattern("(?<! -)" + word);
    }

    /** New images are pulled when the services are down, from settings of the new release. */
    @Test
    void itsCommandsComeInTheOrderOfItsManual() {
        Recipe recipe = Recipes.load(null).find("appcircle").orElseThrow();
        assertThat(Stream.of(Phase.STOP, Phase.INSTALL, Phase.START)
                        .flatMap(phase -> recipe.phase(phase, false).orElseThrow().actions().stream())
                        .map(ActionSpec::work)
                        .filter(Work.Run.class::isInstance)
                        .map(work -> ((Work.Run) work).command())
                        .map(command ->
                                command.contains("${script.export}") ? "export" : command.get(command.size() - 1))
                        .filter(List.of("-i", "export", "down", "upgrade", "up")::contains))
                .containsExactly("down", "-i", "export", "upgrade", "up");
    }
}
