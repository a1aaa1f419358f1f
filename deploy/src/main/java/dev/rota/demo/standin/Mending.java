package dev.rota.demo.standin;

import dev.rota.demo.Site;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Shell commands that repair injected faults. The demo runs them, or prints them for the user. */
public final class Mending {
    private static final Duration WITHIN = Duration.ofMinutes(1);

    private final Site site;
    private final List<String> commands = new ArrayList<>();

    public Mending(Site site) {
        this.site = site;
    }

    /** Adds the repair for an injected fault. The command must still work after the fault has taken effect. */
    public void add(String command) {
        commands.add(command);
    }

    /** All repairs as one shell command. */
    public String command() {
        return commands.isEmpty() ? "true" : String.join("; ", commands);
    }

    /** Runs the repairs and clears the list. */
    public void execute() throws IOException {
        try {
            site.processes()
                    .run(List.of("sh", "-ec", command()), site.directory(), WITHIN)
                    .orThrow(command());
            commands.clear();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + command(), e);
        }
    }
}
