package dev.rota.demo.console;

import dev.rota.internal.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Connects the user's shell to a demo that was left running. Printed commands refer to the work directory as {@code $DEMO}.
 *
 * @param directory the work directory
 */
public record UserShell(Path directory) {
    /**
     * Writes the file that exports {@code DEMO}, {@code PATH} and the given variables, and returns the command that sources it.
     *
     * @param rota the command that runs {@code rota}; it has several words if it must enter another network first
     */
    public String writeEnvironment(List<String> rota, Map<String, String> variables) throws IOException {
        Path bin = rota.size() == 1 ? Path.of(rota.get(0)).resolveSibling("") : writeWrapper(rota);
        List<String> lines = new ArrayList<>();
        lines.add("export DEMO=" + ShellWords.quote(directory.toString()));
        lines.add("export PATH=" + ShellWords.quote(bin.toString()) + ":\"$PATH\"");
        variables.forEach((name, value) -> lines.add("export " + name + "=" + ShellWords.quote(value)));
        return ". "
                + ShellWords.quote(
                        Files.write(directory.resolve("env.sh"), lines).toString());
    }

    /** Joins words into a command line. */
    public String line(List<String> words) {
        return words.stream().map(ShellWords::quote).map(this::abbreviate).collect(Collectors.joining(" "));
    }

    /** Replaces the work directory with {@code $DEMO}, unless single quotes could prevent its expansion. */
    public String abbreviate(String command) {
        return command.contains("'") ? command : command.replace(directory.toString(), "$DEMO");
    }

    private Path writeWrapper(List<String> rota) throws IOException {
        Path bin = Files.createDirectories(directory.resolve("user-bin"));
        String command = ShellWords.join(rota);
        Path wrapper = Files.writeString(bin.resolve("rota"), "#!/bin/sh\nexec " + command + " \"$@\"\n");
        Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwxr-xr-x"));
        return bin;
    }
}
