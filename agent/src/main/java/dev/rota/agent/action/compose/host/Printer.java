package dev.rota.agent.action.compose.host;

import dev.rota.agent.action.compose.rule.ImageSafety;
import java.util.function.Consumer;

/** A command's output. Everything may quote an image, so each call prints exactly one line, without control characters. */
public record Printer(Consumer<String> output, Consumer<String> errors) {
    public void line(String text) {
        output.accept(ImageSafety.printable(text));
    }

    public void pair(String name, String value) {
        line(name + "=" + value);
    }

    /** For what a script must not take for the command's result. */
    public void remark(String text) {
        errors.accept(ImageSafety.printable(text));
    }
}
