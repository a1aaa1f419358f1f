package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

/** Runs a script with Rota's programs on its path, and free ports in {@code PORT} and {@code PORTS}. It must succeed. */
final class Bash {
    private static final String PRELUDE = """
            set -ex
            export ROTA_IDENTITY=$PWD/admin
            exits() { expected=$1; shift; code=0; "$@" || code=$?; [ "$code" = "$expected" ]; }
            eventually() ( set +x; for _ in $(seq 600); do ! "$@" || exit 0; sleep 0.2; done; exit 1; )
            """;

    private Bash() {}

    static String run(Path dir, Duration limit, String script) throws IOException, InterruptedException {
        Ports ports = new Ports();
        StringBuilder free = new StringBuilder("PORT=" + ports.next() + " PORTS=(");
        for (int i = 0; i < 6; i++) {
            free.append(ports.next()).append(' ');
        }
        Files.writeString(dir.resolve("script"), free + ")\n" + PRELUDE + script);
        Path output = dir.resolve("output");
        ProcessBuilder builder = new ProcessBuilder("timeout", String.valueOf(limit.toSeconds()), "bash", "script")
                .directory(dir.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().retainAll(Set.of("JAVA_HOME"));
        builder.environment()
                .put("PATH", System.getProperty("rota.repository") + "/deploy/bin:" + System.getenv("PATH"));
        int exit = builder.start().waitFor();
        assertThat(exit).as(Files.readString(output)).isZero();
        return Files.readString(output);
    }
}
