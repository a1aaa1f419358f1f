package dev.rota.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.apache.commons.io.FileUtils;

/**
 * Reads whole files up to a limit. An oversized regular file is refused unread; a pipe or device is read to one byte past the limit.
 * Every failure has the message {@code FILE: reason}, and {@link FileSystemException#getReason} is fit to show to a user.
 */
public final class InputFiles {
    private InputFiles() {}

    /** The content of a file of at most {@code maxBytes}. */
    public static byte[] bytes(Path file, int maxBytes) throws FileSystemException {
        String name = file.toString();
        try {
            return read(file, maxBytes);
        } catch (NoSuchFileException e) {
            throw withCause(new NoSuchFileException(name, null, "there is no such file"), e);
        } catch (AccessDeniedException e) {
            throw withCause(new AccessDeniedException(name, null, "the file cannot be read by this user"), e);
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException e) {
            throw withCause(new FileSystemException(name, null, "the file cannot be read: " + e.getMessage()), e);
        }
    }

    /** The {@linkplain EncodedText text} of a file of at most {@code maxBytes}, without its byte order mark. */
    public static String text(Path file, int maxBytes) throws FileSystemException {
        return decode(file, EncodedText.of(bytes(file, maxBytes)));
    }

    /** Like {@link #text}, but keeps a byte order mark, for text that is hashed or written back. */
    public static String verbatimText(Path file, int maxBytes) throws FileSystemException {
        EncodedText text = EncodedText.of(bytes(file, maxBytes));
        text.content().rewind();
        return decode(file, text);
    }

    private static String decode(Path file, EncodedText text) throws FileSystemException {
        try {
            return text.decode();
        } catch (CharacterCodingException e) {
            throw withCause(
                    new FileSystemException(file.toString(), null, "the file is not " + text.charset() + " text"), e);
        }
    }

    private static byte[] read(Path file, int maxBytes) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        if (attributes.isDirectory()) {
            throw new FileSystemException(file.toString(), null, "this is a directory, not a file");
        }
        if (attributes.size() <= maxBytes) {
            try (InputStream in = Files.newInputStream(file)) {
                byte[] content = in.readNBytes(maxBytes + 1);
                if (content.length <= maxBytes) {
                    return content;
                }
            }
        }
        throw new FileSystemException(
                file.toString(), null, "the file is larger than " + FileUtils.byteCountToDisplaySize(maxBytes));
    }

    private static FileSystemException withCause(FileSystemException failure, IOException cause) {
        failure.initCause(cause);
        return failure;
    }
}
