package dev.rota.cli.command.console;

import dev.rota.cli.view.layout.Page;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.Supplier;

/** Standard output and error, with the terminal and page settings for views. */
public final class Console {
    private final PrintWriter out;
    private final PrintWriter err;
    private final Terminal terminal;
    private final Supplier<Page> page;

    public Console(PrintWriter out, PrintWriter err, Terminal terminal, Supplier<Page> page) {
        this.out = out;
        this.err = err;
        this.terminal = terminal;
        this.page = page;
    }

    /** The same for a reader who plans by other clocks. */
    public Console in(ZoneId zone) {
        return new Console(out, err, terminal, () -> page.get().in(zone));
    }

    /** The page as it is at this moment. */
    public Page page() {
        return page.get();
    }

    public Terminal terminal() {
        return terminal;
    }

    /** Writes an answer, at once. */
    public void print(String text) {
        out.print(text);
        out.flush();
    }

    /** Writes one line about the command itself rather than its answer. */
    public void note(String line) {
        err.println(line);
        err.flush();
    }

    /** Asks a question on standard error. Only "yes" or "y", in any case, confirms. */
    public boolean confirm(String question, Input input) throws InterruptedException {
        return ask(question + " [y/N]", input).matches("(?i)y|yes");
    }

    /** Asks a question on standard error. The answer is stripped, and empty at the end of the input. */
    public String ask(String question, Input input) throws InterruptedException {
        err.print(question + " ");
        err.flush();
        Optional<String> answer = Optional.empty();
        try {
            answer = input.readLine();
            return answer.orElse("").strip();
        } finally {
            if (answer.isEmpty()) {
                // The terminal echoed no newline.
                note("");
            }
        }
    }

    /** Whether nobody reads the answers any more, as when the output was piped into {@code head}. */
    public boolean abandoned() {
        return out.checkError();
    }

    /** A line that is overwritten while something goes on; writes nothing unless a person looks. */
    public ProgressLine progressLine() {
        return new ProgressLine(err, terminal);
    }

    /** A screen that is redrawn in place. */
    public Screen screen() {
        return new Screen(out);
    }
}
