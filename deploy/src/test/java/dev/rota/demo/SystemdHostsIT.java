package dev.rota.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("packages")
class SystemdHostsIT {
    private static final Path REPOSITORY = Path.of(System.getProperty("rota.repository", ".."));
    private static final String BOOT_ID = "cat /proc/sys/kernel/random/boot_id";
    private static final String RECORD_SHUTDOWN =
            "systemd-run -p Type=oneshot -p RemainAfterExit=yes -p \"ExecStop=/bin/touch /srv/$1\" true";

    @Test
    void aRebootStopsUnitsAndACrashDoesNot(@TempDir Path directory) throws IOException, InterruptedException {
        try (SystemdHosts hosts = up(directory)) {
            String first = hosts.sh("a", BOOT_ID);
            hosts.sh("a", RECORD_SHUTDOWN, "reboot");
            hosts.reboot("a");
            String second = hosts.sh("a", BOOT_ID);
            hosts.sh("a", RECORD_SHUTDOWN, "crash");
            hosts.crash("a");
            assertThat(hosts.run("a", "true").output()).contains("a is not running");
            hosts.boot("a");

            assertThat(hosts.sh("a", "ls /srv")).isEqualTo("reboot");
            assertThat(List.of(first, second, hosts.sh("a", BOOT_ID))).doesNotHaveDuplicates();
        }
    }

    @Test
    void removingASiteLeavesNothingAndSparesOtherSites(@TempDir Path one, @TempDir Path other)
            throws IOException, InterruptedException {
        try (SystemdHosts survivor = up(other)) {
            String id;
            try (SystemdHosts removed = up(one)) {
                removed.write("a", "/srv/file", "text");
                id = Files.readString(one.resolve("systemd-hosts/rota-hosts-id"))
                        .strip();
                assertThat(cgroups(id)).isNotEmpty();
            }

            assertThat(cgroups(id)).isEmpty();
            assertThat(one.resolve("systemd-hosts")).doesNotExist();
            assertThat(survivor.sh("a", "ls /srv; ip route show default")).isEmpty();
            assertThat(survivor.sh("a", "findmnt -n -o OPTIONS /opt/rota")).startsWith("ro,");
        }
    }

    @Test
    void aDirectoryThatIsNotASiteIsNotRemoved(@TempDir Path directory) throws IOException, InterruptedException {
        Path data = Files.createDirectories(directory.resolve("systemd-hosts/data"));

        assertThatThrownBy(() -> SystemdHosts.remove(REPOSITORY, directory))
                .hasMessageFindingMatch("is not a site|root is required");
        assertThat(data).exists();
    }

    private static List<Path> cgroups(String id) throws IOException {
        try (Stream<Path> all = Files.walk(Path.of("/sys/fs/cgroup"), 2)) {
            return all.filter(path -> path.endsWith("rota-hosts-" + id)).toList();
        }
    }

    static SystemdHosts up(Path directory) throws IOException, InterruptedException {
        SystemdHosts hosts = new SystemdHosts(
                new Site(REPOSITORY, directory, 1, new Ports(), new Processes(directory)), List.of("a"));
        try {
            hosts.up("bookworm", false);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        return hosts;
    }
}
