package dev.rota.enrollment;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** This host's name, and the systemd units that Rota's package installs on it. */
public final class LocalHost {
    private LocalHost() {}

    /** The host name as the kernel has it, without a DNS query. */
    public static String name() throws IOException {
        Path file = Path.of("/proc/sys/kernel/hostname");
        return Files.isReadable(file)
                ? Files.readAllLines(file).get(0).strip()
                : InetAddress.getLocalHost().getHostName();
    }

    /** The host name without its domain. */
    public static String shortName() throws IOException {
        return name().split("\\.", -1)[0];
    }

    /** Whether systemd runs this host and has the unit. */
    public static boolean hasUnit(String unit) throws IOException, InterruptedException {
        return Files.isDirectory(Path.of("/run/systemd/system"))
                && systemctl("cat", unit).isEmpty();
    }

    /** Enables a unit, and starts or restarts it. */
    public static void enableAndRestart(String unit) throws IOException, InterruptedException {
        enable(unit, "restart");
    }

    /** Enables a unit, and starts or reloads it. */
    public static void enableAndReload(String unit) throws IOException, InterruptedException {
        enable(unit, "reload-or-restart");
    }

    private static void enable(String unit, String action) throws IOException, InterruptedException {
        for (String verb : List.of("enable", action)) {
            Optional<String> failure = systemctl(verb, unit);
            if (failure.isPresent()) {
                throw new IOException("'systemctl " + verb + " " + unit + "' failed: " + failure.get());
            }
        }
    }

    /** Returns the output if it fails. */
    private static Optional<String> systemctl(String verb, String unit) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("systemctl", "--no-pager", "--no-ask-password", verb, unit)
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() == 0 ? Optional.empty() : Optional.of(output.strip());
    }
}
