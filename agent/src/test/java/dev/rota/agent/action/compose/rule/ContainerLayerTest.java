package dev.rota.agent.action.compose.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerLayerTest {
    @ParameterizedTest
    @ValueSource(strings = {"/var/lib/grafana/grafana.db", "/app/data/db.sqlite3", "/home/postgres/pgdata/PG_VERSION"})
    void anAddedDatabaseIsFound(String path) {
        assertThat(ContainerLayer.databases(List.of("C /var", "A " + path))).containsExactly(path);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "D /app/old.db",
                "A /app/notes.txt",
                "A /tmp/upload.db",
                "A /root/.cache/index.sqlite",
                "A /root/.pki/nssdb/cert9.db",
                "A /etc/aliases.db",
                "A /var/lib/rpm/rpmdb.sqlite",
                "A /app/\033[2J.db"
            })
    void otherChangesAreNoData(String line) {
        assertThat(ContainerLayer.databases(List.of(line))).isEmpty();
    }
}
