package dev.rota.coordinator.service.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.Recipe;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReleaseCheckTest {
    private static final byte[] DEB = bytes("!<arch>\n" + member("debian-binary", "2.0\n")
            + member("control.tar.xz", "odd") + "\n" + member("data.tar.xz", "data"));

    static Stream<byte[]> files() throws IOException {
        // A lead, a signature header whose one entry gives the size 50, padding, and 50 bytes.
        byte[] rpm = ByteBuffer.allocate(186)
                .putInt(0xedabeedb)
                .putInt(104, 1)
                .putInt(108, 4)
                .putInt(112, 1000)
                .putInt(128, 50)
                .array();
        return Stream.of(
                DEB,
                rpm,
                Files.readAllBytes(Path.of("/bin/true")),
                bytes("#!/bin/sh\nfilesizes=\"4\"\nskip=\"3\"\ndata"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("files")
    void aFileWithoutItsLastByteIsRefusedAloneAndInABundle(byte[] file) throws IOException {
        byte[] cut = Arrays.copyOf(file, file.length - 1);

        assertThat(problem("ejabberd", "f", file)).isEmpty();
        assertThat(problem("ejabberd", "f", cut)).isEqualTo("f is truncated or damaged");
        assertThat(problem("ejabberd", "f.rota-bundle", bundle(file, file))).isEmpty();
        assertThat(problem("ejabberd", "f.rota-bundle", bundle(file, cut))).isEqualTo("f1 is truncated or damaged");
    }

    @Test
    void aFormatThatTheRecipeCannotStageIsRefused() throws IOException {
        assertThat(problem("sample", "f.deb", DEB)).contains("it is a .deb package");
        assertThat(problem("sample", "f.rota-bundle", bundle(DEB, DEB))).contains("no package action");
        assertThat(problem("ejabberd", "f.deb", bytes("<html>Not found"))).contains("not a .deb or .rpm");
    }

    @Test
    void anIncompleteBundleIsRefused() throws IOException {
        assertThat(problem("ejabberd", "f.rota-bundle", DEB)).contains("no manifest");
        assertThat(problem("ejabberd", "f.rota-bundle", bundle(DEB))).contains("f1 is missing");
    }

    @Test
    void theRulesOfUnpackingApplyAloneAndInABundle() throws IOException {
        Path fixtures = Path.of("../agent/src/test/resources/archives");
        byte[] link = Files.readAllBytes(fixtures.resolve("venv-link.tar.gz"));
        assertThat(problem("sample", "f", link)).contains("leads outside");
        for (String name : List.of("cp437.zip", "stream.zip", "backslash.zip", "shop.tar.xz")) {
            byte[] good = Files.readAllBytes(fixtures.resolve(name));
            assertThat(problem("sample", name, good)).isEmpty();
            assertThat(problem("ejabberd", "f.rota-bundle", bundle(good, link))).startsWith("f1 cannot be unpacked");
        }
    }

    private static String problem(String product, String name, byte[] content) throws IOException {
        Recipe recipe = Recipes.load(null).find(product).orElseThrow();
        return ReleaseCheck.problem(recipe, name, ArchiveCheckTest.content(content))
                .orElse("");
    }

    private static byte[] bundle(byte[]... files) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(out)) {
            store(zip, "manifest", bytes("rota-bundle 1\npackage f0\npackage f1\n"));
            for (int i = 0; i < files.length; i++) {
                store(zip, "f" + i, files[i]);
            }
        }
        return out.toByteArray();
    }

    private static void store(ZipOutputStream zip, String name, byte[] content) throws IOException {
        CRC32 crc = new CRC32();
        crc.update(content);
        ZipEntry entry = new ZipEntry(name);
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(content.length);
        entry.setCrc(crc.getValue());
        zip.putNextEntry(entry);
        zip.write(content);
    }

    private static String member(String name, String content) {
        return "%-48s%-10s`\n%s".formatted(name, content.length(), content);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
