package dev.rota.demo;

import com.google.common.io.Resources;
import dev.rota.sample.Extension;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Builds variants of the sample product's modules without a compiler, by replacing a word in their class files with one of equal length.
 */
public final class SampleModules {
    private static final String SUFFIX = ".class";

    private SampleModules() {}

    /** The class file of a module as the releases ship it. */
    static byte[] original(String module) throws IOException {
        return Resources.toByteArray(Resources.getResource(Extension.class, "module/" + module + SUFFIX));
    }

    /** Writes a variant with {@code word} replaced by {@code instead}. Both must be ASCII and of equal length. */
    public static void write(Path directory, String module, String word, String instead) throws IOException {
        String text = new String(original(module), StandardCharsets.ISO_8859_1);
        if (word.length() != instead.length() || !text.contains(word)) {
            throw new IllegalArgumentException(
                    "'" + instead + "' cannot take the place of '" + word + "' in " + module);
        }
        Files.createDirectories(directory);
        Files.write(
                directory.resolve(module + SUFFIX), text.replace(word, instead).getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Writes a truncated class file. */
    public static void writeCutOff(Path directory, String module) throws IOException {
        Files.createDirectories(directory);
        byte[] whole = original(module);
        Files.write(directory.resolve(module + SUFFIX), Arrays.copyOf(whole, whole.length / 2));
    }
}
