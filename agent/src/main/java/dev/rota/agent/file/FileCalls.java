package dev.rota.agent.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Platform;
import dev.rota.archive.RawPath;
import java.nio.file.Path;

/** The C library's calls for file descriptors, which Java does not expose. Each returns -1 if it fails. */
final class FileCalls {
    static {
        JnaLibrary.locate();
        Native.register(Platform.C_LIBRARY_NAME);
    }

    private static final boolean ARM_FLAGS = Platform.isARM() || Platform.isPPC();

    static final int O_RDONLY = 0;
    static final int O_WRONLY = 1;
    static final int O_NOFOLLOW = ARM_FLAGS ? 0100000 : 0400000;
    static final int O_PATH = 010000000;
    static final int O_TMPFILE = ARM_FLAGS ? 020040000 : 020200000;
    static final int SEEK_DATA = 3;
    static final int SEEK_HOLE = 4;
    static final int FICLONE = 0x40049409;

    private FileCalls() {}

    static int open(Path path, int flags) {
        return open((RawPath.of(path).bytes() + '\0').getBytes(ISO_8859_1), flags, 0600);
    }

    private static native int open(byte[] path, int flags, int mode);

    static native int close(int descriptor);

    static native int ioctl(int descriptor, NativeLong request, int argument);

    static native NativeLong lseek(int descriptor, NativeLong offset, int whence);
}
