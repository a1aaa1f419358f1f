package dev.rota.coordinator.domain.catalogue;

/**
 * A stored file of release notes.
 *
 * @param path relative to the folder it came from, names separated by {@code /}
 * @param sha256 the key under which its content is stored
 */
public record NoteRef(String path, String sha256, long sizeBytes) {
    /** The size limit of a note. The largest real note is less than a tenth of this. */
    public static final int MAX_BYTES = 10 << 20;
    /** The maximum number of notes per product. */
    public static final int MAX_COUNT = 2000;
    /** The maximum total size of a product's notes. */
    public static final long MAX_TOTAL_BYTES = 128L << 20;
    /** Longest path, in characters. */
    public static final int MAX_PATH = 300;

    /** Starts the path of the text of a release on GitHub. The version and {@code .md} follow. */
    public static final String GITHUB = "github/";

    /** Starts the path of a note that an operator named, and that the recipe would otherwise ignore. */
    public static final String NAMED = "named/";
}
