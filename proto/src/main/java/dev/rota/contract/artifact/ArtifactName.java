package dev.rota.contract.artifact;

/** The file names under which agents of every release accept an artifact. */
public final class ArtifactName {
    private static final int MAX_LENGTH = 128;

    private ArtifactName() {}

    /** Replaces other characters with underscores, and shortens a long name at its start to keep the suffix. */
    public static String plain(String name) {
        return name.substring(Math.max(0, name.length() - MAX_LENGTH)).replaceAll("^\\.|[^\\w.+~-]", "_");
    }
}
