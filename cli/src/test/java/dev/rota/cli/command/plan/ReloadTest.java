package dev.rota.cli.command.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.Samples;
import dev.rota.cli.command.Harness;
import dev.rota.cli.command.Harness.Result;
import dev.rota.cli.command.catalogue.ModuleArchive;
import dev.rota.cli.command.catalogue.ModuleSource;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ModulesHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadTest {
    private final Harness rota = new Harness();

    @TempDir
    Path directory = Path.of("");

    @AfterEach
    void close() {
        rota.close();
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    @Test
    void theFilesOfADirectoryAreSentAsOneArchiveThatThePlanNames() throws IOException {
        file("mod_ping.beam", "ping");
        file(".hidden", "no");
        Files.createDirectory(directory.resolve("more"));

        Result result = rota.line("reload chat --from " + directory);

        assertThat(result.err()).isEmpty();
        assertThat(result.exitCode()).isZero();
        ModulesHeader header = rota.operator.request(ModulesHeader.class);
        assertThat(header.getCluster()).isEqualTo("chat");
        assertThat(header.getSizeBytes()).isEqualTo(rota.operator.received());
        assertThat(rota.operator.request(CreatePlanRequest.class).getReload().getArtifact())
                .isEqualTo(header.getSha256());
    }

    @Test
    void theSameFilesAreTheSameArchive() throws IOException {
        Path a = file("a.beam", "a".repeat(600));
        Path b = file("b.beam", "b");
        Path one = directory.resolve("one");
        Path two = directory.resolve("two");

        ModuleArchive.write(List.of(a, b), one);
        ModuleArchive.write(List.of(b, a), two);

        assertThat(one).hasSameBinaryContentAs(two);
    }

    @Test
    void aTarGzIsSentAsItIs() throws IOException {
        Path packed = file("new.tar.gz", "packed");

        rota.line("reload chat --from " + packed);

        assertThat(rota.operator.received()).isEqualTo(6);
        assertThat(rota.operator.request(ModulesHeader.class).getFileName()).isEqualTo("new.tar.gz");
    }

    @Test
    void anEarlierReloadIsNamedByItsIdUnlessAFileIsCalledLikeThat() throws IOException {
        rota.line("reload chat --from chat-7");

        assertThat(rota.operator.request(CreatePlanRequest.class).getReload().getRollout())
                .isEqualTo("chat-7");
        assertThat(ModuleSource.of(file("chat-7", "beam").toString()).rollout()).isEmpty();
        assertThat(ModuleSource.of("24.02-7").release()).isEqualTo("24.02-7");
    }

    @Test
    void applyStartsThePlanAndFollowsIt() {
        rota.operator.rollout(Samples.succeeded());

        Result result = rota.line("reload chat --modules mod_ping --apply");

        assertThat(result.exitCode()).isZero();
        assertThat(rota.operator.request(ApplyPlanRequest.class).getPlanId()).isNotEmpty();
        assertThat(result.out()).startsWith("plan ");
        assertThat(rota.line("restart chat --apply --output json").out()).startsWith("{");
    }

    @Test
    void anAgentThatDoesNotSayWhatItHasIsAProblem() {
        Result result = rota.line("nodes modules chat");

        assertThat(result.exitCode()).isEqualTo(7);
        assertThat(result.out()).contains("Problems");
    }

    @Test
    void whatMakesNoSenseIsRefusedBeforeAnythingIsSent() {
        for (String line : List.of(
                "reload chat --modules a --all-changed",
                "reload chat --modules a,a",
                "reload chat --from nothing-here",
                "reload chat --apply --dry-run",
                "restart chat --wait",
                "reload chat --at-close hold",
                "restart chat --no-wait",
                "reload chat --pause-after canary")) {
            assertThat(rota.line(line).exitCode()).as(line).isEqualTo(2);
        }
        assertThat(rota.operator.requests()).isEmpty();
    }
}
