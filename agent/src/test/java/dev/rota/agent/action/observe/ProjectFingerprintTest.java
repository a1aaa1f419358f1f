package dev.rota.agent.action.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProjectFingerprintTest {
    private static final String RESPONSE = """
            HTTP/1.0 200 OK\r
            \r
            [{"Id":"c1","Image":"wiki:1","ImageID":"sha256:aa","Labels":{"com.docker.compose.project.config_files":"DIR/compose.yaml",\
            "com.docker.compose.project.working_dir":"DIR"},"State":"running","Status":"Up 5 minutes (healthy)"},\
            {"Id":"c2","State":"exited","Status":"Exited (0) 2 days ago"}]
            """;

    @TempDir
    Path dir;

    @ParameterizedTest
    @CsvSource({
        "5 minutes, About an hour, true",
        "2 days, 3 weeks, true",
        "c1, c3, false",
        "sha256:aa, sha256:bb, false",
        "wiki:1, sha256:aa, false",
        "(healthy), (unhealthy), false",
        "(0), (1), false",
        "exited, paused, false"
    })
    void onlyTheAgeOfAContainerMayChange(String before, String after, boolean same) throws IOException {
        String changed = fingerprint(RESPONSE.replace(before, after)).orElseThrow();

        assertThat(changed.equals(fingerprint(RESPONSE).orElseThrow())).isEqualTo(same);
    }

    @ParameterizedTest
    @ValueSource(strings = {"compose.yaml", ".env"})
    void anEditOfTheProjectsFilesIsAChange(String name) throws IOException {
        Path file = Files.createFile(dir.resolve(name));
        Optional<String> before = fingerprint(RESPONSE);

        Files.setLastModifiedTime(file, FileTime.fromMillis(1000));

        assertThat(fingerprint(RESPONSE)).isPresent().isNotEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"5 minutes, 20 seconds", "200 OK, 500 Error", "running, exited", "'}]', ''"})
    void aRestartAnErrorOrAPartialResponseIsADoubt(String before, String after) throws IOException {
        assertThat(fingerprint(RESPONSE.replace(before, after))).isEmpty();
    }

    @Test
    void anEngineThatIsAbsentOrSilentIsADoubt() throws IOException {
        assertThat(ask()).isEmpty();
        try (ServerSocketChannel silent = listen()) {
            assertThat(silent.isOpen()).isTrue();
            assertThat(ask()).isEmpty();
        }
    }

    @Test
    void aClientThatMayUseAnotherEngineIsADoubt() throws IOException {
        Files.writeString(dir.resolve("config.json"), "{\"currentContext\": \"rootless\"}");

        assertThat(fingerprint(RESPONSE)).isEmpty();
    }

    private Optional<String> fingerprint(String response) throws IOException {
        try (ServerSocketChannel server = listen()) {
            new Thread(() -> {
                        try (SocketChannel client = server.accept()) {
                            client.read(ByteBuffer.allocate(4096));
                            client.write(StandardCharsets.UTF_8.encode(response.replace("DIR", dir.toString())));
                        } catch (IOException closed) {
                            // No request came.
                        }
                    })
                    .start();
            return ask();
        }
    }

    private ServerSocketChannel listen() throws IOException {
        Files.deleteIfExists(dir.resolve("socket"));
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(dir.resolve("socket")));
    }

    private Optional<String> ask() {
        return new ProjectFingerprint(dir.resolve("socket"), dir.resolve("config.json")).of("wiki");
    }
}
