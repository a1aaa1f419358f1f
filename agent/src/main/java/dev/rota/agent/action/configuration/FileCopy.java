package dev.rota.agent.action.configuration;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.ExtendedAttributes;
import dev.rota.agent.file.FileModes;
import dev.rota.contract.text.Digest;
import dev.rota.file.DurableFiles;
import dev.rota.input.InputFiles;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A configuration file as it was read.
 *
 * @param link what the path links to; empty if it is no symbolic link
 * @param real the path with all links resolved; empty if there is no such file
 * @param content one character for each byte; empty if the agent cannot read it
 */
record FileCopy(
        String link, String real, int uid, int gid, int mode, Optional<String> content, ExtendedAttributes attributes) {
    static final int MAX_BYTES = 1 << 20;

    static FileCopy read(Path path) throws IOException {
        String link = Files.isSymbolicLink(path) ? Files.readSymbolicLink(path).toString() : "";
        if (!Files.isRegularFile(path)) {
            return new FileCopy(link, "", 0, 0, 0, Optional.empty(), ExtendedAttributes.NONE);
        }
        Path real = path.toRealPath();
        return new FileCopy(
                link,
                real.toString(),
                (int) Files.getAttribute(real, "unix:uid"),
                (int) Files.getAttribute(real, "unix:gid"),
                FileModes.of(real),
                Files.isReadable(real)
                        ? Optional.of(new String(InputFiles.bytes(real, MAX_BYTES), StandardCharsets.ISO_8859_1))
                        : Optional.empty(),
                Files.isReadable(real) ? ExtendedAttributes.of(real) : ExtendedAttributes.NONE);
    }

    boolean exists() {
        return !real.isEmpty();
    }

    String permissions() {
        return "owner " + uid + ":" + gid + ", mode " + Integer.toOctalString(mode);
    }

    /** The content without the lines that the product maintains. */
    String edited(Predicate<String> maintained) {
        return lines().stream().filter(maintained.negate()).collect(Collectors.joining("\n"));
    }

    String digest(Predicate<String> maintained) {
        return Digest.sha256(permissions() + "\n" + edited(maintained)).substring(0, 16);
    }

    /** This file with the maintained lines of a later one, such as the address of the current master. */
    FileCopy withStateOf(FileCopy later, Predicate<String> maintained) {
        Deque<String> state =
                later.lines().stream().filter(maintained).collect(Collectors.toCollection(ArrayDeque::new));
        if (state.isEmpty()) {
            return this;
        }
        List<String> merged = new ArrayList<>();
        int rest = -1;
        for (String line : lines()) {
            if (!maintained.test(line)) {
                merged.add(line);
            } else if (!state.isEmpty()) {
                merged.add(state.remove());
                rest = merged.size();
            }
        }
        merged.addAll(
                rest >= 0
                        ? rest
                        : merged.size() - (merged.get(merged.size() - 1).isEmpty() ? 1 : 0),
                state);
        return new FileCopy(link, real, uid, gid, mode, Optional.of(String.join("\n", merged)), attributes);
    }

    FileCopy withAttributes(ExtendedAttributes others) {
        return new FileCopy(link, real, uid, gid, mode, content, others);
    }

    private List<String> lines() {
        return List.of(content.orElse("").split("\n", -1));
    }

    /** Writes in place, which keeps a file's bind mounts. An ACL that it has stays, because that may have been narrowed since this copy. */
    void write(Path file, StandardOpenOption creation) throws IOException {
        boolean keepsAttributes = Files.exists(file, NOFOLLOW_LINKS)
                && ExtendedAttributes.of(file).hasAcl();
        try (FileChannel out = FileChannel.open(
                file,
                Set.of(creation, StandardOpenOption.WRITE, NOFOLLOW_LINKS),
                PosixFilePermissions.asFileAttribute(FileModes.permissions(0600)))) {
            Channels.newOutputStream(out).write(content.orElseThrow().getBytes(StandardCharsets.ISO_8859_1));
            out.truncate(out.position());
            if (RunAs.agentIsRoot()) {
                Files.setAttribute(file, "unix:uid", uid, NOFOLLOW_LINKS);
                Files.setAttribute(file, "unix:gid", gid, NOFOLLOW_LINKS);
            }
            int safeMode = keepsAttributes ? mode : ExtendedAttributes.safeMode(mode, attributes.applyTo(file));
            if (FileModes.of(file) != safeMode) {
                Files.getFileAttributeView(file, PosixFileAttributeView.class, NOFOLLOW_LINKS)
                        .setPermissions(FileModes.permissions(safeMode));
            }
            out.force(true);
        }
        DurableFiles.syncParent(file);
    }

    /** The later of a link's and its file's {@code attribute}; of a missing file, that of its directory. */
    static Instant time(Path path, String attribute) throws IOException {
        Path parent = path.getParent();
        return !Files.exists(path) && parent != null
                ? time(parent, attribute)
                : Collections.max(List.of((FileTime) Files.getAttribute(path, attribute), (FileTime)
                                Files.getAttribute(path, attribute, NOFOLLOW_LINKS)))
                        .toInstant();
    }
}
