package dev.rota.coordinator.domain.access;

import java.time.Instant;
import java.util.SortedMap;
import org.pcollections.TreePMap;

/**
 * A browser's session in the web console, or the unused link that starts one.
 *
 * @param id SHA-256 of the link's token, or of the session's key
 * @param certificate the certificate that requested the link; its revocation ends the session
 * @param cookies SHA-256 of each cookie, by the coordinator that issued it; a link has none
 */
public record ConsoleSession(
        String id, KnownCertificate certificate, Instant expiresAt, SortedMap<String, String> cookies) {
    public ConsoleSession {
        cookies = TreePMap.fromSortedMap(cookies);
    }

    public boolean isLink() {
        return cookies.isEmpty();
    }

    public boolean expired(Instant now) {
        return !now.isBefore(expiresAt);
    }

    public ConsoleSession withCookie(String coordinator, String sha256) {
        return new ConsoleSession(
                id, certificate, expiresAt, TreePMap.fromSortedMap(cookies).plus(coordinator, sha256));
    }
}
