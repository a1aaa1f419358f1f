package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.SampleProduct;
import dev.rota.demo.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code rota-agent rehearse} beside a running cluster of the sample product. */
@Tag("engine")
class SampleRehearsalIT {
    private final Path repository = Path.of(System.getProperty("rota.repository"));

    @TempDir
    Path directory;

    @Test
    void findsWhatIsWrongWithARelease() throws IOException, InterruptedException {
        try (Processes processes = new Processes(directory);
                SampleProduct sample = new SampleProduct(new Site(repository, directory, 2, new Ports(), processes))) {
            sample.prepare();
            sample.startCluster();
            assertThat(sample.put("key", "value")).isTrue();
            Path faults = sample.home("n1").resolve("fault");

            Files.writeString(faults.resolve("schema"), "1.2");
            JsonObject twoHops = rehearse(sample, "1.1", "1.2");
            assertThat(twoHops.get("outcome").getAsString()).as("%s", twoHops).isEqualTo("passed");
            assertThat(twoHops.getAsJsonArray("hops").get(0).toString())
                    .contains("\"verified\":true", "\"schemaCompared\":true", "\"schemaChanges\":[]");
            assertThat(twoHops.getAsJsonArray("hops").get(1).toString())
                    .contains("record changed", "\"breaksOldNodes\":true");

            for (String stage : List.of("migrate", "start")) {
                Path fault = Files.writeString(faults.resolve(stage), "1.1");
                JsonObject failed = rehearse(sample, "1.1");
                assertThat(failed.get("failedStage").getAsString())
                        .as("%s", failed)
                        .isEqualTo(stage);
                assertThat(failed.get("message").getAsString()).contains("fault/" + stage);
                Files.delete(fault);
            }

            assertThat(sample.get("key")).contains("value");
            assertThat(sample.counted("n1", "start")).isOne();
            assertThat(sample.counted("n1", "restore")).isZero();
            assertThat(sample.home("n1").resolve("releases/1.1")).doesNotExist();
        }
    }

    private JsonObject rehearse(SampleProduct sample, String... versions) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(repository + "/deploy/bin/rota-agent", "rehearse", "sample", "--output=json"));
        sample.agentParameters("n1").forEach((name, value) -> command.add("--set=" + name + "=" + value));
        for (String version : versions) {
            sample.releases().stream()
                    .filter(release -> release.version().equals(version))
                    .forEach(release -> command.addAll(List.of("--to=" + version, "--artifact=" + release.artifact())));
        }
        Path report = directory.resolve("report.json");
        Path errors = directory.resolve("rehearse.log");
        int exit = new ProcessBuilder(command)
                .redirectOutput(report.toFile())
                .redirectError(errors.toFile())
                .start()
                .waitFor();
        assertThat(report).as(Files.readString(errors)).isNotEmptyFile();
        JsonObject result = JsonParser.parseString(Files.readString(report)).getAsJsonObject();
        assumeFalse(result.get("message").getAsString().contains("cannot isolate"), "this host has no sandbox");
        assertThat(exit).isEqualTo(result.get("outcome").getAsString().equals("passed") ? 0 : 1);
        return result;
    }
}
