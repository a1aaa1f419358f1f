package dev.rota.input;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * The bytes of a text file: UTF-8, or UTF-16 with a byte order mark, as PowerShell and Notepad write it.
 *
 * @param content positioned after the mark; decoding consumes it, and stops at the first invalid byte
 */
public record EncodedText(Charset charset, ByteBuffer content) {
    public static EncodedText of(byte[] file) {
        try (BOMInputStream in = BOMInputStream.builder()
                .setInputStream(new ByteArrayInputStream(file))
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16BE, ByteOrderMark.UTF_16LE)
                .get()) {
            ByteBuffer content = ByteBuffer.wrap(file);
            return in.hasBOM()
                    ? new EncodedText(
                            Charset.forName(in.getBOMCharsetName()),
                            content.position(in.getBOM().length()))
                    : new EncodedText(StandardCharsets.UTF_8, content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String decode() throws CharacterCodingException {
        return charset.newDecoder().decode(content).toString();
    }

    /** Invalid bytes become U+FFFD. */
    public String decodeLeniently() {
        return charset.decode(content).toString();
    }
}
