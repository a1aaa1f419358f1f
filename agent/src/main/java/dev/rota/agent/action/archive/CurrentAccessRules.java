package dev.rota.agent.action.archive;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.agent.file.ExtendedAttributes;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.file.FileTrees;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Gives the files of a backup that recorded no attributes the ACLs and labels of the files that they replace. The group's bits of such a
 * file's mode are the mask of its ACL, so without the ACL the whole group would gain them.
 */
final class CurrentAccessRules {
    private CurrentAccessRules() {}

    static void adopt(Path unpacked, Path current) throws IOException {
        FileTrees.visit(unpacked, (file, found) -> {
            Path replaced = current.resolve(unpacked.relativize(file));
            boolean sameKind = found.isDirectory()
                    ? Files.isDirectory(replaced, NOFOLLOW_LINKS)
                    : found.isRegularFile() && Files.isRegularFile(replaced, NOFOLLOW_LINKS);
            ExtendedAttributes rules = sameKind ? rulesOf(replaced) : ExtendedAttributes.NONE;
            if (!rules.values().isEmpty()) {
                int mode = FileModes.of(file);
                FileModes.set(file, ExtendedAttributes.safeMode(mode, rules.applyTo(file)));
            }
            return true;
        });
    }

    private static ExtendedAttributes rulesOf(Path file) throws IOException {
        try {
            return ExtendedAttributes.of(file).accessRules();
        } catch (FileSystemException goneOrDamaged) {
            // The restore is what repairs it.
            return ExtendedAttributes.NONE;
        }
    }
}
