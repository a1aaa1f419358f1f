package dev.rota.bench.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Incompressible files of one size. Each one's content follows from its number, so it can be checked without a copy. */
record UserFiles(FileProduct product, int count, int bytesEach) {
    long bytes() {
        return (long) count * bytesEach;
    }

    void create(Path directory) throws IOException {
        for (int file = 0; file < count; file++) {
            write(directory, file, file);
        }
    }

    /** Renames them, which leaves the times of the files as they are. */
    void move(Path from, Path to) throws IOException {
        for (String name : topNames()) {
            Files.move(from.resolve(name), to.resolve(name));
        }
    }

    /** The number of files in a change. */
    int changed() {
        return Math.max(1, count / 100);
    }

    /** Changes a hundredth of the files, spread over the tree: in turn one is overwritten, one is deleted and one is added. */
    void change(Path directory, int round) throws IOException {
        for (int i = 0; i < changed(); i++) {
            int file = chosen(i, round);
            switch (i % 3) {
                case 0 -> write(directory, file, -1L - file);
                case 1 -> Files.delete(directory.resolve(product.path(file)));
                default -> Files.write(added(directory, file), content(-1L - file));
            }
        }
    }

    /** Fails unless a rollback has undone that change, and left all other files as they were. Deletes the added files that may stay. */
    void verify(Path directory, int round) throws IOException {
        for (int i = 2; i < changed() && product.keepsNewerFiles(); i += 3) {
            Files.delete(added(directory, chosen(i, round)));
        }
        for (int file = 0; file < count; file++) {
            Path path = directory.resolve(product.path(file));
            if (!Files.exists(path) || !Arrays.equals(Files.readAllBytes(path), content(file))) {
                throw new IOException(path + " is not the file of the backup");
            }
        }
        long found = 0;
        for (String name : topNames()) {
            try (Stream<Path> files = Files.find(directory.resolve(name), 99, (path, file) -> !file.isDirectory())) {
                found += files.count();
            }
        }
        if (found != count) {
            throw new IOException(directory + " has " + found + " files, and the backup had " + count);
        }
    }

    void delete(Path directory) throws IOException {
        for (String name : topNames()) {
            try (Stream<Path> all = Files.walk(directory.resolve(name))) {
                for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }

    private int chosen(int i, int round) {
        return (i * 100 + round) % count;
    }

    private Path added(Path directory, int beside) {
        return directory.resolve(product.path(beside) + ".new");
    }

    private List<String> topNames() {
        return IntStream.range(0, count)
                .mapToObj(file -> Path.of(product.path(file)).getName(0).toString())
                .distinct()
                .toList();
    }

    private void write(Path directory, int file, long seed) throws IOException {
        Path path = directory.resolve(product.path(file));
        Files.createDirectories(path.resolveSibling(""));
        Files.write(path, content(seed));
    }

    private byte[] content(long seed) {
        SplittableRandom random = new SplittableRandom(seed).split();
        ByteBuffer bytes = ByteBuffer.allocate(bytesEach);
        while (bytes.remaining() >= Long.BYTES) {
            bytes.putLong(random.nextLong());
        }
        return bytes.array();
    }
}
