package dev.rota.contract.protocol;

import java.util.Map;
import java.util.Optional;

/** The archive that a backup step wrote and read back. Agents report it among the step's facts, under the keys defined here. */
public record BackupResult(String sha256, long sizeBytes) {
    /** The key of the archive's digest. */
    public static final String SHA256 = "backup.sha256";

    /** The key of the archive's size. */
    public static final String BYTES = "backup.bytes";

    /** The backup in a step's facts; empty without a digest. A missing or malformed size counts as 0. */
    public static Optional<BackupResult> of(Map<String, String> facts) {
        String sha256 = facts.getOrDefault(SHA256, "");
        String size = facts.getOrDefault(BYTES, "");
        return sha256.isEmpty()
                ? Optional.empty()
                : Optional.of(new BackupResult(sha256, size.matches("\\d{1,18}") ? Long.parseLong(size) : 0));
    }
}
