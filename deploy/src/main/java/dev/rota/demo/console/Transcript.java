package dev.rota.demo.console;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The demo's output. The short form prints the main events and keeps the details for a failure; the verbose form prints both. */
public final class Transcript {
    /** The documented columns of {@code rota rollouts watch} for a turn that has ended; the group is node, subject and outcome. */
    private static final Pattern TURN_ENDED = Pattern.compile("\\S+ +(\\S+ +turn +(?:done|skipped|rolled back))( .*)?");

    private static final int LINES_AFTER_FAILURE = 80;

    private final PrintStream out;
    private final boolean verbose;
    private final List<String> lines = new ArrayList<>();
    private final Set<String> endedTurns = new HashSet<>();

    public Transcript(PrintStream out, boolean verbose) {
        this.out = out;
        this.verbose = verbose;
    }

    /** Adds a line that is always printed. */
    public void story(String line) {
        add(line, true);
    }

    /** Adds a line that only the verbose form prints. */
    public void detail(String line) {
        add(line, false);
    }

    /** Adds a command of {@code rota}, and returns the consumer of its output. */
    public Consumer<String> command(List<String> words) {
        String command = String.join(" ", words);
        boolean applies = command.startsWith("apply ");
        boolean watches = command.startsWith("rollouts watch ");
        add("$ rota " + command, applies || (command.startsWith("rollouts ") && !watches));
        if (applies) {
            endedTurns.clear();
        }
        if (applies || watches) {
            return this::progress;
        }
        return command.startsWith("plan show ") ? this::story : this::detail;
    }

    /** After a failure: saves the verbose form, and prints its end unless it was printed already. */
    public void diagnose(Path file) {
        if (verbose || lines.isEmpty()) {
            return;
        }
        out.println("demo: the run failed; its verbose output ends with:");
        lines.subList(Math.max(0, lines.size() - LINES_AFTER_FAILURE), lines.size())
                .forEach(line -> out.println("  | " + line));
        try {
            Files.write(file, lines);
            out.println("demo: the full output is in " + file);
        } catch (IOException e) {
            out.println("demo: cannot save the full output: " + e.getMessage());
        }
    }

    /** A watch that follows a hold repeats the turns that ended before it. */
    private void progress(String line) {
        Matcher turn = TURN_ENDED.matcher(line);
        add(line, turn.matches() && endedTurns.add(turn.group(1)));
    }

    private void add(String line, boolean story) {
        lines.add(line);
        if (story || verbose) {
            out.println(line);
        }
    }
}
