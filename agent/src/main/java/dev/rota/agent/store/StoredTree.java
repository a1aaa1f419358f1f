package dev.rota.agent.store;

import dev.rota.agent.file.FileTrees;
import dev.rota.archive.BadArchiveException;
import dev.rota.contract.text.Digest;
import dev.rota.file.Digests;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A directory with the index of a tree, the objects that it names, and a summary. It is complete by itself.
 *
 * @param sha256 the digest of the index, which covers every name, attribute and content
 * @param bytes the size of the files, without holes
 */
public record StoredTree(Path directory, String sha256, long files, long bytes) {
    static final String INDEX = "index";
    static final String SUMMARY = "summary";
    private static final String OBJECTS = "objects";

    /** The tree as its summary describes it. Reads nothing else. */
    public static Optional<StoredTree> describedIn(Path directory) throws IOException {
        String[] words = summary(directory).split(" ", -1);
        boolean isValid = words.length == 4 && words[1].matches("\\d{1,18}") && words[2].matches("\\d{1,18}");
        return isValid
                ? Optional.of(new StoredTree(directory, words[0], Long.parseLong(words[1]), Long.parseLong(words[2])))
                : Optional.empty();
    }

    private static String summary(Path directory) throws IOException {
        // An agent that is not root cannot enter the replaced data that it has locked.
        return Files.isRegularFile(directory.resolve(SUMMARY))
                ? DurableFiles.readText(directory.resolve(SUMMARY)).orElse("").strip()
                : "";
    }

    /** A tree whose index must have that digest. */
    public static StoredTree open(Path directory, String sha256) throws IOException {
        StoredTree tree = describedIn(directory)
                .filter(described -> described.sha256().equals(sha256))
                .orElse(new StoredTree(directory, sha256, 0, 0));
        if (!tree.hasItsIndex()) {
            throw new BadArchiveException(directory.resolve(INDEX) + " is missing or has changed");
        }
        return tree;
    }

    boolean hasItsIndex() throws IOException {
        Path index = directory.resolve(INDEX);
        return Files.isRegularFile(index) && Digests.of(index).equals(sha256);
    }

    IndexReader index() throws IOException {
        return IndexReader.of(directory.resolve(INDEX));
    }

    /** The real path that was stored. */
    public Path origin() throws IOException {
        try (IndexReader index = index()) {
            return index.origin();
        }
    }

    ObjectDirectory objects() {
        return objectsIn(directory);
    }

    static ObjectDirectory objectsIn(Path directory) {
        return new ObjectDirectory(directory.resolve(OBJECTS));
    }

    /** Completes the directory, once all else is on the disk. */
    void writeSummary() throws IOException {
        DurableFiles.write(directory.resolve(SUMMARY), currentSummary() + "\n");
    }

    /** Whether no object was added or removed since the summary. There is no time to inspect each of them during an outage. */
    boolean isUndisturbed() throws IOException {
        return summary(directory).equals(currentSummary());
    }

    private String currentSummary() throws IOException {
        StringBuilder state = new StringBuilder(IndexReader.BOOT);
        for (Path shard : FileTrees.entriesIfAny(objects().path())) {
            state.append(shard.getFileName()).append(Files.getAttribute(shard, "unix:ctime"));
        }
        return sha256 + " " + files + " " + bytes + " " + Digest.sha256(state.toString());
    }
}
