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
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a configured command as the coordinator's user, without a shell, and retains the start and end of its output. On
 * timeout, kills it and its descendants.
 */
final class CommandRunner {
    private static final String CUT = "... ";
    private static final long LOOK_MS = 10;
    private static final Logger LOG = LoggerFactory.getLogger(CommandRunner.class);

    private CommandRunner() {}

    /** Runs a check without proxy variables; it passes when its exit status is 0. {@code started} receives its pid. */
    static CheckResult run(Check.Run check, Duration timeout, LongConsumer started) {
        ProcessBuilder program = new ProcessBuilder(check.command());
        if (check.input().isEmpty()) {
            program.redirectInput(new File("/dev/null"));
        }
        program.environment().putAll(check.environment());
        program.environment().keySet().removeIf(ProxySettings::isVariable);
        return run(program, check.input(), timeout, started);
    }

    /**
     * Runs a command with additional environment variables.
     *
     * @param input at most 64 KB, the capacity of a pipe, because the program need not read it
     */
    static CheckResult run(List<String> command, Map<String, String> environment, String input, Duration timeout) {
        ProcessBuilder program = new ProcessBuilder(command);
        program.environment().putAll(environment);
        return run(program, input, timeout, pid -> {});
    }

    private static CheckResult run(ProcessBuilder program, String input, Duration timeout, LongConsumer started) {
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
            started.accept(process.pid());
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
        CommandOutput said = new CommandOutput();
        InputStream out = process.getInputStream();
        while (true) {
            boolean over = process.waitFor(LOOK_MS, TimeUnit.MILLISECONDS);
            said.read(out);
            if (over) {
                int status = process.exitValue();
                return result(status == 0 ? "" : "exit status " + status, said.text());
            }
            if (System.nanoTime() - end > 0) {
                return result("timed out after " + timeout.toMillis() + " ms", said.text());
            }
        }
    }

    /** {@code failure} is empty if the command has succeeded. */
    private static CheckResult result(String failure, String output) {
        String separator = failure.isEmpty() || output.isEmpty() ? "" : ": ";
        String quoted = failure.isEmpty() ? output : end(output.strip(), CheckResult.MAX_SAID - failure.length() - 2);
        return new CheckResult(failure.isEmpty(), failure + separator + quoted, Map.of(), output);
    }

    /** The last lines that fit, because the cause of a failure comes last. Of a line that is too long, the start says more. */
    private static String end(String output, int length) {
        if (output.length() <= length) {
            return output;
        }
        int lineEnd = output.indexOf('\n', output.length() - length + CUT.length() - 1);
        int from = (lineEnd < 0 ? output.lastIndexOf('\n') : lineEnd) + 1;
        return from == 0 ? output : CUT + output.substring(from);
    }

    private static void kill(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
