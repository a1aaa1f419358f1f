package dev.rota.internal.restic;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.rota.secret.Redactor;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the program restic on one repository. An interrupt ends the program. Messages contain no secret. */
final class ResticProgram {
    private static final int EXIT_LOCKED = 11;
    private static final int MAX_ERRORS = 200;
    private static final int MAX_CAUSE = 300;

    private final String repository;
    private final Map<String, String> environment;
    private final Redactor redactor;
    private final List<String> command;

    /** restic has ended with an error. */
    static class FailedException extends IOException {
        private static final long serialVersionUID = 1L;

        FailedException(String message) {
            super(message);
        }
    }

    /** Another process holds a lock that conflicts. */
    static final class LockedException extends IOException {
        private static final long serialVersionUID = 1L;

        LockedException(String message) {
            super(message);
        }
    }

    /**
     * One run.
     *
     * @param output receives the lines of standard output, on another thread
     * @param running is called every second
     */
    record Call(
            List<String> arguments,
            File directory,
            Duration limit,
            Consumer<String> output,
            Consumer<Process> running) {
        Call(List<String> arguments, Duration limit, Consumer<String> output) {
            this(arguments, new File("/"), limit, output, process -> {});
        }
    }

    ResticProgram(String repository, Map<String, String> environment, Redactor redactor, List<String> command) {
        this.repository = repository;
        this.environment = environment;
        this.redactor = redactor;
        this.command = command;
    }

    /** Returns whether restic has printed warnings. */
    boolean run(Call call) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(Stream.of(command, call.arguments())
                        .flatMap(List::stream)
                        .toList())
                .directory(call.directory());
        builder.environment().keySet().removeIf(name -> name.startsWith("RESTIC_"));
        builder.environment().putAll(environment);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new IOException("restic cannot be run; install it, for example with: apt-get install restic", e);
        }
        try {
            process.getOutputStream().close();
            List<String> errors = new CopyOnWriteArrayList<>();
            List<Thread> readers =
                    List.of(read(process.getInputStream(), call.output()), read(process.getErrorStream(), line -> {
                        errors.add(line);
                        if (errors.size() > MAX_ERRORS) {
                            errors.remove(1);
                        }
                    }));
            long end = System.nanoTime() + call.limit().toNanos();
            while (!process.waitFor(1, TimeUnit.SECONDS)) {
                if (System.nanoTime() - end > 0) {
                    throw new IOException(repository + " did not answer within "
                            + call.limit().toSeconds() + " s" + (errors.isEmpty() ? "" : ": " + cause(errors)));
                }
                call.running().accept(process);
            }
            for (Thread reader : readers) {
                reader.join();
            }
            requireSuccess(process.exitValue(), errors);
            return !errors.isEmpty();
        } finally {
            process.destroy();
            if (!process.waitFor(5, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        }
    }

    private void requireSuccess(int exit, List<String> errors) throws IOException {
        // Before version 0.17, restic has no exit code for this.
        boolean locked = exit == EXIT_LOCKED
                || (exit != 0 && errors.stream().anyMatch(line -> line.contains("repository is already locked")));
        if (locked) {
            throw new LockedException(repository + " is locked by another program; see 'restic list locks'");
        } else if (exit != 0) {
            throw new FailedException(
                    repository + ": " + (errors.isEmpty() ? "restic exited with code " + exit : cause(errors)));
        }
    }

    /** Empty if the line is no JSON. */
    static JsonObject message(String line) {
        try {
            return JsonParser.parseString(line.substring(Math.max(0, line.indexOf('{'))))
                    .getAsJsonObject();
        } catch (JsonParseException | IllegalStateException notJson) {
            return new JsonObject();
        }
    }

    private static Thread read(InputStream stream, Consumer<String> lines) {
        Thread thread = new Thread(
                () -> {
                    try (BufferedReader reader =
                            new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
                        for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                            if (!line.isBlank()) {
                                lines.accept(line);
                            }
                        }
                    } catch (IOException ended) {
                        // The exit code or the time limit reports it.
                    }
                },
                "restic-output");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** The fatal error, or else the last line. */
    private String cause(List<String> errors) {
        List<String> texts = errors.stream()
                .map(line -> message(line).has("message")
                        ? message(line).get("message").getAsString()
                        : line)
                .flatMap(String::lines)
                .toList();
        String line = texts.stream()
                .filter(text -> text.contains("Fatal: "))
                .findFirst()
                .orElse(errors.get(errors.size() - 1));
        // A last line such as "There were 42 errors" names no cause.
        String first = texts.indexOf(line) > 0 ? "; it began with: " + texts.get(0) : "";
        String cause = redactor.text((line + first)
                .replace("Fatal: ", "")
                .replaceAll("\\p{Cntrl}(\\[\\w+K)?", "")
                .strip());
        boolean unopened = texts.stream().anyMatch(text -> text.startsWith("Is there a repository"));
        return cause.substring(0, Math.min(cause.length(), MAX_CAUSE))
                + (unopened ? " (a new repository needs 'restic init')" : "");
    }
}
