package dev.rota.agent.exec;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A regular file that a process has open, with its offset and size in bytes, as {@code /proc} shows it. */
public record OpenFile(Path path, boolean writing, long position, long size) {
    private static final Pattern INFO = Pattern.compile("pos:\\s*(\\d+)\\s+flags:\\s*([0-7]+)");
    private static final int ACCESS_MODE = 3;

    /** The files below a directory that the descendants of a process have open. Best effort. */
    public static List<OpenFile> below(Path directory, ProcessHandle ancestor) {
        return ancestor.descendants()
                .flatMap(process -> of(Path.of("/proc", Long.toString(process.pid())), directory).stream())
                .toList();
    }

    private static List<OpenFile> of(Path process, Path directory) {
        List<OpenFile> files = new ArrayList<>();
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
            Path real = directory.toRealPath();
            for (Path descriptor : descriptors) {
                Path path = Files.readSymbolicLink(descriptor);
                if (path.startsWith(real) && Files.isRegularFile(descriptor)) {
                    Matcher info =
                            INFO.matcher(Files.readString(process.resolve("fdinfo/" + descriptor.getFileName())));
                    if (info.find()) {
                        boolean writing = (Long.parseLong(info.group(2), 8) & ACCESS_MODE) != 0;
                        files.add(new OpenFile(path, writing, Long.parseLong(info.group(1)), Files.size(descriptor)));
                    }
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            // The process ended, closed a file meanwhile, or belongs to another user.
        }
        return files;
    }
}
