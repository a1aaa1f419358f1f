package dev.rota.contract.artifact;

import java.nio.charset.StandardCharsets;

/** The kind of a release file, recognized by its first bytes. */
public enum ArtifactFormat {
    DEB("a .deb package"),
    RPM("an .rpm package"),
    /** An ELF binary, or a script such as a self-extracting installer. */
    EXECUTABLE("an installer or binary"),
    /** Anything else, usually an archive. */
    OTHER("an archive");

    /** How many bytes {@link #of} and {@link Architecture#ofBinary} need. */
    public static final int HEAD_BYTES = 64;

    private final String description;

    ArtifactFormat(String description) {
        this.description = description;
    }

    /** The format of a file that begins with these bytes. */
    public static ArtifactFormat of(byte[] head) {
        String text = new String(head, StandardCharsets.ISO_8859_1);
        if (text.startsWith("!<arch>\ndebian-binary")) {
            return DEB;
        }
        if (text.startsWith("\355\253\356\333")) {
            return RPM;
        }
        return text.startsWith("\177ELF") || text.startsWith("#!") ? EXECUTABLE : OTHER;
    }

    /** Whether a package manager installs it. */
    public boolean isPackage() {
        return this == DEB || this == RPM;
    }

    /** A noun phrase for messages. */
    public String description() {
        return description;
    }
}
