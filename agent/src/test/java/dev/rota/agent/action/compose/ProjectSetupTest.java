package dev.rota.agent.action.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.action.compose.host.ServiceRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectSetupTest {
    @Test
    void anImageGetsThisHostsIdInEveryRecordAndKeepsItsDigest(@TempDir Path directory) throws IOException {
        ServiceRecords records = new ServiceRecords(directory);
        List<String> images = List.of("web sha256:aa wiki:2 wiki@sha256:aa", "db sha256:dd db:1 -");
        records.store("last-images", images);
        records.store("companions/2", images);
        records.store("releases/1", List.of("1.0 sha256:cc wiki:1 - -"));
        records.store("releases/2", List.of("2.0 sha256:aa wiki:2 wiki@sha256:aa ff"));
        records.store("versions/aa", List.of("2.0"));

        ProjectSetup.replaceId(records, "sha256:aa", "sha256:bb");

        assertThat(records.lines("last-images"))
                .containsExactly("web sha256:bb wiki:2 wiki@sha256:aa", "db sha256:dd db:1 -")
                .isEqualTo(records.lines("companions/2"));
        assertThat(records.lines("releases/1")).containsExactly("1.0 sha256:cc wiki:1 - -");
        assertThat(records.lines("releases/2")).containsExactly("2.0 sha256:bb wiki:2 wiki@sha256:aa ff");
        assertThat(records.list("versions")).containsExactly("bb");
    }
}
