package dev.rota.coordinator.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.enrollment.IdentityFiles;
import dev.rota.enrollment.RotaCertificates;
import dev.rota.file.DurableFiles;
import dev.rota.net.TlsCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A renewal with the files as people keep them. */
class CertificateRenewalTest {
    @TempDir
    Path directory;

    private Authority authority;
    private Credentials old;

    @BeforeEach
    void issue() throws IOException {
        authority = Authority.init(
                directory.resolve("ca"), "c1", () -> Instant.now().minus(Duration.ofDays(300)));
        old = authority.issueAgent("n1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void aFileThatAlsoHoldsTheKeyKeepsItAndStaysPrivate(String newline) throws IOException {
        Path all = directory.resolve("all.pem");
        DurableFiles.replace(
                all, ("# Büro\n" + old.ca() + old.certificate() + old.key()).replace("\n", newline), "rw-------");
        Path link = Files.createSymbolicLink(directory.resolve("cert.pem"), all);
        IdentityFiles files = new IdentityFiles(all, link, all);
        assertThat(RotaCertificates.isDueForRenewal(files.leaf(), Instant.now()))
                .isTrue();

        files.renew(authority.certify(new Identity.Agent("n1"), files.leaf().getPublicKey(), Instant.now()));

        new TlsCredentials(all, link, all, Instant.now().plus(Duration.ofDays(300)))
                .verify(TlsCredentials.Usage.CLIENT);
        assertThat(link).isSymbolicLink();
        assertThat(Files.readString(all)).startsWith("# Büro");
        assertThat(Files.getPosixFilePermissions(all)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aCertificateForAnotherKeyChangesNothing() throws IOException {
        old.writeTo(directory.resolve("n1"));
        IdentityFiles files = IdentityFiles.in(directory.resolve("n1"));

        assertThatThrownBy(() -> files.renew(authority.issueAgent("n1").certificate()))
                .hasMessageContaining("was replaced");

        assertThat(files.certificate()).hasContent(old.certificate());
    }
}
