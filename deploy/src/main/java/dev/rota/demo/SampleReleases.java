package dev.rota.demo;

import dev.rota.demo.standin.ReleaseArchive;
import dev.rota.sample.Release;
import dev.rota.sample.SampleNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.io.IOUtils;
import org.apache.commons.lang3.StringUtils;
import org.jgroups.JChannel;

/** Builds the sample product's release artifacts from the classes this program itself runs with. */
public final class SampleReleases {
    private static final String PACKAGE = "dev/rota/sample/";
    /** Modules every release has. */
    private static final List<String> MODULES = List.of("Clock", "Greeter");

    private SampleReleases() {}

    /** The artifact of one release: {@code bin/}, {@code lib/} and {@code VERSION} in a tar.gz. */
    public static Path build(Release release, Path repository, Path directory) throws IOException {
        Files.createDirectories(directory);
        Path file = directory.resolve("sample-" + release.version() + ".tar.gz");
        // The jars are compressed already.
        try (ReleaseArchive archive = new ReleaseArchive(file, Deflater.NO_COMPRESSION)) {
            archive.text("VERSION", release.version() + "\n");
            for (String script : List.of("sampled", "samplectl")) {
                archive.add(
                        "bin/" + script, Files.readAllBytes(repository.resolve("deploy/sample/bin/" + script)), true);
            }
            for (String module : MODULES) {
                archive.add("modules/" + module + ".class", SampleModules.original(module), false);
            }
            archive.add("lib/sample.jar", productJar(), false);
            for (Class<?> library : List.of(JChannel.class, TarArchiveEntry.class, IOUtils.class, StringUtils.class)) {
                Path jar = origin(library);
                archive.add("lib/" + jar.getFileName(), Files.readAllBytes(jar), false);
            }
        }
        return file;
    }

    private static byte[] productJar() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Path origin = origin(SampleNode.class);
        try (JarOutputStream jar = new JarOutputStream(bytes)) {
            if (Files.isDirectory(origin)) {
                try (Stream<Path> classes = Files.list(origin.resolve(PACKAGE))) {
                    for (Path file :
                            classes.filter(Files::isRegularFile).sorted().toList()) {
                        put(jar, PACKAGE + file.getFileName(), Files.readAllBytes(file));
                    }
                }
            } else {
                try (InputStream raw = Files.newInputStream(origin);
                        ZipInputStream zip = new ZipInputStream(raw)) {
                    for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                        if (entry.getName().startsWith(PACKAGE)
                                && entry.getName().indexOf('/', PACKAGE.length()) < 0) {
                            put(jar, entry.getName(), zip.readAllBytes());
                        }
                    }
                }
            }
        }
        return bytes.toByteArray();
    }

    private static void put(JarOutputStream jar, String name, byte[] bytes) throws IOException {
        JarEntry entry = new JarEntry(name);
        entry.setTime(0);
        jar.putNextEntry(entry);
        jar.write(bytes);
        jar.closeEntry();
    }

    /** The jar or directory a class was loaded from. */
    static Path origin(Class<?> type) throws IOException {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IOException("cannot tell where " + type.getName() + " was loaded from", e);
        }
    }
}
