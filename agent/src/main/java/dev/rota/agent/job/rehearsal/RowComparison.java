package dev.rota.agent.job.rehearsal;

import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.RunAs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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
    /** The fact that names the tables which have rows, but none that the new release wrote. */
    static final String UNWRITTEN = "rehearsal.left_out.tables";

    private static final String LOST =
            "comm -23 stable \"$0\" > lost; cut -f 1 lost | uniq -c | sed -n '1,10s/^ *\\([0-9]*\\) /\\1 in /p'";
    private static final List<String> STEPS = List.of(
            "mv \"$0\" first",
            "comm -12 first \"$0\" > stable; rm first; mv \"$0\" before; [ -s stable ] || { echo 'no row is the same in both control runs'; exit 1; }",
            LOST + "; comm -13 before \"$0\" | cut -f 1 | uniq > written"
                    + "; cut -f 1 before | uniq | comm -23 - written > unwritten; rm before",
            LOST);
    private static final int NAMED_TABLES = 15;

    private int listings;

    /**
     * Takes the next listing, and returns facts. From the third on, {@link StageWorker#LISTING} says how many rows were changed or removed in
     * which tables, and is empty if none was. The third may also have {@link #UNWRITTEN}.
     */
    Map<String, String> add(Path listing, Duration limit) throws IOException, InterruptedException {
        int step = Math.min(listings++, STEPS.size() - 1);
        String script = "cd \"${0%/*}\"; sort -S 32M -T . -o \"$0\" \"$0\"; " + STEPS.get(step);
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
        String lost = String.join(", ", result.output().lines().toList());
        List<String> tables = step == 2
                ? new String(Files.readAllBytes(listing.resolveSibling("unwritten")), StandardCharsets.UTF_8)
                        .lines()
                        .toList()
                : List.of();
        return tables.isEmpty()
                ? Map.of(StageWorker.LISTING, lost)
                : Map.of(
                        StageWorker.LISTING,
                        lost,
                        UNWRITTEN,
                        "tables with rows that the new release never wrote to: "
                                + ControlComparison.some(tables, NAMED_TABLES, ", "));
    }
}
