package dev.rota.demo;

import dev.rota.demo.Processes.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A {@code rota} command that follows a rollout in the background. */
public final class Following {
    /** The exit code for a rollout that ended without success. */
    public static final int ENDED_BADLY = 6;

    /** The exit code for a rollout that waits for an operator. */
    public static final int HELD = 7;

    private static final List<Integer> ENDS = List.of(0, ENDED_BADLY, HELD);
    private static final int LINES_KEPT = 3;

    private final CompletableFuture<Outcome> command;

    private Following(CompletableFuture<Outcome> command) {
        this.command = command;
    }

    public static Following start(Installation rota, String... words) {
        return new Following(CompletableFuture.supplyAsync(() -> {
            try {
                return rota.rota(words);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted", e);
            }
        }));
    }

    public boolean ended() {
        return command.isDone();
    }

    /**
     * Whether the finished command reported a hold rather than success.
     *
     * @throws IOException if the command failed or is still running
     */
    public boolean held() throws IOException, InterruptedException {
        int exit = exit();
        if (exit == ENDED_BADLY) {
            throw new IOException("the rollout ended without success");
        }
        return exit == HELD;
    }

    /**
     * The finished command's exit code: 0 if the rollout succeeded, 6 if it ended otherwise, 7 if it is held.
     *
     * @throws IOException if the command failed or is still running
     */
    public int exit() throws IOException, InterruptedException {
        try {
            Outcome outcome = command.get(0, TimeUnit.MILLISECONDS);
            if (!ENDS.contains(outcome.exit())) {
                throw new IOException("rota exited with code " + outcome.exit() + ": " + lastLines(outcome.output()));
            }
            return outcome.exit();
        } catch (TimeoutException | ExecutionException e) {
            throw new IOException("rota could not be run: " + e, e);
        }
    }

    private static String lastLines(String output) {
        List<String> lines = output.lines().toList();
        return String.join(" | ", lines.subList(Math.max(0, lines.size() - LINES_KEPT), lines.size()));
    }
}
