package dev.rota.agent.exec;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs short commands synchronously. On timeout, kills the command and the processes it started. */
public final class CommandRunner {
    /** Output beyond this limit is read and discarded. */
    private static final int MAX_OUTPUT_BYTES = 1024 * 1024;

    /** A pipe holds this much, so writing cannot block on a command that does not read. */
    private static final int MAX_STDIN_BYTES = 64 * 1024;

    private static final long POLL_MS = 5;
    private static final int DRAIN_READS = 64;
    private static final Duration GRACE = Duration.ofMillis(200);

    private CommandRunner() {}

    /**
     * The result of a command.
     *
     * @param exit the exit code; meaningless after a timeout
     * @param output standard output and standard error, interleaved
     * @param truncated whether the output reached the limit, so that its end may be missing
     */
    public record Result(int exit, String output, boolean timedOut, boolean truncated) {}

    /**
     * Runs a command until it exits, or kills its process group at the time limit. Does not wait for processes that the command leaves in
     * the background.
     *
     * @throws IOException if it cannot be started
     */
    public static Result run(CommandLine command, Duration limit) throws IOException, InterruptedException {
        return run(command, limit, true);
    }

    /** Like {@link #run}, for output in which every line counts. Standard error replaces it if the command fails, and is dropped otherwise. */
    public static Result list(CommandLine command, Duration limit) throws IOException, InterruptedException {
        return run(command, limit, false);
    }

    private static Result run(CommandLine command, Duration limit, boolean interleaved)
            throws IOException, InterruptedException {
        byte[] input = command.stdin().orElse("").getBytes(StandardCharsets.UTF_8);
        if (input.length > MAX_STDIN_BYTES) {
            throw new IOException("its standard input has more than " + MAX_STDIN_BYTES + " bytes; use a file");
        }
        List<String> argv = new ArrayList<>(List.of("setsid"));
        argv.addAll(command.user().wrap(command.argv()));
        ProcessBuilder builder = new ProcessBuilder(argv)
                .directory(new File(command.workingDirectory()))
                .redirectErrorStream(interleaved);
        if (command.stdin().isEmpty()) {
            builder.redirectInput(new File("/dev/null"));
        }
        Map<String, String> environment = builder.environment();
        Map<String, String> own = Environment.of(command, Map.copyOf(environment));
        environment.clear();
        environment.putAll(own);
        Process process = builder.start();
        try {
            feed(process, input);
            return await(process, limit);
        } finally {
            process.destroyForcibly();
        }
    }

    private static void feed(Process process, byte[] input) {
        try (OutputStream stdin = process.getOutputStream()) {
            stdin.write(input);
        } catch (IOException e) {
            // The command exited without reading. Its exit code reports any failure.
        }
    }

    private static Result await(Process process, Duration limit) throws IOException, InterruptedException {
        ByteArrayOutputStream kept = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        InputStream output = process.getInputStream();
        long end = System.nanoTime() + limit.toNanos();
        boolean ended = false;
        while (!ended) {
            ended = process.waitFor(POLL_MS, TimeUnit.MILLISECONDS);
            drain(output, kept);
            drain(process.getErrorStream(), errors);
            if (!ended && System.nanoTime() - end >= 0) {
                Signals.endGroup(process.pid(), GRACE);
                drain(output, kept);
                return new Result(-1, text(kept), true, kept.size() == MAX_OUTPUT_BYTES);
            }
        }
        int exit = process.exitValue();
        return new Result(
                exit, text(exit != 0 && errors.size() > 0 ? errors : kept), false, kept.size() == MAX_OUTPUT_BYTES);
    }

    private static void drain(InputStream in, ByteArrayOutputStream kept) throws IOException {
        byte[] buffer = new byte[8192];
        // Bounded, so that endless output cannot postpone the timeout check.
        for (int i = 0; i < DRAIN_READS && in.available() > 0; i++) {
            int n = in.read(buffer, 0, Math.min(in.available(), buffer.length));
            if (n < 0) {
                return;
            }
            kept.write(buffer, 0, Math.min(n, MAX_OUTPUT_BYTES - kept.size()));
        }
    }

    private static String text(ByteArrayOutputStream bytes) {
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
