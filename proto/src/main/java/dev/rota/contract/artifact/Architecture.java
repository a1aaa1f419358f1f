package dev.rota.contract.artifact;

import dev.rota.contract.text.Labelled;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A processor architecture for which a release can have its own file. */
public enum Architecture implements Labelled {
    AMD64("amd64|x86[_-]64|x64", 62),
    ARM64("arm64|aarch64", 183),
    PPC64EL("ppc64el|ppc64le", 21),
    S390X("s390x", 22),
    RISCV64("riscv64", 243),
    ARMHF("armhf|armv7l?|arm", 40),
    I386("i[36]86|386|x86(?![_-]64)", 3);

    private static final int ELF_BYTE_ORDER_AT = 5;
    private static final int ELF_MACHINE_AT = 18;

    private final Pattern names;
    private final int elfMachine;

    Architecture(String names, int elfMachine) {
        this.names = Pattern.compile("(?i)(?<![a-z0-9])(" + names + ")(?![a-z0-9])");
        this.elfMachine = elfMachine;
    }

    /** The architecture with this name in Debian, RPM, Go or Java. */
    public static Optional<Architecture> named(String name) {
        return only(a -> a.names.matcher(name).matches());
    }

    /** The architecture that a file name mentions; empty unless there is exactly one. */
    public static Optional<Architecture> inFileName(String name) {
        return only(a -> a.names.matcher(name).find());
    }

    /** The architecture of an ELF binary that begins with these bytes; empty for other files. */
    public static Optional<Architecture> ofBinary(byte[] head) {
        if (head.length < ELF_MACHINE_AT + Short.BYTES
                || !new String(head, StandardCharsets.ISO_8859_1).startsWith("\177ELF")) {
            return Optional.empty();
        }
        int machine = ByteBuffer.wrap(head)
                .order(head[ELF_BYTE_ORDER_AT] == 1 ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN)
                .getShort(ELF_MACHINE_AT);
        return only(a -> a.elfMachine == machine);
    }

    private static Optional<Architecture> only(Predicate<Architecture> test) {
        List<Architecture> found = Arrays.stream(values()).filter(test).toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }
}
