package dev.rota.agent.action.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.agent.action.Bench;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.archive.ArchiveReader;
import dev.rota.archive.BadArchiveException;
import dev.rota.archive.EntryRules;
import dev.rota.contract.action.Work;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Archives as other tools write them. Validating one and unpacking it must agree. */
class VendorArchivesTest {
    static final Path FIXTURES = Path.of("src/test/resources/archives").toAbsolutePath();

    @TempDir
    Path dir;

    private static void validate(byte[] bytes) throws IOException {
        try (SeekableInMemoryByteChannel channel = new SeekableInMemoryByteChannel(bytes)) {
            ArchiveReader.read(
                    (into, at) -> channel.position(at).read(into),
                    bytes.length,
                    EntryRules.ofRelease((entry, content) -> {}));
        }
    }

    /** Returns the names of the files. */
    private List<String> unpack(Path archive) throws ActionFailure, IOException, InterruptedException {
        validate(Files.readAllBytes(archive));
        new Bench(dir).perform(new Work.Unpack(archive.toString(), "${root}/out"));
        return new String(
                        Shell.run(dir, "find out -type f ! -name .rota-artifact -printf '%P\\n'")
                                .getBytes(ISO_8859_1),
                        UTF_8)
                .lines()
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "cp437.zip,Menü.txt",
        "backslash.zip,shop/bin/run.sh",
        "umlaut.tar.gz,Übersicht.txt",
        "stream.zip,shop/run.sh"
    })
    void namesComeOutRight(String file, String name) throws ActionFailure, IOException, InterruptedException {
        assertThat(unpack(FIXTURES.resolve(file))).anyMatch(found -> found.endsWith(name));
    }

    @Test
    void anAbsoluteLinkFailsValidation() {
        assertThatThrownBy(() -> validate(Files.readAllBytes(FIXTURES.resolve("venv-link.tar.gz"))))
                .hasMessageContaining("leads outside");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gnu", "posix"})
    void namesAndSparseFilesOfGnuTarAreKept(String format) throws ActionFailure, IOException, InterruptedException {
        Shell.run(dir, """
                mkdir PK; cd PK; long=$(printf %0150d 0)
                echo a >M\374ller; echo b >M\366ller; echo c >M\303\274ller$long; ln -s M\374$long link; ln M\366ller \344
                truncate -s 100000 sparse\374; echo end >>sparse\374
                cd ..; tar -cSf a.tar PK --format=""" + format);
        assertThat(unpack(dir.resolve("a.tar"))).hasSize(5);
        assertThat(Shell.describe(dir.resolve("out/PK"))).isEqualTo(Shell.describe(dir.resolve("PK")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"gz", "bzip2", "xz", "zstd"})
    void concatenatedStreamsAreReadToTheirLastByte(String compression)
            throws ActionFailure, IOException, InterruptedException {
        byte[] tar =
                Shell.run(dir, "echo 1 >'a b'; echo 2 >c; tar -cf - 'a b' c").getBytes(ISO_8859_1);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte[] part : List.of(Arrays.copyOf(tar, 1024), Arrays.copyOfRange(tar, 1024, tar.length))) {
            try (OutputStream compressed =
                    new CompressorStreamFactory().createCompressorOutputStream(compression, out)) {
                compressed.write(part);
            }
        }
        assertThat(unpack(Files.write(dir.resolve("release"), out.toByteArray())))
                .containsExactlyInAnyOrder("a b", "c");
        assertThatThrownBy(() -> validate(Arrays.copyOf(out.toByteArray(), out.size() - 1)))
                .isInstanceOf(BadArchiveException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stream.zip", "shop.tar.xz"})
    void everyTruncationIsRefused(String file) throws IOException {
        byte[] whole = Files.readAllBytes(FIXTURES.resolve(file));
        validate(whole);
        for (int length = 0; length < whole.length; length += 3) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> validate(cut)).as("%d bytes", length).isInstanceOf(BadArchiveException.class);
        }
    }

    private static byte[] zip(String... names) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(out)) {
            zip.setUseLanguageEncodingFlag(false);
            zip.setLevel(0);
            for (String name : names) {
                ZipArchiveEntry entry = new ZipArchiveEntry(name);
                entry.setUnixMode(0644);
                zip.putArchiveEntry(entry);
                zip.write("content".getBytes(UTF_8));
                zip.closeArchiveEntry();
            }
        }
        return out.toByteArray();
    }

    @Test
    void aUnixZipKeepsBackslashesAndUndeclaredUtf8() throws ActionFailure, IOException, InterruptedException {
        String[] names = {"units/a\\x2db.mount", "Menü"};
        assertThat(unpack(Files.write(dir.resolve("a.zip"), zip(names)))).containsExactlyInAnyOrder(names);
    }

    @Test
    void validationFindsWhatWouldFailOnTheDisk() throws IOException {
        assertThatThrownBy(() -> validate(zip("a/b", "./a//b"))).hasMessageContaining("twice");
        assertThatThrownBy(() -> validate(zip("a/b", "a"))).hasMessageContaining("twice");
        assertThatThrownBy(() -> validate(zip("a", "a/b/c"))).hasMessageContaining("through the file a");
        assertThatThrownBy(() -> validate(zip("ü".repeat(128)))).hasMessageContaining("too long");
        String[] many =
                IntStream.rangeClosed(0, 1000).mapToObj(i -> "f" + i % 1000).toArray(String[]::new);
        assertThatThrownBy(() -> validate(zip(many))).hasMessage("entry f0 appears twice");
        byte[] altered =
                new String(zip("a"), ISO_8859_1).replace("content", "Content").getBytes(ISO_8859_1);
        assertThatThrownBy(() -> validate(altered)).hasMessageContaining("checksum");
    }
}
