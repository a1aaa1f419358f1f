package dev.rota.demo;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The process behind {@code demo.sh}, {@code crash.sh} and {@code chaos.sh}: its options, exit codes, work directory and clean-up. */
public final class Harness {
    /** The exit code when the product is unavailable on this machine. */
    public static final int UNAVAILABLE = 77;

    private static final int USAGE = 2;

    private final String name;
    private final Path repository;
    private @Nullable WorkDirectory work;
    private @Nullable Stage stage;
    private boolean removeFiles;
    private boolean stopping;

    /** One of the three programs. */
    public interface Program {
        int run(Harness harness, List<String> arguments)
                throws IOException, InterruptedException, Unavailable, UsageException;
    }

    private Harness(String name, Path repository) {
        this.name = name;
        this.repository = repository;
    }

    /** Runs a program and returns its exit code. The first argument is the repository. Clean-up happens when the JVM exits. */
    public static int run(String name, String[] args, Program program) throws InterruptedException {
        Harness harness = new Harness(name, Path.of(args[0]));
        Runtime.getRuntime().addShutdownHook(new Thread(harness::cleanUp, "clean-up"));
        try {
            return program.run(harness, List.of(args).subList(1, args.length));
        } catch (UsageException e) {
            harness.warn(e.getMessage());
            harness.warn("deploy/" + name + ".sh --help lists the options");
            return USAGE;
        } catch (Unavailable e) {
            harness.removeFilesAtExit();
            harness.warn(e.getMessage());
            return UNAVAILABLE;
        } catch (IOException | RuntimeException e) {
            harness.warn(e.getMessage());
            return 1;
        }
    }

    /** Sets the fields that have picocli's annotations, and returns their object. */
    public static <T> T parse(T options, List<String> arguments) throws UsageException {
        if (arguments.stream().anyMatch(word -> word.isBlank() || word.matches("--[\\w-]+=\\s*"))) {
            throw new UsageException("an argument is empty: " + arguments);
        }
        try {
            new CommandLine(options)
                    .setExpandAtFiles(false)
                    .setOverwrittenOptionsAllowed(true)
                    .parseArgs(arguments.toArray(String[]::new));
            return options;
        } catch (CommandLine.ParameterException e) {
            throw new UsageException(e.getMessage(), e);
        }
    }

    public Path repository() {
        return repository;
    }

    /** The work directory, which the first call creates. */
    public synchronized Path directory() throws IOException {
        if (work == null) {
            work = WorkDirectory.create();
        }
        return work.path();
    }

    /** Closes the previous stage. The new one is closed at exit, also after a signal. */
    public synchronized <S extends Stage> S use(S next) throws IOException {
        if (stopping) {
            throw new IOException("everything is being stopped");
        }
        closeStage();
        stage = next;
        return next;
    }

    /** Ends the processes of the current stage. */
    public synchronized void closeStage() {
        if (stage != null) {
            stage.close();
        }
    }

    /** By default the work directory is kept, so that a failure can be examined. */
    public synchronized void removeFilesAtExit() {
        removeFiles = true;
    }

    /** Leaves the processes and files to the user. */
    synchronized void leaveRunning() {
        stage = null;
        work = null;
    }

    /** Whether a signal has started the clean-up. */
    synchronized boolean stopping() {
        return stopping;
    }

    /** Prints a line after the program's name. */
    public void say(String line) {
        System.out.println(name + ": " + line);
    }

    private void warn(@Nullable String line) {
        System.err.println(name + ": " + line);
    }

    private synchronized void cleanUp() {
        stopping = true;
        closeStage();
        try {
            if (work != null && removeFiles) {
                work.remove();
            } else if (work != null) {
                warn(work.describe());
            }
        } catch (IOException e) {
            warn("cannot remove the work directory: " + e);
        }
    }
}
