package dev.rota.cli.command.catalogue;

import dev.rota.cli.client.LocalNote;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.notefile.NoteNames;
import dev.rota.wire.operator.v1.NoteFile;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects local release note files for upload.
 *
 * @param notes sorted by their catalogue path
 * @param unread files that may be notes but cannot be imported, sorted
 * @param skipped paths of files that are not notes, sorted
 */
record NotesFolder(List<LocalNote> notes, List<UnreadNote> unread, List<String> skipped) {
    /** The API's limits. */
    static final int MAX_NOTES = 2000;

    static final long MAX_BYTES = 10 << 20;
    /** A fault in a file with one of these extensions fails the import; any other file is skipped instead. */
    private static final Set<String> STRICT = Set.of("md", "rst", "txt");
    /** A directory with more files is assumed to be the wrong one. */
    private static final int MAX_FILES = 100_000;
    /** More would only use up the product's limit of notes. */
    private static final int MAX_MARKERS = 100;

    /** Reads a directory recursively, except for hidden files and links. */
    static NotesFolder read(Path folder) throws IOException {
        SortedMap<String, Path> found = new TreeMap<>();
        List<UnreadNote> unread = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        for (var entry : files(folder).entrySet()) {
            String path = entry.getKey();
            Path file = entry.getValue();
            boolean regular = Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
            if (hidden(file)
                    || !NoteNames.document(path)
                    || (regular ? Files.size(file) == 0 : !leaves(folder, file))) {
                skipped.add(path);
            } else if (!regular) {
                unread.add(new UnreadNote(path, "it is a link, and links are not followed"));
            } else if (strict(path)) {
                found.put(path, file);
            } else {
                UnreadNote.check(path, file).ifPresentOrElse(unread::add, () -> found.put(path, file));
            }
        }
        long strict = found.keySet().stream().filter(NotesFolder::strict).count();
        if (found.size() > MAX_NOTES && strict > 0 && strict <= MAX_NOTES) {
            // Typically the sources of a site next to its generated pages.
            found.keySet().stream()
                    .filter(path -> !strict(path))
                    .forEach(path -> unread.add(new UnreadNote(path, "there are more than " + MAX_NOTES + " notes")));
            found.keySet().removeIf(path -> !strict(path));
        }
        if (found.size() > MAX_NOTES) {
            throw usage(folder + " contains " + found.size() + " notes; the limit per product is " + MAX_NOTES
                    + ", so import only those about upgrades");
        }
        unread.sort(Comparator.comparing(UnreadNote::path));
        return new NotesFolder(describe(found), List.copyOf(unread), List.copyOf(skipped));
    }

    /** The notes, and a marker for each unread one as far as the limit allows. */
    List<LocalNote> upload() {
        Set<String> taken =
                notes.stream().map(note -> note.description().getPath()).collect(Collectors.toSet());
        Stream<LocalNote> markers = unread.stream()
                .flatMap(note -> note.marker().stream())
                .filter(marker -> !taken.contains(marker.description().getPath()))
                .limit(MAX_MARKERS);
        return Stream.concat(notes.stream(), markers).limit(MAX_NOTES).toList();
    }

    private static SortedMap<String, Path> files(Path folder) throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return !directory.equals(folder) && hidden(directory)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                files.put(folder.relativize(file).toString().replace('\\', '/'), file);
                if (files.size() > MAX_FILES) {
                    throw usage(folder + " contains more than " + MAX_FILES
                            + " files; give the directory that contains only the notes");
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }

    /** Whether a link is broken or leads out of the folder, so that its target is not imported under another name. */
    private static boolean leaves(Path folder, Path link) throws IOException {
        return !Files.exists(link) || !link.toRealPath().startsWith(folder.toRealPath());
    }

    /** Notes given with a release. They are stored under its version, so that another release's notes do not replace them. */
    static List<LocalNote> of(String version, List<Path> files) throws IOException {
        SortedMap<String, Path> named = new TreeMap<>();
        for (Path file : files) {
            Path name = file.toAbsolutePath().normalize().getFileName();
            if (name == null || !Files.isRegularFile(file)) {
                throw usage("--notes " + file + (Files.exists(file) ? " is not a regular file" : " does not exist"));
            }
            if (!NoteNames.readable(name.toString())) {
                throw usage("--notes " + file + " is not a release note: " + NoteNames.RULE);
            }
            if (Files.size(file) == 0) {
                throw usage("--notes " + file + " is empty");
            }
            if (named.put(version + "/" + name, file) != null) {
                throw usage("--notes " + file + ": another note has the same name");
            }
        }
        return describe(named).stream()
                .map(note -> new LocalNote(note.description(), note.content(), true))
                .toList();
    }

    private static List<LocalNote> describe(SortedMap<String, Path> files) throws IOException {
        List<LocalNote> notes = new ArrayList<>();
        for (var entry : files.entrySet()) {
            Path file = entry.getValue();
            if (Files.size(file) > MAX_BYTES) {
                throw usage(file + " is " + Files.size(file) + " bytes; the limit for a note is " + MAX_BYTES);
            }
            if (!Files.isReadable(file)) {
                throw usage(file + " is not readable");
            }
            FileDigest content = FileDigest.read(file, bytes -> {});
            notes.add(new LocalNote(
                    NoteFile.newBuilder()
                            .setPath(entry.getKey())
                            .setSizeBytes(content.size())
                            .setSha256(content.sha256())
                            .build(),
                    () -> Files.newInputStream(file)));
        }
        return List.copyOf(notes);
    }

    private static boolean strict(String path) {
        return STRICT.contains(NoteNames.extension(path));
    }

    private static boolean hidden(Path path) {
        Path name = path.getFileName();
        return name != null && name.toString().startsWith(".");
    }

    private static CommandFailure usage(String sentence) {
        return CommandFailure.of(ExitCode.USAGE, sentence);
    }
}
