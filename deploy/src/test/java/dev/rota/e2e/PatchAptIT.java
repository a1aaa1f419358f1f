package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PatchAptIT extends PatchContract {
    PatchAptIT(@TempDir Path directory) throws IOException {
        super(directory, "bookworm", "apt");
    }

    @BeforeEach
    void giveTheRepositoryNormalPriority() throws IOException, InterruptedException {
        sh("printf 'Package: *\\nPin: release a=test-*\\nPin-Priority: 500\\n' > /etc/apt/preferences");
    }

    @Test
    @Tag("packages")
    void anInterruptedInstallationIsCompletedOnlyInTheNodesTurn() throws IOException, InterruptedException {
        sh("build tls 1; build tls 2; install_file tls-1*; publish ./*");
        sh("echo 'rm /srv/hook; kill -9 $PPID' > /srv/hook; ! install_file shop-1*");
        assertThat(sh("apt-get -y install tls 2>&1 || :")).contains("dpkg was interrupted");

        sh("updates 'lib extra' > /dev/null; system fetch 'tls=2-1 shop=1.0-1'");
        assertThat(sh("dpkg-query -W -f '${Status}' shop")).endsWith("half-configured");
        assertThat(sh("system install 'tls=2-1 shop=1.0-1'; versions; cat /usr/share/tls/version"))
                .endsWith("shop-1.0\n2");
    }

    @Test
    @Tag("packages")
    void aFetchNamesTheHolderOfTheLockWhileItWaits() throws IOException, InterruptedException {
        assertThat(sh("""
                build tls 1; build tls 2; install_file tls-1*; publish ./*; updates > /dev/null
                timeout 60 sh -c 'until grep -qs "held by" /srv/output; do sleep 0.1; done; cp /srv/output /srv/seen' | dpkg --set-selections &
                until grep -q " $! " /proc/locks; do sleep 0.1; done
                system fetch tls=2-1
                cat /srv/seen
                """)).contains("Waiting for cache lock", "(dpkg)");
    }

    @Test
    @Tag("packages")
    void aLockOfTheListsIsAwaitedAndItsHolderIsNamed() throws IOException, InterruptedException {
        sh("""
                mkfifo /srv/reached /srv/proceed
                systemd-run -q apt-get update -o 'APT::Update::Pre-Invoke::=echo > /srv/reached; cat /srv/proceed'
                cat /srv/reached
                """);
        assertThat(failure("updates")).contains("held by process", "(apt-get)").doesNotContain("repository");
        assertThat(sh("(sleep 3; echo > /srv/proceed) & updates")).contains("shop 1.0-1 2.0-1 code");
    }

    @Test
    @Tag("packages")
    void updatesThatCannotBeInstalledAreListed() throws IOException, InterruptedException {
        assertThat(sh("hold shop; updates")).contains("shop 1.0-1 2.0-1 none held", "lib 1.0-1 2.0-1 none kept back");
        assertThat(failure("echo damaged > /var/lib/dpkg/status; updates"))
                .contains("cannot read the package database");
    }
}
