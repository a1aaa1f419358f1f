package dev.rota.agent.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import dev.rota.archive.RawPath;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * The extended attributes of a file, which include its ACLs and its SELinux label. Symbolic links are never followed.
 *
 * @param values by name; both have one character for each byte
 */
public record ExtendedAttributes(Map<String, String> values) {
    public static final ExtendedAttributes NONE = new ExtendedAttributes(Map.of());

    /** The name of the attribute that holds the ACL. */
    public static final String ACL = "system.posix_acl_access";

    private static final String DEFAULT_ACL = "system.posix_acl_default";
    private static final Set<String> ACCESS_RULES = Set.of(ACL, DEFAULT_ACL, "system.nfs4_acl", "security.selinux");

    /** The kernel derives these from the inode and from the ACLs. */
    private static final Set<String> DERIVED =
            Set.of("security.evm", "trusted.SGI_ACL_FILE", "trusted.SGI_ACL_DEFAULT");

    private static final int ENOENT = 2;
    private static final int ENOTDIR = 20;
    private static final int ERANGE = 34;
    private static final int ENODATA = 61;
    private static final int ENOTSUP = 95;

    /** Reads all that the agent may see. A file system that has none is no error. */
    public static ExtendedAttributes of(Path file) throws IOException {
        return read(file, false);
    }

    public static ExtendedAttributes of(PinnedFile file) throws IOException {
        return read(file.path(), true);
    }

    private static ExtendedAttributes read(Path file, boolean follow) throws IOException {
        byte[] path = terminated(file);
        String names = query(
                        file,
                        (into, size) -> follow
                                ? XattrCalls.listxattr(path, into, size)
                                : XattrCalls.llistxattr(path, into, size))
                .orElse("");
        if (names.isEmpty()) {
            return NONE;
        }
        Map<String, String> values = new TreeMap<>();
        for (String name : names.split("\0", -1)) {
            if (!name.isEmpty() && !DERIVED.contains(name)) {
                byte[] key = terminated(name);
                query(
                                file,
                                (into, size) -> follow
                                        ? XattrCalls.getxattr(path, key, into, size)
                                        : XattrCalls.lgetxattr(path, key, into, size))
                        .ifPresent(value -> values.put(name, value));
            }
        }
        return new ExtendedAttributes(values);
    }

    /** Gives a copy, which has its mode already, the attributes of its original. */
    public static void copy(Path original, Path copy) throws IOException {
        if (of(original).applyTo(copy).contains(ACL)) {
            FileModes.set(copy, safeMode(FileModes.of(copy), Set.of(ACL)));
        }
    }

    /** The mode for a file that has refused these attributes. Without its ACL, other users would gain what the ACL has denied them. */
    public static int safeMode(int mode, Set<String> refused) {
        return refused.contains(ACL) ? mode & ~077 : mode;
    }

    public boolean hasAcl() {
        return values.containsKey(ACL);
    }

    /** Only the attributes that decide who has access, as opposed to those that belong to the content. */
    public ExtendedAttributes accessRules() {
        Map<String, String> rules = new TreeMap<>(values);
        rules.keySet().retainAll(ACCESS_RULES);
        return new ExtendedAttributes(rules);
    }

    /**
     * Sets the attributes, and removes an ACL that is not among them, such as an inherited one. Call it after changing the owner, which
     * clears capabilities, and while the owner may write. An ACL changes the mode.
     *
     * @return the names that the file system or the agent's rights did not allow
     */
    public Set<String> applyTo(Path file) throws IOException {
        Map<String, String> present = of(file).values();
        byte[] path = terminated(file);
        Set<String> refused = new TreeSet<>();
        for (String acl : List.of(ACL, DEFAULT_ACL)) {
            boolean unwanted = present.containsKey(acl) && !values.containsKey(acl);
            if (unwanted && XattrCalls.lremovexattr(path, terminated(acl)) != 0) {
                refused.add(acl);
            }
        }
        // The ACL comes last, because it may take away the permission to write the others.
        List<String> names = values.keySet().stream()
                .sorted((a, b) -> Boolean.compare(a.equals(ACL), b.equals(ACL)))
                .toList();
        for (String name : names) {
            String value = values.getOrDefault(name, "");
            if (!value.equals(present.get(name)) && !set(path, name, value.getBytes(ISO_8859_1))) {
                refused.add(name);
            }
        }
        return refused;
    }

    private static boolean set(byte[] path, String name, byte[] value) {
        return XattrCalls.lsetxattr(path, terminated(name), value, new NativeLong(value.length), 0) == 0;
    }

    /** Makes a call that first tells the size of its answer. Empty if there is no such attribute. */
    private static Optional<String> query(Path file, BiFunction<byte[], NativeLong, NativeLong> call)
            throws IOException {
        byte[] answer = new byte[0];
        while (true) {
            int size;
            try {
                size = call.apply(answer, new NativeLong(answer.length)).intValue();
            } catch (LinkageError e) {
                throw new IOException(
                        "the library JNA cannot be loaded (" + e
                                + "); set ROTA_JAVA_OPTS=-DZstdTempFolder=DIR to a writable directory that is not mounted noexec",
                        e);
            }
            if (size > answer.length) {
                answer = new byte[size];
            } else if (size >= 0) {
                return Optional.of(new String(answer, 0, size, ISO_8859_1));
            } else if (Native.getLastError() == ERANGE && answer.length > 0) {
                answer = new byte[0]; // It has grown since the first call.
            } else {
                return absent(file, Native.getLastError());
            }
        }
    }

    private static Optional<String> absent(Path file, int error) throws IOException {
        return switch (error) {
            case ENODATA, ENOTSUP -> Optional.empty();
            case ENOENT, ENOTDIR -> throw new NoSuchFileException(file.toString());
            default ->
                throw new FileSystemException(
                        file.toString(), null, "its extended attributes cannot be read (errno " + error + ")");
        };
    }

    private static byte[] terminated(Path file) {
        return terminated(RawPath.of(file).bytes());
    }

    private static byte[] terminated(String bytes) {
        return (bytes + '\0').getBytes(ISO_8859_1);
    }
}
