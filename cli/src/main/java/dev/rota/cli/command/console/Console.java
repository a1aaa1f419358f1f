package dev.rota.cli.command.console;

import com.google.protobuf.Message;
import dev.rota.cli.view.Json;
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
    private boolean reportsChange;
    private boolean changed;
    private boolean hasDocument;

    public Console(PrintWriter out, PrintWriter err, Terminal terminal, Supplier<Page> page) {
        this.out = out;
        this.err = err;
        this.terminal = terminal;
        this.page = page;
    }

    /** A console that shows scheduled times in another zone. */
    public Console in(ZoneId zone) {
        return new Console(out, err, terminal, () -> page.get().in(zone));
    }

    public Page page() {
        return page.get();
    }

    public Terminal terminal() {
        return terminal;
    }

    /** Writes to standard output and flushes. */
    public void print(String text) {
        out.print(text);
        out.flush();
    }

    /** Prints the command's only JSON document. */
    public void document(Message message) {
        hasDocument = true;
        json(Json.document(message));
    }

    /** Whether standard output has a document that nothing may follow. */
    public boolean hasDocument() {
        return hasDocument;
    }

    /** Prints a JSON document on one line. */
    public void line(Message message) {
        json(Json.line(message));
    }

    private void json(String text) {
        print(reportsChange ? Json.withChanged(text, changed) : text);
    }

    /** Makes JSON output say what {@link #changed} has recorded. */
    public void reportChange() {
        reportsChange = true;
    }

    /** Records whether the command changes something. */
    public void changed(boolean value) {
        changed = value;
    }

    /** Writes a diagnostic line to standard error. */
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

    /** Whether standard output is closed, as when it was piped into {@code head}. */
    public boolean abandoned() {
        return out.checkError();
    }

    /** A progress line on standard error. */
    public ProgressLine progressLine() {
        return new ProgressLine(err, terminal);
    }

    /** A screen that is redrawn in place. */
    public Screen screen() {
        return new Screen(out);
    }
}
