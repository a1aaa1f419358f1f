package dev.rota.agent.exec.sandbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads memory figures from {@code /proc}, in bytes. */
public final class MemoryUse {
    private static final Pattern FIELD = Pattern.compile("^(\\w+):\\s+(\\d+) kB$", Pattern.MULTILINE);

    private MemoryUse() {}

    /** The memory available to new processes without swapping. */
    public static long available() throws IOException {
        Long bytes = fields(Path.of("/proc/meminfo")).get("MemAvailable");
        if (bytes == null) {
            throw new IOException("/proc/meminfo does not report the available memory");
        }
        return bytes;
    }

    /** The anonymous, shared and swapped memory of processes. A page that they share counts once. */
    public static long of(List<ProcessHandle> processes) {
        return processes.stream().mapToLong(process -> of(process.pid())).sum();
    }

    private static long of(long pid) {
        // The first file is unreadable if the process is not dumpable.
        for (String file : List.of("smaps_rollup", "status")) {
            try {
                Map<String, Long> fields = fields(Path.of("/proc/" + pid, file));
                return Stream.of("Pss_Anon", "Pss_Shmem", "SwapPss", "RssAnon", "RssShmem", "VmSwap")
                        .mapToLong(name -> fields.getOrDefault(name, 0L))
                        .sum();
            } catch (IOException e) {
                // If neither can be read, the process has ended.
            }
        }
        return 0;
    }

    private static Map<String, Long> fields(Path file) throws IOException {
        Map<String, Long> fields = new TreeMap<>();
        Matcher field = FIELD.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
        while (field.find()) {
            fields.put(field.group(1), Long.parseLong(field.group(2)) * 1024);
        }
        return fields;
    }
}
