package dev.rota.coordinator.domain.access;

import java.time.Instant;

/**
 * Permission to obtain one certificate.
 *
 * @param sha256 of the token, which is never stored
 * @param principal the principal it admits; if the name is empty, a node chooses its own
 * @param role the role granted to an operator, a node's role in its recipe, or a coordinator's in the journal
 * @param cluster the cluster that a node joins; empty for the cluster of the node's product
 * @param usedWithKey SHA-256 of the public key that was certified; empty while the token is unused
 */
public record JoinToken(
        String sha256,
        Principal principal,
        String role,
        String cluster,
        String zone,
        String by,
        Instant expiresAt,
        String usedWithKey) {
    private static final int ID_LENGTH = 12;

    /** The public id of the token with that hash. */
    public static String id(String sha256) {
        return sha256.substring(0, ID_LENGTH);
    }

    public String id() {
        return id(sha256);
    }

    public boolean used() {
        return !usedWithKey.isEmpty();
    }

    public boolean expired(Instant now) {
        return !now.isBefore(expiresAt);
    }

    public JoinToken usedBy(Principal holder, String keySha256) {
        return new JoinToken(sha256, holder, role, cluster, zone, by, expiresAt, keySha256);
    }

    public JoinToken withRole(String next) {
        return new JoinToken(sha256, principal, next, cluster, zone, by, expiresAt, usedWithKey);
    }
}
