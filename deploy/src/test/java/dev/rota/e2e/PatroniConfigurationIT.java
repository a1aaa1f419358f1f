package dev.rota.e2e;

import static dev.rota.e2e.PatroniHosts.CLIENT;
import static dev.rota.e2e.PatroniHosts.NODES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Edits of Patroni's and PostgreSQL's configuration take effect, or are refused or undone. The tests share a cluster, under writes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("quorum")
@Isolated("Patroni has three seconds to answer")
class PatroniConfigurationIT {
    private static final String APPLY = "reconfigure db --apply --stable 0s --gate-retry 30s";
    private static final String PLAN = "reconfigure db --dry-run -o json";
    private static final String INCLUDED = "/etc/postgresql/15/main/conf.d/own.conf";
    private static final String STARTED = "SELECT pg_postmaster_start_time()";

    private PatroniHosts cluster;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException, InterruptedException {
        cluster = new PatroniHosts(directory);
        try {
            cluster.start(false);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        cluster.startRota();
        nothingIsPendingOrLost();
    }

    @AfterEach
    void nothingIsPendingOrLost() throws IOException, InterruptedException {
        assertThat(cluster.rota(Scene.REFUSED, PLAN)).contains("NOTHING_CHANGED");
        cluster.assertNoWriteLost();
    }

    @AfterAll
    void remove() {
        cluster.close();
    }

    @Test
    @Order(0)
    void theLeaderLowersALimitFirst() throws IOException, InterruptedException {
        cluster.sh("n1", "ctl edit-config --force -p max_connections=80");
        assertThat(cluster.rota(Scene.DONE, "restart db --dry-run")).contains("max_connections", "rota reconfigure db");
        assertThat(cluster.hosts().run(CLIENT, "rota doctor db").output()).contains("max_connections");

        cluster.rota(Scene.DONE, APPLY);

        assertThat(everywhere("SHOW max_connections")).containsOnly("80");
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.sh("n1", "ctl list")).doesNotContain("Pending restart");
    }

    @Test
    @Order(1)
    void theReplicasRaiseALimitFirst() throws IOException, InterruptedException {
        cluster.sh("n1", "ctl edit-config --force -p max_connections=120");
        cluster.sh("n2", "parameter 'shared_buffers: 64MB'");
        assertThat(cluster.rota(Scene.DONE, PLAN)).contains("shared_buffers").doesNotContain("master-first");

        cluster.rota(Scene.DONE, APPLY);

        assertThat(everywhere("SHOW max_connections")).containsOnly("120");
        assertThat(everywhere("SHOW shared_buffers")).containsExactly("128MB", "64MB", "128MB");
        assertThat(cluster.leader()).isNotEqualTo("n1");
    }

    @Test
    @Order(2)
    void aReloadActivatesSettingsAndACertificate() throws IOException, InterruptedException {
        List<String> started = everywhere(STARTED);
        cluster.sh("n1", "echo work_mem=8MB > " + INCLUDED);
        cluster.sh("n2", "renew renewed");
        cluster.sh("n3", "parameter 'work_mem: 9MB'");

        cluster.rota(Scene.DONE, APPLY);

        assertThat(everywhere("SHOW work_mem")).containsExactly("8MB", "4MB", "9MB");
        assertThat(cluster.sh(CLIENT, "openssl s_client -starttls postgres -connect n2:5432 < /dev/null"))
                .contains("CN = renewed");
        assertThat(everywhere(STARTED)).isEqualTo(started);
    }

    @Test
    @Order(3)
    void invalidEditsAreRefusedAndCanBeUndone() throws IOException, InterruptedException {
        List<String> started = everywhere(STARTED);
        cluster.sh("n1", "echo work_mem=plenty > " + INCLUDED);
        cluster.sh("n2", "parameter 'wrok_mem: 1MB'");
        cluster.sh("n3", "parameter 'unclosed: ['");

        assertThat(cluster.rota(Scene.REFUSED, PLAN))
                .contains("CONFIGURATION_INVALID", "work_mem", "wrok_mem", "15-main.yml")
                .doesNotContain("plenty");

        cluster.rota(Scene.DONE, APPLY + " --last-good");
        assertThat(cluster.sh("n1", "cat " + INCLUDED)).isEqualTo("work_mem=8MB");
        assertThat(everywhere(STARTED)).isEqualTo(started);
    }

    @Test
    @Order(4)
    void anEditThatPreventsTheStartIsRolledBack() throws IOException, InterruptedException {
        cluster.sh("n1", "echo shared_preload_libraries=absent >> " + INCLUDED);

        cluster.rota(Scene.ENDED_BADLY, APPLY);

        assertThat(cluster.sh("n1", "cat " + INCLUDED)).isEqualTo("work_mem=8MB");
        assertThat(cluster.sh("n1", "cat /var/lib/rota-agent/configuration/rejected/*" + INCLUDED))
                .contains("=absent");
    }

    @Test
    @Order(5)
    void anEditThatPatroniIgnoresIsRefused() throws IOException, InterruptedException {
        cluster.sh("n2", "parameter 'max_connections: 300'");

        assertThat(cluster.rota(Scene.REFUSED, PLAN)).contains("CONFIGURATION_INVALID", "ignores max_connections");

        cluster.rota(Scene.DONE, APPLY + " --last-good");
    }

    private List<String> everywhere(String query) throws IOException, InterruptedException {
        List<String> answers = new ArrayList<>();
        for (String node : NODES) {
            answers.add(cluster.sh(CLIENT, "sql_at %s '%s'".formatted(node, query)));
        }
        return answers;
    }
}
