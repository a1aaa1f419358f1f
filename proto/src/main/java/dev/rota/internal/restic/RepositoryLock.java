package dev.rota.internal.restic;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;

/** A lock in a restic repository, as {@code restic cat lock} prints it. */
record RepositoryLock(Instant time, String host, long pid, int uid) {
    /** restic renews a lock every five minutes, and itself gives one up after this time. */
    private static final Duration EXPIRY = Duration.ofMinutes(30);

    private static final int ROOT = 0;

    static RepositoryLock of(JsonObject json) {
        return new RepositoryLock(
                OffsetDateTime.parse(json.get("time").getAsString()).toInstant(),
                json.get("hostname").getAsString(),
                json.get("pid").getAsLong(),
                json.has("uid") ? json.get("uid").getAsInt() : ROOT);
    }

    /** Whether a user of a host can be sure that the lock's process has ended. The processes of other users may be hidden from all but root. */
    boolean isAbandoned(String ownHost, int ownUid, Instant now) {
        boolean visible = host.equals(ownHost) && (uid == ownUid || ownUid == ROOT);
        return time.plus(EXPIRY).isBefore(now)
                || (visible && ProcessHandle.of(pid).isEmpty());
    }
}
