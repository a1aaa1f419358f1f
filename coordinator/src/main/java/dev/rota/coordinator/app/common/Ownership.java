package dev.rota.coordinator.app.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Comparator;
import java.util.stream.Stream;

/** Gives files that root creates to the user who will use them. */
public final class Ownership {
    private Ownership() {}

    /** Whether this process runs as root. */
    public static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** As root, gives a tree to the owner of the directory that contains it. Otherwise it does nothing. */
    public static void inherit(Path tree) throws IOException {
        Path parent = tree.toAbsolutePath().getParent();
        if (parent == null || !isRoot()) {
            return;
        }
        PosixFileAttributes owner = Files.readAttributes(parent, PosixFileAttributes.class);
        try (Stream<Path> files = Files.walk(tree)) {
            // Children first: the new owner cannot then replace a directory that is still to be visited.
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                PosixFileAttributeView view =
                        Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
                view.setOwner(owner.owner());
                view.setGroup(owner.group());
            }
        }
    }
}
