package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script that updates packages, with programs that answer as dnf 4.14 and rpm 4.18 do; PatchDnfIT and PatchAptIT use the real ones. */
class SystemScriptTest {
    private static final String KERNEL = "kernel-core=6.1.2-200.fc40";

    @TempDir
    private Path top;

    private Path script;

    private record Ended(int code, String output) {}

    @BeforeEach
    void programs() throws IOException {
        script = Files.writeString(
                top.resolve("packages"),
                Objects.requireNonNull(
                        Recipes.load(null).system().execution().scripts().get("packages")));
        Files.createDirectories(top.resolve("bin"));
        program("dnf", """
                case "$*" in
                  *check-update*)
                    printf '\\nkernel-core.x86_64         6.1.2-200.fc40        updates\\n'
                    printf 'openssl-libs.x86_64        1:3.0.9-1.fc40        updates\\n'
                    printf 'Obsoleting Packages\\nnew.noarch  2-1  updates\\n    old.noarch  1-1  @System\\n'
                    exit 100 ;;
                  *--assumeno*)
                    echo Upgrading:
                    case "$*" in *kernel*) printf ' kernel-core\\n      x86_64 6.1.2-200.fc40 updates 1 M\\n' ;; esac
                    case "$*" in *openssl*) echo ' openssl-libs x86_64 1:3.0.9-1.fc40 updates 1 M' ;; esac
                    case "$*" in *old*) printf ' new noarch 2-1 updates 1 k\\n     replacing  old.noarch 1-1\\n' ;; esac
                    echo Transaction Summary
                    exit 1 ;;
                  *updateinfo*) echo 'FEDORA-2024-1 Important/Sec. openssl-libs-1:3.0.9-1.fc40.x86_64' ;;
                  *needs-restarting*) cat "$(dirname "$0")/reboot" ;;
                  *upgrade*) echo "$*" >>"$(dirname "$0")/asked"; touch "$(dirname "$0")/upgraded" ;;
                esac
                """);
        program("uname", "echo x86_64");
        program("rpm", """
                case "$*" in
                  *--last*) echo "kernel-core-6.1.2-200.fc40.x86_64    Mon 01 Jan 2024" ;;
                  *kernel-core) if [ -e "$(dirname "$0")/upgraded" ]; then echo 6.1.2-200.fc40; else echo 6.1.1-200.fc40; fi ;;
                  -qa*) ;;
                  *old) echo 1-1 ;;
                  *openssl-libs) echo 1:3.0.8-1.fc40 ;;
                  *) echo "package $3 is not installed"; exit 1 ;;
                esac
                """);
        Files.writeString(top.resolve("bin/reboot"), "Reboot should not be necessary.\n");
    }

    private void program(String name, String body) throws IOException {
        Path file = Files.writeString(top.resolve("bin").resolve(name), "#!/bin/sh\n" + body);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Ended run(String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of("sh", script.toString(), words[0], top.resolve("state").toString()));
        command.addAll(List.of(words).subList(1, words.length));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("PACKAGE_MANAGER", "dnf");
        builder.environment().merge("PATH", top.resolve("bin").toString(), (all, own) -> own + ":" + all);
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        return new Ended(process.exitValue(), output);
    }

    private String path(String name) {
        return top.resolve(name).toString();
    }

    @Test
    void whatDnfWouldUpgradeIsListedWithWhatClosesHoles() throws IOException, InterruptedException {
        assertThat(run("list", "", path("required"), path("etc")).output()).isEqualTo("""
                        package kernel-core loaded=6.1.1-200.fc40 installed=6.1.2-200.fc40 change=code owner=updates detail=
                        package openssl-libs loaded=1:3.0.8-1.fc40 installed=1:3.0.9-1.fc40 change=code owner=updates detail=security
                        package new loaded= installed=2-1 change=code owner=updates detail=
                        package old loaded=1-1 installed=removed change=code owner=dnf detail=
                        done
                        """);
        assertThat(run("list", "kernel*", path("required"), path("etc")).output())
                .contains("package kernel-core loaded=6.1.1-200.fc40 installed=6.1.2-200.fc40 change=none");
    }

    @Test
    void theVersionsOfThePlanAreFetchedInstalledAndProven() throws IOException, InterruptedException {
        assertThat(run("prove", KERNEL).code()).isEqualTo(1);
        assertThat(run("install", KERNEL).code()).isZero();
        assertThat(Files.readString(top.resolve("bin/asked"))).contains("upgrade -y --best kernel-core-6.1.2-200.fc40");
        assertThat(run("prove", KERNEL)).isEqualTo(new Ended(0, ""));
        assertThat(run("install", KERNEL).output()).isEqualTo("all packages are installed\n");
    }

    @Test
    void whetherToRebootIsDecidedOnceForEachRollout() throws IOException, InterruptedException {
        Path boot = Files.writeString(top.resolve("boot"), "first\n");
        assertThat(run("judge", "when-needed", boot.toString(), path("required"), "r1")
                        .output())
                .contains("patch.rebooted=no");
        assertThat(run("rebooted", boot.toString()).code()).isZero();

        Files.writeString(top.resolve("bin/reboot"), "Reboot is required to fully utilize these updates.\n");
        assertThat(run("judge", "when-needed", boot.toString(), path("required"), "r1")
                        .output())
                .isEmpty();
        assertThat(run("judge", "when-needed", boot.toString(), path("required"), "r2")
                        .output())
                .contains("patch.rebooted=yes");
        assertThat(run("rebooted", boot.toString()).code()).isEqualTo(1);
        Files.writeString(boot, "second\n");
        assertThat(run("rebooted", boot.toString()).code()).isZero();
        assertThat(run("judge", "never", boot.toString(), path("required"), "r3")
                        .output())
                .contains("patch.rebooted=no");

        Files.writeString(top.resolve("bin/reboot"), "No such command: needs-restarting.\n");
        assertThat(run("judge", "when-needed", boot.toString(), path("required"), "r4")
                        .output())
                .as("a kernel is installed that does not run")
                .contains("patch.rebooted=yes");
    }

    @Test
    void jobsThatUpdateAreSuspendedAndResumed() throws IOException, InterruptedException {
        Path cron = Files.createDirectories(top.resolve("etc/cron.daily"));
        Path job = Files.writeString(cron.resolve("updates"), "#!/bin/sh\nyum -y update\n");
        Path other = Files.writeString(cron.resolve("rotate"), "#!/bin/sh\nlogrotate\n");
        assertThat(run("suspend", path("etc")).code()).isZero();
        assertThat(run("suspend", path("etc")).code()).isZero();
        assertThat(job).doesNotExist();
        assertThat(other).exists();
        assertThat(run("resume", path("etc")).output()).contains("resumed " + job);
        assertThat(run("resume", path("etc"))).isEqualTo(new Ended(0, ""));
        assertThat(job).exists();
    }

    private Ended list() throws IOException, InterruptedException {
        return run("list", "", path("required"), path("etc"));
    }

    @Test
    void aSecurityUpdateWithAnEpochIsListedBesideTheQueriesThatFailed() throws IOException, InterruptedException {
        program("dnf", """
                case "$*" in
                  *check-update*) printf '\\nopenssl-libs.x86_64\\n      1:3.0.9-1.fc40   baseos\\n'; exit 100 ;;
                  *updateinfo*) echo 'XSA-1 Important/Sec. openssl-libs-1:3.0.9-1.fc40.x86_64' ;;
                  *) exit 1 ;;
                esac
                """);
        assertThat(list().output())
                .contains(
                        "installed=1:3.0.9-1.fc40 change=code owner=baseos detail=security",
                        "problem: cannot resolve the dependencies",
                        "problem: cannot check whether a reboot is needed")
                .endsWith("done\n");
    }

    @ParameterizedTest
    @CsvSource({
        "dnf, check-update, 1, cannot list the updates",
        "dnf, check-update, 100, list of updates",
        "dnf, updateinfo, 137, security advisories",
        "rpm, -qa, 0, package database",
        "rpm, openssl, 1, package database"
    })
    void aFailedQueryFailsTheList(String name, String query, int exit, String message)
            throws IOException, InterruptedException {
        program(
                name,
                """
                case "$*" in *%s*) echo 'error: http://ann:secret@mirror' >&2; exit %d ;; esac
                """.formatted(query, exit) + Files.readString(top.resolve("bin").resolve(name)));
        Ended ended = list();
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.output()).contains(message, "http://mirror").doesNotContain("done");
    }

    @Test
    void aFailedRebootQueryDecidesNothing() throws IOException, InterruptedException {
        String boot = Files.writeString(top.resolve("boot"), "first\n").toString();
        Files.delete(top.resolve("bin/reboot"));
        Ended failed = run("judge", "when-needed", boot, path("required"), "r1");
        assertThat(failed.code()).isEqualTo(1);
        assertThat(failed.output()).contains("cannot check whether a reboot is needed");
        assertThat(run("rebooted", boot).code()).isEqualTo(1);

        Files.createFile(top.resolve("required"));
        assertThat(run("judge", "when-needed", path("missing"), path("required"), "r1")
                        .code())
                .isEqualTo(1);
        assertThat(run("judge", "when-needed", boot, path("required"), "r1").output())
                .contains("rebooted=yes");
        assertThat(run("rebooted", path("missing")).code()).isEqualTo(1);
    }
}
