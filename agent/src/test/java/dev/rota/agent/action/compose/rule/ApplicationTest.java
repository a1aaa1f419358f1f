package dev.rota.agent.action.compose.rule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.JsonFields;
import dev.rota.agent.action.compose.model.ProjectConfig;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ApplicationTest {
    private static final ProjectGraph DESIGN = Recorded.project("design");
    private static final ProjectGraph MATRIX = Recorded.project("matrix");
    private static final ProjectGraph MEDIA = Recorded.project("media");

    /** The images of one publisher have the same label, except those of LinuxServer.io. */
    private static Set<String> moving(ProjectGraph graph, String service) {
        return ImageGroups.moving(
                graph, service, Set.of(), each -> graph.config().image(each).contains("linuxserver") ? each : "");
    }

    private static Application application(ProjectGraph graph, String service, Map<String, String> files) {
        return new Application(
                graph,
                service,
                moving(graph, service),
                DataChoice.AUTO,
                graph.config().names(),
                each -> HostMentions.inFile(files.getOrDefault(each, "")));
    }

    @Test
    void aMailCatcherOwnsNothingOfTheApplicationThatSendsToIt() {
        Application catcher = application(DESIGN, "mailcatch", Map.of());
        assertThat(catcher.saved()).containsExactly("mailcatch");
        assertThat(catcher.stopped(List.of())).containsExactly("mailcatch");
        assertThat(application(DESIGN, "frontend", Map.of()).saved())
                .containsExactly("backend", "exporter", "frontend", "postgres", "valkey");
    }

    @Test
    void aDatabaseThatAnotherNamesIsOwnedOnlyOnTheEvidenceOfAFile() {
        Map<String, String> files =
                Map.of("synapse", "database:\n  args:\n    host: db\n", "element", "# host: db\n{\"db\": \"none\"}");
        assertThat(application(MATRIX, "synapse", Map.of()).databases()).isEmpty();
        assertThat(application(MATRIX, "synapse", files).saved()).containsExactly("bridge", "db", "synapse");
        assertThat(application(MATRIX, "synapse", files).coTenants()).containsExactly("bridge");
        assertThat(application(MATRIX, "bridge", files).saved()).contains("synapse");
        assertThat(application(MATRIX, "element", files).saved()).containsExactly("element");
    }

    @Test
    void aDatabaseThatNobodyNamesIsBackedUpWithEachServiceThatHasFiles() {
        Set<String> existing = Set.of("synapse", "element", "db");
        assertThat(new Application(MATRIX, "synapse", Set.of("synapse"), DataChoice.AUTO, existing, each -> Set.of())
                        .databases())
                .containsExactly("db");
    }

    @Test
    void aNetworkProviderKeepsRunningAndTakesItsGuestsWithIt() {
        assertThat(application(MEDIA, "prowlarr", Map.of()).stopped(List.of())).containsExactly("prowlarr");
        assertThat(application(MEDIA, "gluetun", Map.of()).stopped(List.of()))
                .containsExactly("gluetun", "prowlarr", "qbittorrent");
        assertThat(application(MEDIA, "prowlarr", Map.of()).externalDatabases()).containsExactly("rows.example.org");
    }

    @Test
    void eachApplicationIsFoundOnce() {
        assertThat(ApplicationFinder.find(DESIGN, DESIGN.config().names(), each -> moving(DESIGN, each)))
                .containsOnlyKeys("frontend", "mailcatch");
        assertThat(ApplicationFinder.find(
                        MEDIA, Set.of("gluetun", "prowlarr", "qbittorrent"), each -> moving(MEDIA, each)))
                .containsOnlyKeys("prowlarr", "qbittorrent");
        assertThat(ApplicationFinder.find(MEDIA, Set.of("gluetun"), each -> moving(MEDIA, each)))
                .containsOnlyKeys("gluetun");
        assertThat(ApplicationFinder.find(DESIGN, Set.of("postgres", "valkey"), Set::of))
                .isEmpty();
    }

    @Test
    void dependenciesStartFirstAndProxiesLast() {
        assertThat(MATRIX.startOrder(List.of("proxy", "element", "bridge", "synapse", "db")))
                .containsExactly("synapse", "element", "db", "bridge", "proxy");
    }

    @Test
    void onlyTheProfilesInUseAreActive() {
        assertThat(MEDIA.config().profilesFor(Set.of("chat", "ollama-cpu", "gluetun")))
                .containsExactly("cpu");
        assertThat(MEDIA.config().profilesFor(Set.of("gluetun"))).isEmpty();
    }

    @Test
    void otherProjectsAreTiedByNamespacesAndDatabases() {
        Container database = Recorded.container("store-db-1");
        Container user = Recorded.container("books-web-1");
        Container guest = Recorded.container("guest");
        assertThat(new Neighbours(List.of(database), List.of(user, guest)).databaseUsers())
                .containsExactly(new Neighbours.Tie(user, database));
        Neighbours ofUser = new Neighbours(List.of(user), List.of(database, guest));
        assertThat(ofUser.databases()).containsExactly(new Neighbours.Tie(database, user));
        assertThat(ofUser.guests()).containsExactly(new Neighbours.Tie(guest, user));
        assertThat(guest.service()).isEmpty();
    }

    @Test
    void aJobThatInitialisesADatabaseBelongsToItsUser() {
        ProjectGraph project = new ProjectGraph(new ProjectConfig(JsonFields.parse("""
                {"services": {"chat": {"image": "a/chat:1", "environment": {"MONGO_URL": "mongodb://db/chat"}},
                  "graphs": {"image": "b/graphs:1", "volumes": [{"target": "/data"}]},
                  "db": {"image": "mongo:8"}, "init": {"image": "mongo:8", "depends_on": {"db": {}}}}}
                """)));
        Function<String, Set<String>> databases = main -> new Application(
                        project,
                        main,
                        Set.of(main),
                        DataChoice.AUTO,
                        project.config().names(),
                        any -> Set.of())
                .databases();
        assertThat(databases.apply("graphs")).isEmpty();
        assertThat(databases.apply("chat")).contains("db");
    }
}
