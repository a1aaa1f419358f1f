package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.Condition;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Seafile, Mattermost and Nextcloud say and leave running, against what their recipes look for. */
class RecipeTrapsTest {
    private static ActionSpec action(String recipe, Phase phase, String title) {
        Recipe loaded = Recipes.load(null).find(recipe).orElseThrow();
        return Objects.requireNonNull(loaded.phases().get(phase)).actions().stream()
                .filter(a -> a.title().equals(title))
                .findFirst()
                .orElseThrow();
    }

    private static boolean found(List<String> patterns, String text) {
        return patterns.stream()
                .anyMatch(
                        p -> Pattern.compile(p, Pattern.MULTILINE).matcher(text).find());
    }

    /** Whether these conditions hold as far as processes go, while that one runs. */
    private static boolean gone(List<Condition> conditions, String command) {
        return conditions.stream()
                .filter(Condition.ProcessRuns.class::isInstance)
                .map(Condition.ProcessRuns.class::cast)
                .filter(c -> !c.runs())
                .flatMap(c -> c.commandLine().stream())
                .noneMatch(p -> found(List.of(p), command));
    }

    @Test
    void aSeafileThatRanBeforeIsNoSuccessfulStart() {
        Work.Run start =
                (Work.Run) action("seafile", Phase.START, "start the server").work();
        assertThat(found(start.reject(), "[seaf-server] is running, pid 12. You can stop it by: "))
                .isTrue();
        assertThat(found(start.expect(), "\nSeafile server started\n\nDone.")).isTrue();
    }

    @Test
    void seafileHasStoppedWhenItsProcessesAreGoneAndNotWhenItSaysSo() {
        ActionSpec server = action("seafile", Phase.STOP, "stop the server");
        for (String left : List.of(
                "/opt/seafile/seafile-server-9.0.2/seafile/bin/seaf-server -F /opt/seafile/conf",
                "seaf-server -F /opt/seafile/conf",
                "/opt/seafile/seafile-server-9.0.2/seafile/bin/seafile-controller -c /opt/seafile/ccnet",
                "fileserver -F /opt/seafile/conf -d /opt/seafile/seafile-data",
                "python3 -m wsgidav.server.server_cli --server gunicorn --root /",
                "python3 -m seafevents.main --config-file /opt/seafile/conf/seafevents.conf",
                "/bin/bash /opt/seafile/seafile-server-9.0.2/seafile-monitor.sh")) {
            assertThat(gone(server.until(), left)).as(left).isFalse();
            assertThat(gone(server.unless(), left)).as(left).isFalse();
        }
        assertThat(gone(server.until(), "sh /opt/seafile/seafile-server-latest/seafile.sh stop"))
                .isTrue();
        ActionSpec web = action("seafile", Phase.STOP, "stop the web part");
        assertThat(gone(web.until(), "python3 /opt/seafile/x/thirdpart/bin/gunicorn seahub.wsgi:application"))
                .isFalse();
        assertThat(gone(web.until(), "python3 -m seafevents.background_tasks --config-file x"))
                .isFalse();
        assertThat(web.unless()).isEqualTo(web.until());
    }

    @ParameterizedTest
    @CsvSource({
        "gunicorn: master [seahub.wsgi:application],       true",
        "vi conf/gunicorn.conf.py conf/seahub_settings.py, false",
        "tail -f logs/gunicorn_error.log logs/seahub.log,  false",
        "less logs/background_tasks.log,                   false"
    })
    void anOperatorsEditorIsNotSeahub(String command, boolean seahub) {
        assertThat(gone(action("seafile", Phase.STOP, "stop the web part").until(), command))
                .isNotEqualTo(seahub);
    }

    /** Its scripts end, or take for a server, whatever has these words in its command line. */
    @Test
    void noCommandOfTheRecipeLooksLikeSeafileToSeafile() {
        Recipe seafile = Recipes.load(null).find("seafile").orElseThrow();
        List<Work> asked = new ArrayList<>(List.of(seafile.versioning().detect().source()));
        seafile.monitoring().health().stream()
                .filter(Condition.CommandAnswers.class::isInstance)
                .forEach(c -> asked.add(((Condition.CommandAnswers) c).run()));
        Stream.of(seafile.phases(), seafile.rollback())
                .flatMap(phases -> phases.values().stream())
                .flatMap(phase -> phase.actions().stream())
                .forEach(a -> {
                    asked.add(a.work());
                    Stream.of(a.unless(), a.until())
                            .flatMap(List::stream)
                            .filter(Condition.CommandAnswers.class::isInstance)
                            .forEach(c -> asked.add(((Condition.CommandAnswers) c).run()));
                });
        assertThat(asked)
                .filteredOn(Work.Run.class::isInstance)
                .map(work -> String.join(" ", ((Work.Run) work).command()))
                .hasSizeGreaterThan(5)
                .noneMatch(
                        command -> command.matches(
                                "(?s).*(seaf-server|fileserver|seafevents\\.main|seafile-monitor\\.sh|thirdpart/bin/gunicorn|seahub\\.wsgi).*"));
    }

    @Test
    void theBackendOfASeafileClusterGetsItsTasksThoughItsVersionRunsAlready() {
        ActionSpec web = action("seafile", Phase.START, "start the web part");
        assertThat(web.unless()).isEqualTo(web.until()).hasAtLeastOneElementOfType(Condition.ProcessRuns.class);
    }

    /** Its start script reports success before Seahub is loaded. */
    @ParameterizedTest
    @ValueSource(strings = {"start the web part", "the web part answers in its unit"})
    void aSeahubThatHasExitedIsNotWaitedFor(String title) {
        assertThat(action("seafile", Phase.START, title).alive())
                .hasAtLeastOneElementOfType(Condition.ProcessRuns.class);
    }

    /** It may run and not answer yet when the action is tried again. */
    @Test
    void aWebPartOfSeafileThatRunsAlreadyIsNoFailure() {
        Work.Run start =
                (Work.Run) action("seafile", Phase.START, "start the web part").work();
        assertThat(start.exit()).containsExactlyInAnyOrder(0, 1);
        assertThat(found(start.reject(), "Seahub is already running.")).isFalse();
        assertThat(found(start.reject(), "Error:Seahub failed to start.")).isTrue();
        assertThat(found(start.reject(), "Warning: seafile server not running."))
                .isTrue();
    }

    private static List<String> titles(String recipe, Phase phase) {
        Recipe loaded = Recipes.load(null).find(recipe).orElseThrow();
        return Objects.requireNonNull(loaded.phases().get(phase)).actions().stream()
                .filter(action -> !".+".equals(action.when().get("compose")))
                .map(ActionSpec::title)
                .toList();
    }

    /** The web part does not start without the server beside it. */
    @Test
    void theWebPartOfSeafileRunsOnlyBesideTheServer() {
        assertThat(titles("seafile", Phase.STOP))
                .containsExactly(
                        "stop the unit of the web part, so that nothing starts it again",
                        "stop the unit of the server",
                        "stop the web part",
                        "stop the server");
        assertThat(titles("seafile", Phase.START))
                .containsExactly(
                        "start the unit of the server",
                        "start the unit of the web part",
                        "start the server",
                        "start the web part",
                        "the web part answers in its unit");
    }

    /** What is not in the backup is lost when a full stop is taken back. */
    @ParameterizedTest
    @CsvSource({
        "seafile,    ${work}/rota/dump ${conf} ${top}/seahub-data ${libraries}",
        "mattermost, ${root}.rota/dump ${root}/config ${root}/plugins ${data}",
        "nextcloud,  ${dump} ${root}/config ${root}/themes ${root}/apps ${data}",
        "appcircle,  ${root}/projects ${saved}/volumes"
    })
    void theBackupHoldsWhatTheProductCannotDoWithout(String recipe, String paths) {
        assertThat(Recipes.load(null)
                        .find(recipe)
                        .orElseThrow()
                        .phase(Phase.BACKUP, false)
                        .orElseThrow()
                        .actions())
                .extracting(ActionSpec::work)
                .filteredOn(Work.Archive.class::isInstance)
                .flatExtracting(work -> ((Work.Archive) work).paths())
                .contains(paths.split(" "));
    }

    /** Older dump programs take three bytes for a letter, and some have four. */
    @ParameterizedTest
    @ValueSource(strings = {"seafile", "mattermost", "nextcloud"})
    void dumpsOfMySqlKeepEveryLetter(String recipe) {
        Recipe loaded = Recipes.load(null).find(recipe).orElseThrow();
        String all = loaded.phase(Phase.BACKUP, false).orElseThrow()
                + String.join("\n", loaded.execution().scripts().values());
        assertThat(all.lines().filter(line -> line.contains("--quick")))
                .isNotEmpty()
                .allMatch(line -> line.contains("--default-character-set=utf8mb4"));
    }

    /** Libraries may be newer than what the databases know of them, never older. */
    @Test
    void theDatabasesOfSeafileAreSavedBeforeItsLibraries() {
        assertThat(titles("seafile", Phase.BACKUP))
                .containsSubsequence("dump the databases", "archive databases, configuration and libraries");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"AndroidLatestVersion\":\"\",\"status\":\"OK\"}        | true",
                "{\"database_status\":\"OK\",\"status\":\"UNHEALTHY\"}    | false",
                "{\"filestore_status\":\"OK\",\"status\":\"unhealthy\"}   | false"
            })
    void aPingThatIsAnsweredIsNotYetAChatThatIsWell(String answer, boolean well) {
        Condition.HttpAnswers verified =
                action("mattermost", Phase.VERIFY, "the new release answers, with its database and its files")
                        .until()
                        .stream()
                        .filter(Condition.HttpAnswers.class::isInstance)
                        .map(Condition.HttpAnswers.class::cast)
                        .findFirst()
                        .orElseThrow();
        assertThat(found(verified.http().expect(), answer)).isEqualTo(well);
        // With use_rest_semantics the status code is 200 in any case.
        assertThat(verified.http().url()).endsWith("ping?get_server_status=true");
    }

    private static List<Work.Service.Verb> toTheWebServer(Map<Phase, PhaseSpec> phases, Phase phase) {
        return Objects.requireNonNull(phases.get(phase)).actions().stream()
                .map(ActionSpec::work)
                .filter(Work.Service.class::isInstance)
                .map(Work.Service.class::cast)
                .filter(service -> service.unit().equals("${web}"))
                .map(Work.Service::verb)
                .toList();
    }

    /** It keeps what it has compiled, and may look at the files again only minutes later, or never. */
    @Test
    void phpForgetsTheCodeOfBefore() {
        Recipe cloud = Recipes.load(null).find("nextcloud").orElseThrow();
        assertThat(toTheWebServer(cloud.phases(), Phase.STOP)).containsExactly(Work.Service.Verb.STOP);
        assertThat(toTheWebServer(cloud.phases(), Phase.START)).containsExactly(Work.Service.Verb.START);
        assertThat(toTheWebServer(cloud.modules().orElseThrow().phases(), Phase.RELOAD))
                .containsExactly(Work.Service.Verb.RELOAD);
    }

    /** Files that somebody has replaced say nothing about the server that still runs. */
    @ParameterizedTest
    @ValueSource(strings = {"mattermost", "nextcloud"})
    void theServerThatRunsIsAskedForItsVersion(String recipe) {
        assertThat(Recipes.load(null)
                        .find(recipe)
                        .orElseThrow()
                        .versioning()
                        .detect()
                        .source())
                .asString()
                .contains("${url}");
    }

    @Test
    void hashesThatDifferAreFoundInTheClustersState() {
        Condition.HttpAnswers state =
                (Condition.HttpAnswers) action("mattermost", Phase.CLEANUP, "the nodes agree on their configuration")
                        .until()
                        .get(0);
        List<String> reject = state.http().reject();
        // A node that has lost the others sees only itself.
        assertThat(found(state.http().expect(), "[{\"config_hash\":\"a\",\"x\":1}]"))
                .isFalse();
        assertThat(found(state.http().expect(), "[{\"config_hash\":\"a\",\"x\":1},{\"config_hash\":\"a\"}]"))
                .isTrue();
        assertThat(found(reject, "[{\"config_hash\":\"a\",\"x\":1},{\"config_hash\":\"a\"}]"))
                .isFalse();
        assertThat(found(reject, "[{\"config_hash\":\"a\",\"x\":1},{\"config_hash\":\"b\"}]"))
                .isTrue();
        assertThat(found(reject, "[{\"config_hash\":\"a\"},{\"config_hash\":\"a\"},\n{\"config_hash\":\"b\"}]"))
                .isTrue();
    }

    @Test
    void versionsAreFoundInWhatTheProductsSay() {
        Map<String, Map.Entry<String, String>> said = Map.of(
                "seafile", Map.entry("{\"version\":\"10.0.1\",\"features\":[\"seafile-basic\"]}", "10.0.1"),
                "mattermost",
                        Map.entry(
                                "{\"BuildNumber\":\"12.1\",\"IsFipsEnabled\":\"false\",\"Version\":\"11.9.0\"}",
                                "11.9.0"),
                "nextcloud",
                        Map.entry(
                                "PHP Warning: version 8\n{\"installed\":true,\"version\":\"25.0.2.3\",\"versionstring\":\"25.0.2\"}",
                                "25.0.2"),
                "appcircle", Map.entry("Appcircle script version: 3.29.4\napi sha256:12\n", "3.29.4"));
        said.forEach((recipe, answer) -> {
            Pattern pattern = Pattern.compile(
                    Recipes.load(null)
                            .find(recipe)
                            .orElseThrow()
                            .versioning()
                            .detect()
                            .pattern(),
                    Pattern.MULTILINE);
            Matcher matcher = pattern.matcher(answer.getKey());
            assertThat(matcher.find()).as(recipe).isTrue();
            assertThat(Optional.ofNullable(matcher.group("version"))).contains(answer.getValue());
        });
        assertThat(found(
                        List.of(Recipes.load(null)
                                .find("seafile")
                                .orElseThrow()
                                .versioning()
                                .detect()
                                .pattern()),
                        "seafile-pro-server-9.0.16"))
                .isTrue();
    }
}
