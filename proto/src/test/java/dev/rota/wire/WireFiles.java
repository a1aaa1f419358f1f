package dev.rota.wire;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The contracts as they are compiled. */
final class WireFiles {
    private static final Pattern FIRST_MESSAGE =
            Pattern.compile("java_package = \"([\\w.]+)\".*?\\nmessage (\\w+)", Pattern.DOTALL);

    private WireFiles() {}

    /** Every .proto file of the module. */
    static List<FileDescriptor> all() throws IOException {
        List<FileDescriptor> all = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src", "main", "proto"))) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                MatchResult first = FIRST_MESSAGE
                        .matcher(Files.readString(file))
                        .results()
                        .findFirst()
                        .orElseThrow();
                all.add(empty(first.group(1) + "." + first.group(2))
                        .getDescriptorForType()
                        .getFile());
            }
        }
        return all;
    }

    /** The name of a file's goldens: its package, and its own name unless the package has that. */
    static String name(FileDescriptor file) {
        String own = file.getName().replaceAll(".*/|\\.proto$", "");
        return file.getPackage().contains("." + own + ".") ? file.getPackage() : file.getPackage() + "." + own;
    }

    /** Reads bytes with the compiled class of a message. */
    static Message read(Descriptor type, byte[] bytes) throws InvalidProtocolBufferException {
        return empty(type.getFile().getOptions().getJavaPackage() + "." + type.getName())
                .getParserForType()
                .parseFrom(bytes);
    }

    private static Message empty(String className) {
        try {
            return (Message)
                    Class.forName(className).getMethod("getDefaultInstance").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(className, e);
        }
    }
}
