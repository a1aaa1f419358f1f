package dev.rota.e2e;

import static dev.rota.e2e.InstalledHost.UNITS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.rota.demo.Processes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The .deb and the .rpm, with the real package managers on systemd hosts. */
class SystemPackagesIT {
    private static final String NEXT = "99.0.1";
    private static final String MAIN_PIDS = "systemctl show --property MainPID --value " + UNITS + " | xargs";
    /** The RPM database of a Debian host does not know the host's libraries. */
    private static final String RPM_INSTALL = "rpm --upgrade --nodeps ";

    @TempDir
    Path directory;

    @Test
    @Tag("packages")
    void aStepAndTheProductSurviveTheUpgradeAndThePurgeOfTheDeb() throws IOException, InterruptedException {
        try (InstalledHost host = InstalledHost.bare(directory, "bookworm")) {
            host.sh("apt-get -qq -y --no-install-recommends install " + host.share(RotaPackages.deb()));
            assertInstalled(host);
            String next = host.share(RotaPackages.deb(NEXT));
            String before = startAndPause(host);

            // The old agent starts a command and a worker JVM after dpkg has deleted its jars.
            host.sh("dpkg --unpack " + next);
            host.release("first", "");
            host.await("test -s /srv/hooks/second.pid");
            assertThat(host.sh(MAIN_PIDS)).isEqualTo(before);

            upgradeInAStep(host, "dpkg --configure rota", before);
            removeAndReinstall(host, "dpkg --purge rota", "dpkg --install " + next);
        }
    }

    @Test
    @Tag("packages")
    void theRpmIsInstalledAndErased() throws IOException, InterruptedException {
        try (InstalledHost host = InstalledHost.bare(directory, "bookworm-dnf")) {
            host.sh(RPM_INSTALL + host.share(RotaPackages.rpm()));

            assertInstalled(host);
            assertThat(host.sh("rpm --verify --nodeps rota")).isEmpty();
            assertThat(host.sh("rpm --query --requires rota")).contains("libc.so.6(GLIBC_2.");
            host.sh("rpm --erase rota");
            assertThat(host.sh("find /usr -name 'rota*'")).isEmpty();
        }
    }

    @Test
    @Tag("packages")
    void aStepAndTheProductSurviveTheUpgradeAndTheRemovalOfTheRpm() throws IOException, InterruptedException {
        try (InstalledHost host = InstalledHost.bare(directory, "bookworm-dnf")) {
            host.sh(RPM_INSTALL + host.share(RotaPackages.rpm()));
            String install = RPM_INSTALL + host.share(RotaPackages.rpm(NEXT));
            String before = startAndPause(host);
            host.release("first", "");

            upgradeInAStep(host, install, before);
            removeAndReinstall(host, "rpm --erase rota", install);
        }
    }

    @Test
    @Tag("packages")
    void thePackageTakesOverTheFirstReleaseOnceThatIsStopped() throws IOException, InterruptedException {
        try (InstalledHost host = InstalledHost.withJava(directory)) {
            copyFirstRelease(host.shared());
            host.sh("cp -r /shared/rota /usr/lib/; ln -s /usr/lib/rota/bin/* /usr/local/bin/");
            host.configure();
            host.sh("""
                    mkdir /srv/hooks
                    cat > /etc/systemd/system/rota-agent.service << END
                    [Service]
                    ExecStart=/usr/lib/rota/bin/rota-agent run --config /etc/rota/agent.yaml
                    KillMode=process
                    Restart=always
                    [Install]
                    WantedBy=multi-user.target
                    END
                    systemctl enable --now rota-agent
                    systemd-run --unit by-hand /usr/lib/rota/bin/rota-coordinator serve --config /etc/rota/coordinator.yaml
                    """);
            host.startUpgrade();
            host.await("test -s /srv/hooks/first.pid");

            host.sh("systemctl stop by-hand");
            String install = "dpkg --install " + host.share(RotaPackages.deb(NEXT));
            assertThat(host.sh("! " + install + " 2>&1")).contains("stop all of Rota");
            host.sh("test ! -e /usr/lib/rota/libexec; systemctl stop rota-agent");
            assertThat(host.sh(install))
                    .contains("/etc/systemd/system/rota-agent.service overrides the package's unit");
            host.sh("systemctl enable --now rota-coordinator rota-agent");

            host.assertRuns("/srv/hooks/first.pid");
            host.release("first", "");
            host.release("second", "");
            host.assertUpgraded();
            assertThat(host.sh("rota nodes --output json")).contains(NEXT);
            assertThat(host.sh("find /usr/lib/rota -name '*SNAPSHOT*'; find /var/lib/rota ! -user rota"))
                    .isEmpty();
        }
    }

    @Test
    @Tag("packages")
    void anAgentWhoseUnitWouldKillItsChildrenIsNotRestarted() throws IOException, InterruptedException {
        try (InstalledHost host = InstalledHost.bare(directory, "bookworm")) {
            host.sh("""
                    printf '[Service]\\nExecStart=/bin/sleep infinity\\n' > /etc/systemd/system/rota-agent.service
                    systemctl start rota-agent
                    """);
            String before = host.sh(MAIN_PIDS);

            assertThat(host.sh("dpkg --install " + host.share(RotaPackages.deb(NEXT))))
                    .contains("without KillMode=process");
            assertThat(host.sh("dpkg --remove rota")).contains("without KillMode=process");

            assertThat(host.sh(MAIN_PIDS)).isEqualTo(before);
        }
    }

    @Test
    @Tag("packages")
    void httpsTrustsTheAuthoritiesOfAHostWithoutJava() throws IOException, InterruptedException {
        try (InstalledHost host = InstalledHost.bare(directory, "bookworm")) {
            host.sh("dpkg --install " + host.share(RotaPackages.deb(NEXT)));
            host.configure();
            host.sh("systemctl start rota-coordinator");
            host.sh("""
                    cd /srv
                    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout web.key -out web.crt
                    systemd-run --same-dir openssl s_server -accept 127.0.0.1:8443 -cert web.crt -key web.key -WWW
                    """);
            host.await("rota status");
            String add = "rota releases add shop 1.1 --url https://localhost:8443/shop.tar.gz --sha256 "
                    + host.sh("sha256sum < /srv/shop.tar.gz | cut -c -64");
            assertThat(host.sh("! " + add)).containsIgnoringCase("certifica");

            host.sh("cp /srv/web.crt /usr/local/share/ca-certificates; update-ca-certificates");

            assertThat(host.sh(add)).contains("1.1");
        }
    }

    private static void assertInstalled(InstalledHost host) throws IOException, InterruptedException {
        host.assertUsesClassData();
        assertThat(host.sh("systemctl is-enabled " + UNITS + " | xargs")).isEqualTo("disabled disabled");
        assertThat(host.sh("getent passwd rota")).endsWith("nologin");
        assertThat(host.sh("zcat /usr/share/man/man1/rota*.1.gz"))
                .contains(".SS rota rollouts watch", ".SS rota\\-agent run", ".SS rota\\-coordinator serve");
        assertThat(host.sh("find /usr/share/bash-completion /usr/share/zsh -name '*rota*'"))
                .hasLineCount(6);
        assertThat(host.sh("ls /usr/share/rota/monitoring")).contains("rota.rules.yml", "rota.dashboard.json");
    }

    /** Runs a rollout up to its first hook. Returns the process ids of the coordinator and the agent. */
    private static String startAndPause(InstalledHost host) throws IOException, InterruptedException {
        host.configure();
        host.sh("mkdir /srv/hooks; systemctl enable --now " + UNITS);
        host.startUpgrade();
        host.await("test -s /srv/hooks/first.pid");
        String pids = host.sh(MAIN_PIDS);
        assertThat(host.sh("for pid in $1; do ps -o user= -p $pid; done | xargs", pids))
                .isEqualTo("rota root");
        return pids;
    }

    /** The step restarts its own agent, and then waits for {@code /srv/finish}. */
    private static void upgradeInAStep(InstalledHost host, String upgrade, String pidsBefore)
            throws IOException, InterruptedException {
        host.release("second", upgrade + "; touch /srv/upgraded; until [ -e /srv/finish ]; do sleep 0.1; done");
        host.await("test -e /srv/upgraded");
        host.await("rota nodes --output json | grep -F " + NEXT);
        assertThat(host.sh("rota status")).containsPattern("version +" + NEXT);
        assertThat(host.sh(MAIN_PIDS).split(" ", -1)).doesNotContain(pidsBefore.split(" ", -1));
        assertThat(host.sh("ls /usr/lib/rota/copies")).hasLineCount(1);
    }

    private static void removeAndReinstall(InstalledHost host, String remove, String install)
            throws IOException, InterruptedException {
        host.sh(remove);
        assertThat(host.sh("find /usr /etc/systemd -name 'rota*'; pgrep -x java || :"))
                .isEmpty();
        host.assertRuns("/srv/hooks/second.pid");
        host.assertRuns("/srv/product.pid");

        // The rollout can end only if the configuration, the journal and the agent's steps were kept.
        host.sh(install + "; systemctl enable --now " + UNITS + "; touch /srv/finish");
        host.assertUpgraded();
        assertThat(host.sh("cat /srv/hooks/*.pid")).as("each hook ran once").hasLineCount(2);
    }

    /** Lays out release d9bb2f7, which had no packages, as its manual described. */
    private void copyFirstRelease(Path target) throws IOException, InterruptedException {
        String script = """
                tree=$("$0/deploy/lib/released.sh" d9bb2f7)
                install -D -t rota/bin "$tree"/deploy/bin/*
                for part in agent cli coordinator; do
                    install -D -m 644 -t rota/lib/$part "$tree/$part"/target/{rota-*,lib/*}.jar
                done
                """;
        try (Processes processes = new Processes(directory)) {
            Processes.Outcome outcome = processes.run(
                    List.of("bash", "-ec", script, InstalledHost.REPOSITORY.toString()),
                    target,
                    Duration.ofMinutes(15));
            assumeFalse(outcome.exit() == 77, outcome.output());
            outcome.orThrow("copying the first release");
        }
    }
}
