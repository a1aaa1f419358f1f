package dev.rota.chaos;

import dev.rota.demo.Processes;
import dev.rota.demo.ejabberd.Node;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Mounts a small tmpfs on each node's directory, so that it can be filled. This needs root and a private mount namespace. Without them,
 * nodes use the machine's disk, which is never filled.
 */
final class Disks {
    /** Set by the launcher when the program has a private mount namespace. */
    static final String PROPERTY = "rota.chaos.mounts";

    static final long MB = 1024L * 1024;

    private static final String SIZE = "400m";
    private static final String FILLER = "filler";
    private static final int BLOCK = 64 * 1024;

    private Disks() {}

    static boolean available() {
        return Boolean.getBoolean(PROPERTY);
    }

    /** Mounts the nodes' disks, if that is possible here. */
    static void mount(List<Node> nodes) throws IOException, InterruptedException {
        if (!available()) {
            return;
        }
        for (Node node : nodes) {
            Files.createDirectories(node.home());
            Processes.system(
                    "mount",
                    "-t",
                    "tmpfs",
                    "-o",
                    "size=" + SIZE,
                    "rota-chaos",
                    node.home().toString());
        }
    }

    /** Unmounts the disks, which discards their content. */
    static void unmount(List<Node> nodes) throws IOException, InterruptedException {
        if (!available()) {
            return;
        }
        for (Node node : nodes) {
            if (Files.exists(node.root())) {
                Processes.system("umount", "--lazy", node.home().toString());
            }
        }
    }

    /** Fills the node's disk until at most {@code leave} bytes are free. */
    static void fill(Node node, long leave) throws IOException {
        byte[] block = new byte[BLOCK];
        Path file = node.home().resolve(FILLER);
        try (OutputStream out = Files.newOutputStream(file)) {
            for (long free = free(node); free > leave; free = free(node)) {
                out.write(block, 0, (int) Math.min(BLOCK, free - leave));
            }
        } catch (IOException e) {
            if (leave > 0) {
                throw e;
            }
        }
    }

    private static long free(Node node) throws IOException {
        return Files.getFileStore(node.home()).getUsableSpace();
    }

    /** Deletes the filler file. */
    static void empty(Node node) throws IOException {
        Files.deleteIfExists(node.home().resolve(FILLER));
    }
}
