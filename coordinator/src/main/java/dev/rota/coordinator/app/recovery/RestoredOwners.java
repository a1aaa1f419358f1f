package dev.rota.coordinator.app.recovery;

import dev.rota.coordinator.app.common.Ownership;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;

/**
 * Decides who owns the files that root restores. The coordinator's user is the owner of the data directory or, if that
 * is missing or root's, the user in the backup. Does nothing unless the process runs as root.
 */
record RestoredOwners(BackupManifest manifest, String user, String group) {
    private static final UserPrincipalLookupService NAMES =
            FileSystems.getDefault().getUserPrincipalLookupService();

    static RestoredOwners of(BackupManifest manifest, Path data) throws IOException {
        RestoredOwners original = new RestoredOwners(manifest, manifest.user(), manifest.group());
        if (!Ownership.isRoot()) {
            return original;
        }
        boolean known = exists(manifest.user(), manifest.group());
        if (Files.exists(data)) {
            PosixFileAttributes current = Files.readAttributes(data, PosixFileAttributes.class);
            if (!known || !current.owner().getName().equals("root")) {
                return new RestoredOwners(
                        manifest, current.owner().getName(), current.group().getName());
            }
        } else if (!known) {
            throw new IOException("the coordinator ran as " + manifest.user() + ":" + manifest.group()
                    + ", which does not exist on this host; install the package first, or create " + data
                    + " with the owner that you want");
        }
        return original;
    }

    /** Gives a file to the coordinator's user. */
    void give(Path file) throws IOException {
        change(file, user, group);
    }

    /** Gives a file to its owner in the backup, or to the coordinator's user if that owner does not exist here. */
    void give(Path file, String originalUser, String originalGroup) throws IOException {
        String newUser = originalUser.equals(manifest.user()) ? user : originalUser;
        String newGroup = originalGroup.equals(manifest.group()) ? group : originalGroup;
        if (exists(newUser, newGroup)) {
            change(file, newUser, newGroup);
        } else {
            give(file);
        }
    }

    private static void change(Path file, String user, String group) throws IOException {
        if (Ownership.isRoot()) {
            PosixFileAttributeView view =
                    Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            view.setOwner(NAMES.lookupPrincipalByName(user));
            view.setGroup(NAMES.lookupPrincipalByGroupName(group));
        }
    }

    private static boolean exists(String user, String group) throws IOException {
        try {
            NAMES.lookupPrincipalByName(user);
            NAMES.lookupPrincipalByGroupName(group);
            return true;
        } catch (UserPrincipalNotFoundException e) {
            return false;
        }
    }
}
