package dev.rota.agent.job.rehearsal;

import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.RunAs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares listings of rows: two from before the upgrade, and any from after it. A row that a mere restart changes is ignored, and so is an
 * added one. The listings can be larger than the memory, so coreutils sorts and compares them.
 */
final class RowComparison {
    private static final List<String> STEPS = List.of(
            "mv \"$0\" first",
            "comm -12 first \"$0\" > stable; rm first \"$0\"; [ -s stable ] || { echo 'no row is the same in both control runs'; exit 1; }",
            "comm -23 stable \"$0\" > lost; cut -f 1 lost | uniq -c | sed -n '1,10s/^ *\\([0-9]*\\) /\\1 in /p'");

    private int listings;

    /** Takes the next listing. From the third on, it returns how many rows were changed or removed in which tables, or "" if none was. */
    String add(Path listing, Duration limit) throws IOException, InterruptedException {
        String script = "cd \"${0%/*}\"; sort -S 32M -T . -o \"$0\" \"$0\"; " + STEPS.get(Math.min(listings++, 2));
        CommandRunner.Result result = CommandRunner.run(
                new CommandLine(
                        List.of("sh", "-ec", script, listing.toString()),
                        Map.of("LC_ALL", "C"),
                        Optional.empty(),
                        Optional.empty(),
                        RunAs.self()),
                limit);
        if (result.timedOut() || result.exit() != 0) {
            throw new IOException(
                    result.timedOut()
                            ? "the comparison timed out"
                            : result.output().strip());
        }
        return String.join(", ", result.output().lines().toList());
    }
}
