package dev.rota.agent.file;

import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Platform;

/** The C library's calls for extended attributes, of which Java offers only the namespace {@code user}. Names end with a zero byte. */
final class XattrCalls {
    static {
        JnaLibrary.locate();
        Native.register(Platform.C_LIBRARY_NAME);
    }

    private XattrCalls() {}

    static native NativeLong llistxattr(byte[] path, byte[] list, NativeLong size);

    static native NativeLong lgetxattr(byte[] path, byte[] name, byte[] value, NativeLong size);

    static native NativeLong listxattr(byte[] path, byte[] list, NativeLong size);

    static native NativeLong getxattr(byte[] path, byte[] name, byte[] value, NativeLong size);

    static native int lsetxattr(byte[] path, byte[] name, byte[] value, NativeLong size, int flags);

    static native int lremovexattr(byte[] path, byte[] name);
}
