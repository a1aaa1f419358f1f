package dev.rota.cli.command.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.command.Harness;
import dev.rota.cli.command.Harness.Result;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ReleaseHeader;
import io.grpc.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SelfUpgradeCommandTest {
    private final Harness rota = new Harness();

    @TempDir
    Path directory = Path.of("");

    @AfterEach
    void close() {
        rota.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"gz", "xz", "zstd"})
    void readsVersionAndPlatformsFromTheHeadersAndUploadsOneRelease(String compression) throws IOException {
        rota.operator.release(Optional.empty());
        Path deb = deb("rota", "1:1.1.0~rc1-2", "amd64", compression);

        Result result = rota.line("self-upgrade --parallel 4 --package " + deb + " --package " + rpm("1.1.0~rc1"));

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(rota.operator.requests())
                .filteredOn(CreatePlanRequest.class::isInstance)
                .map(CreatePlanRequest.class::cast)
                .extracting(q -> q.getTo() + " " + q.getSelfUpgrade().getPlatformsList() + " "
                        + q.getSelfUpgrade().getParallel() + (q.getDryRun() ? " dry" : ""))
                .containsExactly("1.1.0-rc1 [deb amd64, rpm aarch64] 4 dry", "1.1.0-rc1 [deb amd64, rpm aarch64] 4");
        ReleaseHeader header = rota.operator.request(ReleaseHeader.class);
        assertThat(header.getProduct() + " " + header.getVersion()).isEqualTo("rota 1.1.0-rc1");
    }

    @Test
    void rejectsFilesThatAreNotOneVersionOfRotaBeforeSendingAnything() throws IOException {
        Path good = deb("rota", "1.0.1", "amd64", "gz");
        Path cut = Files.write(directory.resolve("cut.rpm"), Arrays.copyOf(Files.readAllBytes(rpm("1.0.1")), 150));
        Map<String, String> errors = Map.of(
                "--package " + deb("ejabberd", "24.12-1", "amd64", "gz"),
                "is the package ejabberd, not rota",
                "--package " + Files.writeString(directory.resolve("rota.deb"), "<html>"),
                "is not a .deb or .rpm package",
                "--package " + cut,
                "it is truncated",
                "--package " + directory.resolve("none.deb"),
                "does not exist",
                "--package " + good + " --package " + rpm("1.0.2"),
                "is version 1.0.1, but",
                "--package " + good + " --package " + good,
                "is the second package for deb amd64",
                "--package " + good + " --to 1.0.1",
                "give either --package FILE or --to VERSION",
                "--to 1.0.1 --parallel 0",
                "--parallel must be from 1 to 1000, found 0");

        errors.forEach((options, error) -> {
            Result result = rota.line("self-upgrade " + options);
            assertThat(result.exitCode()).as(options).isEqualTo(2);
            assertThat(result.err().replaceAll("\\s+", " ")).contains(error);
        });
        assertThat(rota.operator.requests()).isEmpty();
    }

    @Test
    void uploadsNothingIfTheHostsAreRefusedOrUpToDate() throws IOException {
        String command = "self-upgrade --package " + deb("rota", "1.0.1", "arm64", "gz");
        rota.operator.release(Optional.empty());

        rota.operator.failing(Status.FAILED_PRECONDITION.withDescription("n1 needs deb amd64"), "BAD_ARTIFACT");
        assertThat(rota.line(command).exitCode()).isEqualTo(3);
        rota.operator.failing(Status.FAILED_PRECONDITION.withDescription("all run 1.0.1"), "UP_TO_DATE");
        Result upToDate = rota.line(command);

        assertThat(upToDate.exitCode()).isZero();
        assertThat(upToDate.out()).isEqualTo("all run 1.0.1\n");
        assertThat(rota.operator.requests()).hasOnlyElementsOfType(CreatePlanRequest.class);
    }

    private Path deb(String name, String version, String architecture, String compression) throws IOException {
        byte[] control = ("Package: " + name + "\nVersion: " + version + "\nArchitecture: " + architecture + "\n")
                .getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(
                new CompressorStreamFactory().createCompressorOutputStream(compression, packed))) {
            TarArchiveEntry entry = new TarArchiveEntry("./control");
            entry.setSize(control.length);
            tar.putArchiveEntry(entry);
            tar.write(control);
            tar.closeArchiveEntry();
        }
        Path file = Files.createTempFile(directory, "download", "");
        try (ArArchiveOutputStream ar = new ArArchiveOutputStream(Files.newOutputStream(file))) {
            member(ar, "debian-binary", "2.0\n".getBytes(StandardCharsets.UTF_8));
            member(ar, "control.tar." + compression.replace("zstd", "zst"), packed.toByteArray());
        }
        return file;
    }

    private static void member(ArArchiveOutputStream ar, String name, byte[] content) throws IOException {
        ar.putArchiveEntry(new ArArchiveEntry(name, content.length));
        ar.write(content);
        ar.closeArchiveEntry();
    }

    /** A lead, a signature header of 3 bytes with its padding, and a header with name, version and architecture. */
    private Path rpm(String version) throws IOException {
        byte[] data = ("rota\0aarch64\0" + version + "\0").getBytes(StandardCharsets.UTF_8);
        ByteBuffer rpm = ByteBuffer.allocate(512).putInt(0xedabeedb).position(96);
        rpm.putLong(0x8eade801L << 32).putInt(0).putInt(3).putLong(0);
        rpm.putLong(0x8eade801L << 32).putInt(3).putInt(data.length);
        Map.of(1000, 0, 1022, 5, 1001, 13)
                .forEach((tag, offset) ->
                        rpm.putInt(tag).putInt(6).putInt(offset).putInt(1));
        return Files.write(
                Files.createTempFile(directory, "download", ""), rpm.put(data).array());
    }
}
