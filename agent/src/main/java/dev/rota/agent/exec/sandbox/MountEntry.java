package dev.rota.agent.exec.sandbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A line of {@code /proc/self/mountinfo}. */
public record MountEntry(Path point, String type, boolean writable) {
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    /** The mounts of this process, without those whose names Java cannot represent. */
    public static List<MountEntry> all() throws IOException {
        List<MountEntry> all = new ArrayList<>();
        String table = new String(Files.readAllBytes(Path.of("/proc/self/mountinfo")), StandardCharsets.UTF_8);
        for (String line : table.lines().toList()) {
            List<String> fields = List.of(line.split(" ", -1));
            String point = ESCAPE.matcher(fields.get(4))
                    .replaceAll(m -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(m.group(1), 8))));
            try {
                all.add(new MountEntry(
                        Path.of(point),
                        fields.get(fields.indexOf("-") + 1),
                        fields.get(5).startsWith("rw")));
            } catch (InvalidPathException e) {
                // It is not mirrored, and so not visible in the sandbox.
            }
        }
        return all;
    }
}
