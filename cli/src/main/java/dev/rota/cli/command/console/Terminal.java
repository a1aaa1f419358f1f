package dev.rota.cli.command.console;

/**
 * The size of standard output and whether it is interactive.
 *
 * @param interactive true for a terminal, false for a file or pipe
 * @param columns its width
 * @param rows its height
 */
public record Terminal(boolean interactive, int columns, int rows) {
    public static final Terminal NONE = new Terminal(false, 80, 24);
}
