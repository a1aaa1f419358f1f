package dev.rota.coordinator.check;

import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.CheckResult;
import dev.rota.net.ProxySettings;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a configured command as the coordinator's user, without a shell, and retains the start of its output. On
 * timeout, kills it and its descendants.
 */
final class CommandRunner {
    private static final int MAX_BYTES = 256 * 1024;
    private static final long LOOK_MS = 10;
    private static final Logger LOG = LoggerFactory.getLogger(CommandRunner.class);

    private CommandRunner() {}

    /** Runs a check without input or proxy variables; it passes when its exit status is 0. */
    static CheckResult run(Check.Run check, Duration timeout) {
        ProcessBuilder program = new ProcessBuilder(check.command()).redirectInput(new File("/dev/null"));
        program.environment().putAll(check.environment());
        program.environment().keySet().removeIf(ProxySettings::isVariable);
        return run(program, "", timeout);
    }

    /**
     * Runs a command with additional environment variables.
     *
     * @param input at most 64 KB, the capacity of a pipe, because the program need not read it
     */
    static CheckResult run(List<String> command, Map<String, String> environment, String input, Duration timeout) {
        ProcessBuilder program = new ProcessBuilder(command);
        program.environment().putAll(environment);
        return run(program, input, timeout);
    }

    private static CheckResult run(ProcessBuilder program, String input, Duration timeout) {
        // The launcher replaces an unusable locale for the JVM only.
        String locale = program.environment().remove("ROTA_ORIGINAL_LC_ALL");
        if (locale != null) {
            program.environment().compute("LC_ALL", (name, replaced) -> locale.isEmpty() ? null : locale);
        }
        long end = System.nanoTime() + timeout.toNanos();
        Process process;
        try {
            process = program.redirectErrorStream(true).start();
        } catch (IOException e) {
            return new CheckResult(false, "cannot run the command: " + e.getMessage());
        }
        try {
            give(input, process);
            return answer(process, end, timeout);
        } catch (IOException e) {
            return new CheckResult(false, "cannot read the command's output: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new CheckResult(false, "the coordinator is shutting down");
        } finally {
            kill(process);
        }
    }

    private static void give(String input, Process process) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.debug("a command did not read its input", e);
        }
    }

    /** Never waits for output: a child that outlives the command may keep it open. */
    private static CheckResult answer(Process process, long end, Duration timeout)
            throws IOException, InterruptedException {
        StringBuilder said = new StringBuilder();
        InputStream out = process.getInputStream();
        while (true) {
            boolean over = process.waitFor(LOOK_MS, TimeUnit.MILLISECONDS);
            read(out, said);
            if (over) {
                int status = process.exitValue();
                return result(status == 0 ? "" : "exit status " + status, said.toString());
            }
            if (System.nanoTime() - end > 0) {
                return result("timed out after " + timeout.toMillis() + " ms", said.toString());
            }
        }
    }

    /** {@code failure} is empty if the command has succeeded. */
    private static CheckResult result(String failure, String output) {
        String separator = failure.isEmpty() || output.isEmpty() ? "" : ": ";
        return new CheckResult(failure.isEmpty(), failure + separator + output, Map.of(), output);
    }

    private static void read(InputStream out, StringBuilder said) throws IOException {
        for (int there = out.available(); there > 0; there = out.available()) {
            byte[] bytes = out.readNBytes(Math.min(there, MAX_BYTES));
            if (said.length() < MAX_BYTES) {
                said.append(new String(bytes, StandardCharsets.UTF_8));
            }
        }
    }

    private static void kill(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
