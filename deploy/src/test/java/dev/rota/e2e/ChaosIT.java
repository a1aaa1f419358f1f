package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonObject;
import dev.rota.chaos.Hazards;
import dev.rota.demo.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs every case of {@code deploy/chaos.sh}. The script checks each case's outcome. */
@Isolated("a cluster under load saturates two cores")
class ChaosIT {
    @Test
    @Tag("chaos")
    void everyCaseHoldsOrRollsBack(@TempDir Path directory) throws IOException, InterruptedException {
        List<String> cases = Hazards.names();
        Scripts.check(directory, "chaos.sh --cases " + String.join(",", cases), 0, "violated=0 cases=" + cases.size());
        JsonObject report = Json.parse(Files.readString(directory.resolve("report.json")));
        assumeTrue(Json.number(report, "skipped") == 0, "the cases with a full disk need root; the others passed");
        assertThat(Json.number(report, "held") + Json.number(report, "rolledBack"))
                .isEqualTo(cases.size());
    }
}
