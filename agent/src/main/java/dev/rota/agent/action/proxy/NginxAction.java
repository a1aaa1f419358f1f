package dev.rota.agent.action.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rota.agent.action.api.Action;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.OutputExpectations;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.action.ProxyState;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import dev.rota.file.DurableFiles;
import dev.rota.input.InputFiles;
import dev.rota.internal.ProcessTable;
import dev.rota.internal.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Edits a file that nginx includes, tests the configuration and reloads it. If the test fails, restores the file
 * without reloading. Completes when the old workers have finished their requests and exited.
 */
public final class NginxAction implements Action<Work.Nginx> {
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(30);
    private static final Duration LOOK_EVERY = Duration.ofMillis(20);
    private static final Set<PosixFilePermission> MODE = PosixFilePermissions.fromString("rw-r--r--");
    private static final int MAX_FILE_BYTES = 4 << 20;
    private static final String WORKER = "nginx: worker process";
    private static final String LEAVING = WORKER + " is shutting down";

    @Override
    public ActionResult perform(Work.Nginx work, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        Instant begun = task.context().clock().instant();
        editAndTest(work, task);
        List<Worker> old = workers();
        CommandRunner.Result reload = nginx(work, task, "-s", "reload");
        if (reload.exit() != 0 || reload.timedOut()) {
            throw new ActionFailure(
                    StepCode.EXIT_STATUS,
                    "nginx was not reloaded: " + OutputExpectations.excerpt(reload.output()),
                    reload.output());
        }
        awaitEnd(old, task.deadline());
        Instant end = task.context().clock().instant();
        return new ActionResult(end, Duration.between(begun, end).toMillis(), Map.of(), "");
    }

    @Override
    public List<String> preview(Work.Nginx work) {
        return List.of(
                work.describe(),
                "by " + work.file() + ", then " + ShellWords.join(work.program()) + " -t and -s reload");
    }

    /**
     * The original text is kept in the action's own directory until the test has run. It therefore survives a crash of
     * the agent, and no other step can restore it.
     */
    private static void editAndTest(Work.Nginx work, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        Path named = Path.of(work.file());
        Path file = Files.exists(named) ? named.toRealPath() : named;
        Path original = task.directory().resolve("nginx-original");
        String found = read(file);
        String wanted = edited(found, work);
        FileTrees.sweep(file);
        if (!found.equals(wanted)) {
            DurableFiles.directories(task.directory());
            DurableFiles.write(original, found.getBytes(ISO_8859_1));
            // For the operator only: Rota cannot know how old this copy is, and never reads it.
            replace(named.resolveSibling("." + named.getFileName() + ".previous"), found);
            replace(file, wanted);
        }
        CommandRunner.Result test = nginx(work, task, "-t");
        boolean refused = test.exit() != 0 || test.timedOut();
        String outcome = "was restored";
        if (refused && Files.exists(original)) {
            if (read(file).equals(edited(read(original), work))) {
                replace(file, read(original));
            } else {
                outcome = "was not restored, because something else has changed it";
            }
        }
        Files.deleteIfExists(original);
        if (refused) {
            throw new ActionFailure(
                    StepCode.EXIT_STATUS,
                    "nginx rejected its configuration, and " + named + " " + outcome + ": "
                            + OutputExpectations.excerpt(test.output()),
                    test.output());
        }
    }

    private static String edited(String text, Work.Nginx work) throws ActionFailure {
        return work.page().isPresent()
                ? page(asBytes(work.page().get()), work.state())
                : servers(text, asBytes(work.server().orElse("")), work);
    }

    /** One character per byte, so that comments in any encoding survive. */
    private static String read(Path file) throws IOException {
        return Files.notExists(file) ? "" : new String(InputFiles.bytes(file, MAX_FILE_BYTES), ISO_8859_1);
    }

    private static String asBytes(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    private static void replace(Path file, String text) throws IOException {
        Path fresh = FileTrees.beside(file);
        DurableFiles.write(fresh, text.getBytes(ISO_8859_1));
        Files.setPosixFilePermissions(fresh, Files.exists(file) ? Files.getPosixFilePermissions(file) : MODE);
        DurableFiles.move(fresh, file);
    }

    /**
     * The directives for a {@code server} block. In maintenance, every request gets the page with status 503, so that clients do not
     * mistake it for the service. A named location would reject POST requests.
     */
    private static String page(String page, ProxyState state) {
        return state == ProxyState.READY ? "# Written by Rota: no maintenance.\n" : """
                # Written by Rota: maintenance.
                error_page 503 /rota-maintenance;
                location = /rota-maintenance {
                    internal;
                    default_type text/html;
                    alias "%s";
                }
                if ($uri != /rota-maintenance) {
                    return 503;
                }
                """.formatted(page);
    }

    /** Adds or removes {@code down} on the server's line of an {@code upstream} block, and preserves all other text. */
    private static String servers(String text, String server, Work.Nginx work) throws ActionFailure {
        Matcher line = Pattern.compile("(?md)^(\\s*server\\s+" + Pattern.quote(server) + ")((?:\\s[^;#\\n]*)?);")
                .matcher(text);
        if (!line.find()) {
            throw new ActionFailure(
                    StepCode.BAD_PATH, work.file() + " has no line 'server " + server + ";' that could be changed");
        }
        boolean down = work.state() != ProxyState.READY;
        return line.replaceAll(found -> {
            String options = found.group(2).replaceAll("\\s+down\\b", "").stripTrailing();
            return Matcher.quoteReplacement(found.group(1) + options + (down ? " down;" : ";"));
        });
    }

    /** Runs nginx as the agent's user, because it is a system service. */
    private static CommandRunner.Result nginx(Work.Nginx work, ActionTask task, String... arguments)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(work.program());
        words.addAll(List.of(arguments));
        return CommandRunner.run(
                CommandLine.of(words, RunAs.self()), task.deadline().remaining(COMMAND_LIMIT));
    }

    /** A worker and its master process. A host may run several masters. */
    private record Worker(long pid, long master) {}

    private static List<Worker> workers() {
        return ProcessTable.all().stream()
                .filter(p -> p.text().strip().equals(WORKER))
                .map(p -> new Worker(p.pid(), ProcessTable.parent(p.pid()).orElse(0)))
                .toList();
    }

    private static void awaitEnd(List<Worker> old, Deadline deadline) throws ActionFailure, InterruptedException {
        Optional<Long> master = Optional.empty();
        while (true) {
            List<ProcessTable.Running> all = ProcessTable.all();
            List<Long> leaving = all.stream()
                    .filter(p -> p.text().startsWith(LEAVING))
                    .map(ProcessTable.Running::pid)
                    .toList();
            List<Long> there = all.stream().map(ProcessTable.Running::pid).toList();
            if (master.isEmpty()) {
                // The first worker to shut down identifies the master that is reloading.
                master = old.stream()
                        .filter(w -> leaving.contains(w.pid()) || !there.contains(w.pid()))
                        .map(Worker::master)
                        .findFirst();
            }
            Optional<Long> ours = master;
            long left = old.stream()
                    .filter(w -> ours.isEmpty() || ours.get() == w.master())
                    .filter(w -> there.contains(w.pid()))
                    .count();
            if (left == 0) {
                return;
            }
            if (deadline.passed()) {
                throw new ActionFailure(
                        StepCode.NOT_PROVEN,
                        left + " nginx workers still serve connections from before the change;"
                                + " set worker_shutdown_timeout to limit this");
            }
            deadline.pause(LOOK_EVERY);
        }
    }
}
