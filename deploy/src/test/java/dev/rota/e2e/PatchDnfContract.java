package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What both dnf 4 and dnf 5 must do. */
abstract class PatchDnfContract extends PatchContract {
    PatchDnfContract(Path directory, String image) throws IOException {
        super(directory, image, "dnf");
    }

    @Test
    @Tag("packages")
    void aKernelIsInstalledBesideTheOthersAndNeedsAReboot() throws IOException, InterruptedException {
        sh("for v in 8 9 10 11; do build kernel $v; done; for v in 10 9 8; do rpm -i --oldpackage kernel-$v.rpm; done");
        sh("publish kernel-*; build shop 3 'kernel = 11'");
        assertThat(failure("step stage 1.0 3 shop-3*")).contains("install-only package kernel 11-1");
        assertThat(sh("updates")).startsWith("kernel 10-1 11-1 code");
        assertThat(sh("apply kernel=11-1; versions | sort -V | xargs")).startsWith("kernel-9 kernel-10 kernel-11 lib");
        assertThat(sh("updates")).startsWith("reboot - pending");

        String judge = "system judge when-needed /etc/machine-id /run/reboot-required ";
        assertThat(sh("add_unreachable_repository; " + judge + "r1; cat /srv/output"))
                .endsWith("rebooted=yes");
        assertThat(failure("echo damaged > /etc/dnf/dnf.conf; " + judge + "r2")).contains("cannot check whether");
    }

    @Test
    @Tag("packages")
    void anObsoletedPackageIsRemovedOnlyIfThePlanSaysSo() throws IOException, InterruptedException {
        sh("build old 1; build new 2 '' '' old; install_file old-*; publish new-* lib-*");
        assertThat(sh("updates old")).contains("old 1-1 new none kept").doesNotContain(" code");
        assertThat(failure("system fetch new=2-1")).contains("old would be removed");
        assertThat(sh("updates")).contains("new - 2-1 code", "old 1-1 removed code", "lib 1.0-1 2.0-1 none blocked");
        assertThat(sh("apply \"$(planned)\"; state")).startsWith("lib-1.0 new-2 shop-1.0;");
    }

    @Test
    @Tag("packages")
    void packagesAreVerifiedWhenFetchedAndInstalledWithoutTheMirror() throws IOException, InterruptedException {
        sh("""
                for name in vendor stranger; do gpg -q --batch --passphrase '' --quick-generate-key $name rsa2048 sign; done
                gpg --armor --export vendor > /srv/key
                build tls 1; build tls 2; build tls 3; install_file tls-1*
                rpmsign -D '__gpg /usr/bin/gpg' -D '_gpg_name vendor' --addsign tls-2*
                rpmsign -D '__gpg /usr/bin/gpg' -D '_gpg_name stranger' --addsign tls-3*
                publish tls-*
                printf '%s\\n' [test] name=test baseurl=http://127.0.0.1:23010 gpgkey=file:///srv/key metadata_expire=0 > /etc/yum.repos.d/test.repo
                systemd-run -u mirror -p Type=forking -p WorkingDirectory=/srv/repository python3 -c 'import os, http.server as h
                server = h.HTTPServer(("127.0.0.1", 23010), h.SimpleHTTPRequestHandler)
                os.fork() or server.serve_forever()'
                """);
        assertThat(failure("system fetch tls=3-1")).containsAnyOf("GPG check FAILED", "Signature verification failed");
        assertThat(sh("system fetch tls=2-1; systemctl stop mirror; system install tls=2-1; versions"))
                .contains("tls-2");
        assertThat(failure("updates")).contains("Failed to download metadata");
        assertThat(sh("step survey")).contains("Failed to download metadata");

        sh("rm /var/lib/rpm/*; mkdir /var/lib/rpm/rpmdb.sqlite");
        assertThat(failure("updates")).contains("cannot read the package database");
        assertThat(failure("step stage 1.0 2.0 shop=2.0")).contains("cannot read the package database");
    }
}
