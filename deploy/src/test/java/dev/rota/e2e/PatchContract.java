package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;

/** What the script of the recipe {@code system} does with either real package manager. */
abstract class PatchContract extends PackageHost {
    PatchContract(Path directory, String image, String manager) throws IOException {
        super(directory, image, manager);
    }

    @Test
    @Tag("packages")
    void onlyThePlannedPackagesChange() throws IOException, InterruptedException {
        assertThat(sh("updates 'sh*'")).contains("lib 1.0-1 2.0-1 code", "shop 1.0-1 2.0-1 none kept");
        assertThat(failure("system fetch \"$(planned)\"")).contains("shop would be installed, too");
        assertThat(failure("system install \"$(planned)\"")).contains("shop would be installed, too");
        assertThat(failure("system fetch 'lib=2.0-1 shop=2.0-1 extra=1.0-1 gone=1-1'"))
                .contains("gone");
        assertThat(sh("state")).isEqualTo(OLD);

        assertThat(sh("updates")).isEqualTo("extra - 1.0-1 code\nlib 1.0-1 2.0-1 code\nshop 1.0-1 2.0-1 code");
        assertThat(sh("apply \"$(planned)\"; updates; automatic")).isEqualTo("extra lib");
    }

    @Test
    @Tag("packages")
    void aSupersededSecurityFixIsInstalledWithItsEpochAndDependencies() throws IOException, InterruptedException {
        sh("""
                build tls 1:1; build tls 1:2; build tls 1:3 "$(needs zero = 2), extra"; build zero 0:1; build zero 0:2
                install_file tls-1* zero-1*; advise tls 1:2
                """);
        assertThat(sh("updates > /dev/null; planned security")).matches("extra=1.0-1 tls=1:3-1 zero=(0:)?2-1");
        assertThat(failure("system prove zero=2-1")).contains("not installed: zero=2-1");
        assertThat(sh("apply \"$(planned security)\"; system prove zero=0:2-1; cat /usr/share/{tls,zero,shop}/version"))
                .isEqualTo("1:3\n0:2\n1.0");
    }

    @Test
    @Tag("packages")
    void everyRepositoryMustAnswerThroughOneOfItsMirrors() throws IOException, InterruptedException {
        assertThat(sh("add_unreachable_mirror; updates")).contains("shop 1.0-1 2.0-1 code");
        assertThat(failure("rm -r /srv/repository; updates")).contains("repair or disable that repository");
        sh("publish ./*");
        assertThat(failure("require_signed_metadata; updates")).containsIgnoringCase("sign");

        sh("publish ./*; add_unreachable_repository");
        assertThat(failure("updates")).contains("Failed to");
        assertThat(failure("step stage 1.0 3.0 shop=3.0")).contains("cannot update the package lists", "Failed to");
        assertThat(sh("step stage 1.0 2.0 shop=2.0")).contains("warning: cannot update", "will install shop 2.0-1");
    }

    @Test
    @Tag("packages")
    @EnabledOnOs(architectures = "amd64")
    void eachArchitectureIsListedAndProven() throws IOException, InterruptedException {
        sh("""
                if [ $manager = apt ]; then native=amd64; dpkg --add-architecture i386; else native=x86_64; fi
                for ARCH in $native i386; do build multi 1; build multi 2; done
                install_file multi-1*; publish multi-*
                """);
        assertThat(sh("updates")).isEqualTo("multi 1-1 2-1 code\nmulti:i386 1-1 2-1 code");
        assertThat(sh("apply \"$(planned)\"; updates")).isEmpty();
        sh("if [ $manager = apt ]; then dpkg -r multi:amd64; else rpm -e multi.x86_64; fi");
        assertThat(failure("system prove 'multi=2-1 multi:i386=2-1'").strip()).endsWith("not installed: multi=2-1");
    }
}
