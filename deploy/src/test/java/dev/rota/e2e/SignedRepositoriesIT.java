package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The repositories of {@code deploy/package.sh --publish}, with the real apt and dnf and the manual's commands. */
@Tag("packages")
class SignedRepositoriesIT {
    @TempDir
    static Path publisher;

    @TempDir
    Path directory;

    @BeforeAll
    static void publishTwoVersions() throws IOException, InterruptedException {
        Bash.run(publisher, Duration.ofMinutes(10), "package=" + Scene.repository() + "/deploy/package.sh\n" + """
    export GNUPGHOME=$PWD/keys
    trap 'gpgconf --kill gpg-agent' EXIT
    mkdir -m 700 keys
    for name in owner stranger; do gpg --batch --passphrase '' --quick-generate-key $name rsa2048 sign; done
    gpg --armor --export stranger > stranger.asc
    publish() { "$package" --no-build --no-class-data --only deb,rpm --publish repository "$@" dist; }
    exits 2 publish
    exits 1 publish --sign nobody
    publish --sign owner --version 99.0.1
    publish --sign owner --version 99.0.2
    gpg --verify dist/SHA256SUMS.asc
    (cd dist && sha256sum --check SHA256SUMS)
    find repository -type f -exec sha256sum {} + > before
    exits 1 publish --sign stranger --version 99.0.3
    SOURCE_DATE_EPOCH=1700000000 exits 1 publish --sign owner --version 99.0.2 --only deb
    sha256sum --check before
    """);
    }

    @Test
    void aptInstallsOnlyWhatTheOwnerSigned() throws IOException, InterruptedException {
        try (InstalledHost host = host("bookworm")) {
            host.sh("rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*; cd /shared/repository; "
                    + setUp("apt-get install"));
            assertThat(host.sh("""
    cd /shared/repository
    refused() { if "$@"; then exit 1; fi; }
    package=$(echo apt/pool/rota_99.0.2_*.deb)
    cp /shared/stranger.asc /etc/apt/keyrings/rota.asc
    refused apt-get update
    cp rota.asc /etc/apt/keyrings/rota.asc
    apt-get update
    cp "$package" /srv/good
    printf changed | dd of="$package" bs=1 seek=9000000 conv=notrunc
    refused apt-get -y --no-install-recommends install rota
    cp /srv/good "$package"
    apt-get -y --no-install-recommends install rota
    rota --version
    apt-cache madison rota
    """)).contains("NO_PUBKEY", "Hash Sum mismatch", "rota 99.0.2", "99.0.1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bookworm-dnf", "trixie-dnf5"})
    void dnfInstallsOnlyWhatTheOwnerSigned(String image) throws IOException, InterruptedException {
        try (InstalledHost host = host(image)) {
            host.sh("cd /shared/repository; " + setUp("dnf install"));
            assertThat(host.sh("""
    cd /shared/repository
    refused() { if "$@"; then exit 1; fi; }
    attempt() { dnf clean all; dnf -y --setopt=plugins=0 --setopt=install_weak_deps=0 install "$@" rota; }
    package=$(echo rpm/rota-99.0.2-*.rpm)
    # The RPM database of a Debian host does not know the host's libraries.
    { printf '%s\\n' 'Name: base' 'Version: 1' 'Release: 1' 'Summary: s' 'License: none'
      rpm --query --package --nosignature --requires "$package" | grep -v '^rpmlib' | sed 's/^/Provides: /'
      printf '%s\\n' %description %files; } > /srv/base.spec
    rpmbuild --quiet -bb --define '_topdir /srv/build' /srv/base.spec
    rpm --install /srv/build/RPMS/*/base-*.rpm
    cp -a rpm /srv/good
    printf changed | dd of="$package" bs=1 seek=9000000 conv=notrunc
    refused attempt
    # An index that fits the changed package lacks the signature. Without that check, the package's own fails.
    createrepo_c --quiet rpm
    cp /srv/good/repodata/repomd.xml.asc rpm/repodata/
    refused attempt
    refused attempt --setopt=rota.repo_gpgcheck=0
    refused rpm --query rota
    rm -r rpm && cp -a /srv/good rpm
    attempt
    rota --version
    """)).contains("rota 99.0.2");
        }
    }

    private InstalledHost host(String image) throws IOException, InterruptedException {
        InstalledHost host = InstalledHost.bare(directory, image);
        Bash.run(publisher, Duration.ofMinutes(1), "cp -r repository stranger.asc " + host.shared());
        return host;
    }

    /** The manual's commands for a package manager, without the last, which installs. */
    private static String setUp(String installs) throws IOException {
        String block = Stream.of(Files.readString(Scene.repository().resolve("deploy/doc/reference/packages.md"))
                        .split("```(sh)?", -1))
                .filter(text -> text.contains("rota.asc /etc") && text.contains(installs))
                .findFirst()
                .orElseThrow();
        return block.lines()
                .filter(line -> !line.contains(installs))
                .collect(Collectors.joining("\n"))
                .replace("URL", "file:///shared/repository");
    }
}
