package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.rota.demo.Installation;
import dev.rota.demo.Json;
import dev.rota.demo.Processes;
import java.io.IOException;
import java.util.List;

/** The report of {@code rota rehearse} on an upgrade of one hop. */
record EjabberdRehearsal(JsonObject report) {
    /** Plans the upgrade and rehearses it on {@code n1}. */
    static EjabberdRehearsal of(Installation rota, String version) throws IOException, InterruptedException {
        Processes.Outcome outcome =
                rota.rota("rehearse", Json.text(rota.plan(version), "id"), "--node", "n1", "--output", "json");
        // Progress and hints on standard error surround the document.
        return new EjabberdRehearsal(Json.parse(outcome.output().replaceFirst("(?sm).*?(^\\{.*^}).*", "$1")));
    }

    /** Moves the data to PostgreSQL, and gives {@code n1} the server programs for its copy. */
    static void usePostgresql(PackagedCluster cluster) throws IOException, InterruptedException {
        cluster.product().usePostgresql();
        cluster.sh("n1", """
                    mkdir -p /etc/postgresql-common/createcluster.d
                    echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.d/none.conf
                    """);
        cluster.hosts().install("n1", "postgresql");
    }

    EjabberdRehearsal assertPassed() {
        assertThat(Json.text(report, "state")).as("%s", report).isEqualTo("passed");
        assertThat(Json.flag(report, "restored")).isTrue();
        assertThat(Json.flag(hop(), "verified")).isTrue();
        assertThat(Json.flag(hop(), "schemaCompared")).isTrue();
        return this;
    }

    void assertFailed(String stage, String... words) {
        assertThat(Json.text(report, "state")).as("%s", report).isEqualTo("failed");
        assertThat(Json.text(report, "failedStage")).as("%s", report).isEqualTo(stage);
        assertThat(Json.text(report, "message")).as("%s", report).contains(words);
    }

    void assertRefused(String... words) {
        assertThat(Json.text(report, "state")).as("%s", report).isEqualTo("refused");
        assertThat(Json.text(report, "message")).contains(words);
    }

    /** The changes that old nodes cannot survive, each as {@code STORE: OBJECT: CHANGE}. */
    List<String> hazards() {
        return changes(true);
    }

    List<String> harmlessChanges() {
        return changes(false);
    }

    String cause(String question) {
        return Json.text(Json.object(hop(), question), "cause");
    }

    /** The verdict on {@code together}, {@code rollback} or {@code intact}. */
    String verdict(String question) {
        return Json.text(Json.object(hop(), question), "verdict");
    }

    String leftOut() {
        return Json.list(report, "leftOut").toString();
    }

    JsonObject hop() {
        assertThat(Json.list(report, "hops")).hasSize(1);
        return Json.list(report, "hops").get(0).getAsJsonObject();
    }

    private List<String> changes(boolean breaking) {
        return Json.list(hop(), "schemaChanges").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(change -> Json.flag(change, "breaksOldNodes") == breaking)
                .map(change -> String.join(
                        ": ", Json.text(change, "store"), Json.text(change, "object"), Json.text(change, "change")))
                .toList();
    }
}
