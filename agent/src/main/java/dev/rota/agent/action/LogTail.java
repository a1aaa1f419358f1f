package dev.rota.agent.action;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the end of a product's log file. */
final class LogTail {
    private static final int BYTES = 4096;

    private LogTail() {}

    /** Returns at most the last 4 KB, starting at a line boundary if the log is longer; empty if there is no log. */
    static String of(Optional<String> log) throws IOException {
        if (log.isEmpty()) {
            return "";
        }
        Path path = Path.of(log.get());
        try (InputStream in = Files.newInputStream(path)) {
            long before = Math.max(0, Files.size(path) - BYTES);
            in.skipNBytes(before);
            String text = new String(in.readNBytes(BYTES), StandardCharsets.UTF_8);
            int secondLine = text.indexOf('\n') + 1;
            return before == 0 ? text : secondLine == 0 ? "..." + text : text.substring(secondLine);
        }
    }
}
