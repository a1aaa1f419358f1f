package dev.rota.agent.action.api;

import dev.rota.contract.artifact.BundleManifest;

/**
 * Identifies a release artifact by digest, size and file name.
 *
 * @param sha256 64 hexadecimal digits, lower case
 * @param fileName a plain file name
 */
public record ArtifactRef(String sha256, long sizeBytes, String fileName) {
    /** Rejects a malformed digest, and a file name that could escape its directory. */
    public ArtifactRef {
        if (!sha256.matches("[0-9a-f]{64}")) {
            throw new IllegalArgumentException("'" + sha256 + "' is not a valid SHA-256");
        }
        if (sizeBytes < 0) {
            throw new IllegalArgumentException("size " + sizeBytes + " is negative");
        }
        if (!fileName.matches("[A-Za-z0-9_+~-][A-Za-z0-9._+~-]{0,127}")) {
            throw new IllegalArgumentException(
                    "'" + fileName + "' is not a plain file name (letters, digits and ._+~- only, at most 128)");
        }
    }

    /** Whether it holds several files or names repository packages, see {@link BundleManifest}. */
    public boolean isBundle() {
        return fileName.endsWith(BundleManifest.SUFFIX);
    }
}
