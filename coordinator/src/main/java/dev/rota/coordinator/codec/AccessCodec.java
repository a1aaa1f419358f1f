package dev.rota.coordinator.codec;

import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.Account;
import dev.rota.coordinator.domain.access.ConsoleSession;
import dev.rota.coordinator.domain.access.ConsoleSessions;
import dev.rota.coordinator.domain.access.JoinToken;
import dev.rota.coordinator.domain.access.KnownCertificate;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.access.Revocation;
import dev.rota.wire.journal.access.v1.AccessChangeRecord;
import dev.rota.wire.journal.access.v1.AccountRecord;
import dev.rota.wire.journal.access.v1.CertificateRecord;
import dev.rota.wire.journal.access.v1.ConsoleChangeRecord;
import dev.rota.wire.journal.access.v1.ConsoleSessionRecord;
import dev.rota.wire.journal.access.v1.JoinTokenRecord;
import dev.rota.wire.journal.access.v1.PrincipalRecord;
import dev.rota.wire.journal.access.v1.RevocationRecord;
import java.util.Map;
import java.util.TreeMap;

/** Encodes and applies changes of tokens, known certificates, revocations, accounts and console sessions. */
final class AccessCodec {
    private AccessCodec() {}

    static AccessChangeRecord diff(Access before, Access after) {
        AccessChangeRecord.Builder b = AccessChangeRecord.newBuilder();
        for (JoinToken t : Deltas.diff(before.tokens(), after.tokens(), b::addRemovedTokens)
                .values()) {
            b.addTokensBuilder()
                    .setSha256(t.sha256())
                    .setPrincipal(encode(t.principal()))
                    .setRole(t.role())
                    .setCluster(t.cluster())
                    .setZone(t.zone())
                    .setBy(t.by())
                    .setExpiresAtUs(TimeCodec.micros(t.expiresAt()))
                    .setUsedWithKey(t.usedWithKey());
        }
        for (KnownCertificate c : Deltas.diff(before.certificates(), after.certificates(), b::addRemovedCertificates)
                .values()) {
            b.addCertificates(encode(c));
        }
        for (Revocation r : Deltas.diff(before.revocations(), after.revocations(), b::addRemovedRevocations)
                .values()) {
            b.addRevocationsBuilder()
                    .setPrincipal(encode(r.principal()))
                    .setBy(r.by())
                    .setReason(r.reason())
                    .setAtUs(TimeCodec.micros(r.at()))
                    .addAllKept(r.kept());
        }
        for (Account a : Deltas.diff(before.accounts(), after.accounts(), b::addRemovedAccounts)
                .values()) {
            b.addAccountsBuilder()
                    .setName(a.name())
                    .setIssuer(a.issuer())
                    .setSubject(a.subject())
                    .setSinceUs(TimeCodec.micros(a.since()))
                    .setClaimedName(a.claimedName())
                    .setRole(a.role())
                    .setRefreshToken(a.refreshToken())
                    .setConfirmedAtUs(TimeCodec.micros(a.confirmedAt()));
        }
        return b.build();
    }

    static Access apply(Access before, AccessChangeRecord change) {
        Map<String, JoinToken> tokens = new TreeMap<>();
        for (JoinTokenRecord t : change.getTokensList()) {
            tokens.put(
                    JoinToken.id(t.getSha256()),
                    new JoinToken(
                            t.getSha256(),
                            decode(t.getPrincipal()),
                            t.getRole(),
                            t.getCluster(),
                            t.getZone(),
                            t.getBy(),
                            TimeCodec.instant(t.getExpiresAtUs()),
                            t.getUsedWithKey()));
        }
        Map<String, KnownCertificate> certificates = new TreeMap<>();
        for (CertificateRecord c : change.getCertificatesList()) {
            KnownCertificate certificate = decode(c);
            certificates.put(certificate.principal().key(), certificate);
        }
        Map<String, Revocation> revocations = new TreeMap<>();
        for (RevocationRecord r : change.getRevocationsList()) {
            Principal principal = decode(r.getPrincipal());
            revocations.put(
                    principal.key(),
                    new Revocation(
                            principal, r.getBy(), r.getReason(), TimeCodec.instant(r.getAtUs()), r.getKeptList()));
        }
        Map<String, Account> accounts = new TreeMap<>();
        for (AccountRecord a : change.getAccountsList()) {
            accounts.put(
                    a.getName(),
                    new Account(
                            a.getName(),
                            a.getIssuer(),
                            a.getSubject(),
                            TimeCodec.instant(a.getSinceUs()),
                            a.getClaimedName(),
                            a.getRole(),
                            a.getRefreshToken(),
                            TimeCodec.instant(a.getConfirmedAtUs())));
        }
        return new Access(
                Deltas.apply(before.tokens(), tokens, change.getRemovedTokensList()),
                Deltas.apply(before.certificates(), certificates, change.getRemovedCertificatesList()),
                Deltas.apply(before.revocations(), revocations, change.getRemovedRevocationsList()),
                Deltas.apply(before.accounts(), accounts, change.getRemovedAccountsList()));
    }

    static ConsoleChangeRecord diff(ConsoleSessions before, ConsoleSessions after) {
        ConsoleChangeRecord.Builder b = ConsoleChangeRecord.newBuilder();
        for (ConsoleSession s :
                Deltas.diff(before.all(), after.all(), b::addRemoved).values()) {
            b.addSessionsBuilder()
                    .setId(s.id())
                    .setCertificate(encode(s.certificate()))
                    .setExpiresAtUs(TimeCodec.micros(s.expiresAt()))
                    .putAllCookies(s.cookies());
        }
        return b.build();
    }

    static ConsoleSessions apply(ConsoleSessions before, ConsoleChangeRecord change) {
        Map<String, ConsoleSession> put = new TreeMap<>();
        for (ConsoleSessionRecord s : change.getSessionsList()) {
            put.put(
                    s.getId(),
                    new ConsoleSession(
                            s.getId(),
                            decode(s.getCertificate()),
                            TimeCodec.instant(s.getExpiresAtUs()),
                            new TreeMap<>(s.getCookiesMap())));
        }
        return new ConsoleSessions(Deltas.apply(before.all(), put, change.getRemovedList()));
    }

    private static CertificateRecord encode(KnownCertificate c) {
        return CertificateRecord.newBuilder()
                .setPrincipal(encode(c.principal()))
                .setRole(c.role())
                .setIssuedAtUs(TimeCodec.micros(c.issuedAt()))
                .setExpiresAtUs(TimeCodec.micros(c.expiresAt()))
                .setRenewable(c.renewable())
                .build();
    }

    private static PrincipalRecord encode(Principal p) {
        return PrincipalRecord.newBuilder()
                .setKind(p.kind().name())
                .setName(p.name())
                .build();
    }

    private static Principal decode(PrincipalRecord p) {
        return new Principal(Principal.Kind.valueOf(p.getKind()), p.getName());
    }

    private static KnownCertificate decode(CertificateRecord c) {
        return new KnownCertificate(
                decode(c.getPrincipal()),
                c.getRole(),
                TimeCodec.instant(c.getIssuedAtUs()),
                TimeCodec.instant(c.getExpiresAtUs()),
                c.getRenewable());
    }
}
