package dev.rota.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends real signals to a JVM of its own. */
class ReloadSignalTest {
    /** Prints the warning, then waits for one request. */
    public static final class Program {
        private Program() {}

        public static void main(String[] args) throws InterruptedException {
            ReloadSignal signal = ReloadSignal.install();
            System.out.println(signal.warning().orElse("ready"));
            signal.await();
            System.out.println("reload");
        }
    }

    @ParameterizedTest
    @CsvSource({"--default-signal=HUP, ready, HUP", "--ignore-signal=HUP, send SIGUSR1, USR1"})
    @Timeout(60)
    void aSignalRequestsAReloadInsteadOfEndingTheProcess(String disposition, String firstLine, String signal)
            throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process program = new ProcessBuilder(
                        "env", disposition, java, "-cp", System.getProperty("java.class.path"), Program.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (BufferedReader out = program.inputReader(StandardCharsets.UTF_8)) {
            assertThat(out.readLine()).contains(firstLine);

            Process kill = new ProcessBuilder("sh", "-c", "kill -s " + signal + " " + program.pid()).start();

            assertThat(kill.waitFor()).isZero();
            assertThat(out.readLine()).isEqualTo("reload");
            assertThat(program.waitFor()).isZero();
        } finally {
            program.destroyForcibly();
        }
    }
}
