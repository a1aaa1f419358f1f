package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.RecipeRun.Ended;
import dev.rota.contract.protocol.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the recipe of operating systems does on a host with apt whose units and jobs are played. */
class SystemScriptsTest {
    private static final String SUSPEND = "suspend automatic updates";

    @TempDir
    private Path host;

    private RecipeRun system;

    @BeforeEach
    void host() throws IOException {
        system = new RecipeRun("system", host);
        system.program("apt-get", "exit 0");
        for (String directory : new String[] {"state", "kernels"}) {
            system.with(directory, host.resolve(directory).toString());
        }
        system.with("cron", host.resolve("etc").toString());
    }

    /** Nothing but unattended-upgrades writes down that a new kernel waits. */
    @ParameterizedTest
    @CsvSource({
        "6.1.0-28-amd64, 6.1.0-29-amd64, yes",
        "6.1.0-28-amd64, 6.1.0-9-amd64, no",
        "6.1.0-28-amd64, 6.1.0-29-cloud-amd64, no",
        "6.1.0-28-cloud-amd64, 6.1.0-29-cloud-amd64, yes",
    })
    void aNewerKernelOfTheSameKindIsAReasonToReboot(String running, String other, String needed)
            throws IOException, InterruptedException {
        system.text("kernels/vmlinuz-" + running, "");
        system.text("kernels/vmlinuz-" + other, "");
        assertThat(judge(running)).isEqualTo("fact: patch.rebooted=" + needed + "\n");
    }

    @Test
    void inAContainerTheKernelIsTheHosts() throws IOException, InterruptedException {
        system.text("kernels/vmlinuz-6.1.0-29-amd64", "");
        assertThat(judge("6.1.0-28-amd64")).isEqualTo("fact: patch.rebooted=no\n");
    }

    /** Otherwise the node would wait for it, stopped, for most of an hour. */
    @ParameterizedTest
    @CsvSource({"true, true", "kill $$, true", "false, false", "no-such-program, false"})
    void aRebootThatIsRefusedFailsAtOnce(String command, boolean wanted) throws IOException, InterruptedException {
        assertThat(system.with("reboot", command)
                        .run(Phase.INSTALL, "reboot the host")
                        .asWanted())
                .isEqualTo(wanted);
    }

    private String judge(String running) throws IOException, InterruptedException {
        system.program("uname", "echo " + running);
        system.with("patch.reboot", "when-needed").with("rollout.id", "r1");
        system.with("boot", system.text("boot", "1").toString());
        system.with("reboot_required", host.resolve("none").toString());
        Ended ended = system.run(Phase.INSTALL, "check whether a reboot is needed");
        assertThat(ended.code()).isZero();
        return ended.output();
    }

    /** A timer that is stopped runs again after a boot; cron of Red Hat runs whatever does not end with a tilde or the like. */
    @Test
    void whoUpdatesByHimselfIsSuspendedUntilTheEndAlsoAfterABoot() throws IOException, InterruptedException {
        system.program("systemctl", """
                for unit; do :; done
                active=$(dirname "$0")/../active/$unit
                case $1 in
                  is-active) [ -e "$active" ] ;;
                  stop) rm "$active" ;;
                esac
                """);
        Path timer = system.text("active/apt-daily-upgrade.timer", "");
        Path job = system.text("etc/cron.daily/updates", "apt-get -y upgrade\n");
        assertThat(system.run(Phase.STAGE, SUSPEND).code()).isZero();
        assertThat(timer).doesNotExist();
        assertThat(job).doesNotExist();
        assertThat(job.resolveSibling("updates.rota-suspended~")).exists();

        Files.createFile(timer);
        assertThat(system.run(Phase.INSTALL, SUSPEND + " again").code()).isZero();
        assertThat(timer).doesNotExist();
        assertThat(host.resolve("state/suspended")).hasContent("unit apt-daily-upgrade.timer\njob " + job);
    }
}
