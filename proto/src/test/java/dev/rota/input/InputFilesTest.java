package dev.rota.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InputFilesTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkChoosesTheEncodingAndIsKeptOnlyOnRequest(String charset, @TempDir Path temporary)
            throws IOException {
        Path file = Files.write(temporary.resolve("marked"), "\uFEFFcaf\u00e9\r\n".getBytes(Charset.forName(charset)));

        assertThat(InputFiles.text(file, 100)).isEqualTo("caf\u00e9\r\n");
        assertThat(InputFiles.verbatimText(file, 100)).isEqualTo("\uFEFFcaf\u00e9\r\n");
    }

    @Test
    void theLimitIsInclusive(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "12345");
        assertThat(InputFiles.text(file, 5)).isEqualTo("12345");
        assertThatThrownBy(() -> InputFiles.text(file, 4)).hasMessage(file + ": the file is larger than 4 bytes");
    }

    @Test
    void refusesAFileThatNoArrayCouldHold(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("big");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(3L << 30);
        }
        assertThatThrownBy(() -> InputFiles.bytes(file, 4 << 20)).hasMessageEndingWith("larger than 4 MB");
    }

    @Test
    void stopsReadingAnEndlessDevice() {
        assertThatThrownBy(() -> InputFiles.bytes(Path.of("/dev/zero"), 8 << 10))
                .hasMessage("/dev/zero: the file is larger than 8 KB");
    }

    @Test
    void aByteOrderMarkIsNotText(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "\uFEFFtoken");
        assertThat(InputFiles.text(file, 100)).isEqualTo("token");
        assertThat(InputFiles.verbatimText(file, 100)).isEqualTo("\uFEFFtoken");
    }

    @Test
    void failuresNameTheirCause(@TempDir Path directory) throws IOException {
        Path latin = Files.write(directory.resolve("latin"), new byte[] {(byte) 0xfc});
        assertThatThrownBy(() -> InputFiles.text(latin, 100)).hasMessageEndingWith("not UTF-8 text");
        assertThatThrownBy(() -> InputFiles.text(directory, 100)).hasMessageEndingWith("a directory, not a file");
        assertThatThrownBy(() -> InputFiles.text(directory.resolve("missing"), 100))
                .isInstanceOf(NoSuchFileException.class)
                .hasMessageEndingWith("there is no such file");
    }
}
