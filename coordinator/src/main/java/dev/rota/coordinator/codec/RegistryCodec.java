package dev.rota.coordinator.codec;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.domain.catalogue.ReleaseWatch;
import dev.rota.coordinator.domain.monitoring.SmokeAlarm;
import dev.rota.coordinator.domain.monitoring.SmokeAlarms;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.wire.journal.registry.v1.AcceptedDataRecord;
import dev.rota.wire.journal.registry.v1.HopFailureRecord;
import dev.rota.wire.journal.registry.v1.RegistryChangeRecord;
import dev.rota.wire.journal.registry.v1.ReleaseWatchRecord;
import dev.rota.wire.journal.registry.v1.SmokeAlarmsRecord;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Encodes and applies the difference between two registries. */
final class RegistryCodec {
    private RegistryCodec() {}

    static RegistryChangeRecord diff(Registry before, Registry after) {
        RegistryChangeRecord.Builder b = RegistryChangeRecord.newBuilder();
        if (!Deltas.same(before.access(), after.access())) {
            b.setAccess(AccessCodec.diff(before.access(), after.access()));
        }
        if (!Deltas.same(before.inventory(), after.inventory())) {
            b.setInventory(InventoryChangesCodec.diff(before.inventory(), after.inventory()));
        }
        if (!Deltas.same(before.audit(), after.audit())) {
            b.setAudit(AuditCodec.diff(before.audit(), after.audit()));
        }
        if (!Deltas.same(before.approvals(), after.approvals())) {
            b.setApprovals(AuditCodec.diff(before.approvals(), after.approvals()));
        }
        if (!Deltas.same(before.reviews(), after.reviews())) {
            b.setReviews(ReviewCodec.diff(before.reviews(), after.reviews()));
        }
        if (!Deltas.same(before.rehearsals(), after.rehearsals())) {
            b.setRehearsals(RehearsalCodec.diff(before.rehearsals(), after.rehearsals()));
        }
        if (!Deltas.same(before.console(), after.console())) {
            b.setConsole(AccessCodec.diff(before.console(), after.console()));
        }
        if (!Deltas.same(before.hopFailures(), after.hopFailures())) {
            b.getHopFailuresBuilder()
                    .addAllFailures(after.hopFailures().stream()
                            .map(RegistryCodec::encode)
                            .toList());
        }

        ReleaseRecordsCodec.diff(before.releases(), after.releases(), b);
        Deltas.diff(before.watches(), after.watches(), b::addRemovedWatches)
                .forEach((cluster, watch) -> b.putWatches(cluster, encode(watch)));
        Deltas.diff(before.acceptedData(), after.acceptedData(), b::addRemovedAcceptedData)
                .forEach((cluster, names) -> b.putAcceptedData(
                        cluster,
                        AcceptedDataRecord.newBuilder().addAllNames(names).build()));
        Deltas.diff(before.smokeAlarms(), after.smokeAlarms(), never -> {})
                .forEach((cluster, alarms) -> b.putSmokeAlarms(cluster, encode(alarms)));
        return b.build();
    }

    static Registry apply(Registry before, RegistryChangeRecord change) {
        Registry after = before;
        if (change.hasAccess()) {
            after = after.withAccess(AccessCodec.apply(before.access(), change.getAccess()));
        }
        if (change.hasInventory()) {
            after = after.withInventory(InventoryChangesCodec.apply(before.inventory(), change.getInventory()));
        }
        if (change.hasAudit()) {
            after = after.withAudit(AuditCodec.apply(before.audit(), change.getAudit()));
        }
        if (change.hasApprovals()) {
            after = after.withApprovals(AuditCodec.apply(before.approvals(), change.getApprovals()));
        }
        if (change.hasReviews()) {
            after = after.withReviews(ReviewCodec.apply(before.reviews(), change.getReviews()));
        }
        if (change.hasRehearsals()) {
            after = after.withRehearsals(RehearsalCodec.apply(before.rehearsals(), change.getRehearsals()));
        }
        if (change.hasConsole()) {
            after = after.withConsole(AccessCodec.apply(before.console(), change.getConsole()));
        }
        if (change.hasHopFailures()) {
            after = after.withHopFailures(change.getHopFailures().getFailuresList().stream()
                    .map(RegistryCodec::decode)
                    .toList());
        }
        for (String cluster : change.getRemovedAcceptedDataList()) {
            after = after.withAcceptedData(cluster, List.of());
        }
        for (Map.Entry<String, AcceptedDataRecord> accepted :
                change.getAcceptedDataMap().entrySet()) {
            after = after.withAcceptedData(
                    accepted.getKey(), accepted.getValue().getNamesList());
        }
        for (Map.Entry<String, SmokeAlarmsRecord> alarms :
                change.getSmokeAlarmsMap().entrySet()) {
            after = after.withSmokeAlarms(alarms.getKey(), decode(alarms.getValue()));
        }
        Map<String, ReleaseWatch> watches = new TreeMap<>();
        change.getWatchesMap().forEach((cluster, watch) -> watches.put(cluster, decode(watch)));
        return after.withReleases(ReleaseRecordsCodec.apply(before.releases(), change))
                .withWatches(Deltas.apply(before.watches(), watches, change.getRemovedWatchesList()));
    }

    private static SmokeAlarmsRecord encode(SmokeAlarms alarms) {
        SmokeAlarmsRecord.Builder b = SmokeAlarmsRecord.newBuilder().setNotified(alarms.notified());
        for (SmokeAlarm a : alarms.open()) {
            b.addOpenBuilder()
                    .setTitle(a.title())
                    .setTest(a.test())
                    .addAllNodes(a.nodes())
                    .setCause(a.cause())
                    .setSinceUs(TimeCodec.micros(a.since()))
                    .setChange(a.change());
        }
        return b.build();
    }

    private static SmokeAlarms decode(SmokeAlarmsRecord r) {
        return new SmokeAlarms(
                r.getNotified(),
                r.getOpenList().stream()
                        .map(a -> new SmokeAlarm(
                                a.getTitle(),
                                a.getTest(),
                                new TreeSet<>(a.getNodesList()),
                                a.getCause(),
                                TimeCodec.instant(a.getSinceUs()),
                                a.getChange()))
                        .toList());
    }

    private static ReleaseWatchRecord encode(ReleaseWatch w) {
        ReleaseWatchRecord.Builder b = ReleaseWatchRecord.newBuilder()
                .setProduct(w.product())
                .setCheckedAtUs(TimeCodec.micros(w.checkedAt()))
                .setSource(w.source())
                .setProblem(w.problem())
                .setPolicyCode(w.policy().code())
                .setPolicySentence(w.policy().sentence());
        w.offers().forEach((version, since) -> b.putOffersUs(version.text(), TimeCodec.micros(since)));
        return b.build();
    }

    private static HopFailureRecord encode(HopFailure f) {
        return HopFailureRecord.newBuilder()
                .setProduct(f.hop().product())
                .setFrom(f.hop().from().text())
                .setTo(f.hop().to().text())
                .setArtifactSha256(f.hop().artifactSha256())
                .setKind(f.kind().name())
                .setCluster(f.cluster())
                .setRollout(f.rollout())
                .putAllNodes(f.nodes())
                .setCause(f.cause())
                .addAllWaivedFor(f.waivedFor())
                .build();
    }

    private static HopFailure decode(HopFailureRecord r) {
        return new HopFailure(
                new HopFailure.Key(
                        r.getProduct(), Version.parse(r.getFrom()), Version.parse(r.getTo()), r.getArtifactSha256()),
                HopFailure.Kind.valueOf(r.getKind()),
                r.getCluster(),
                r.getRollout(),
                new TreeMap<>(r.getNodesMap()),
                r.getCause(),
                List.copyOf(r.getWaivedForList()));
    }

    private static ReleaseWatch decode(ReleaseWatchRecord r) {
        SortedMap<Version, Instant> offers = new TreeMap<>();
        r.getOffersUsMap().forEach((version, since) -> offers.put(Version.parse(version), TimeCodec.instant(since)));
        return new ReleaseWatch(
                r.getProduct(),
                TimeCodec.instant(r.getCheckedAtUs()),
                r.getSource(),
                r.getProblem(),
                offers,
                new ReleaseWatch.PolicyState(r.getPolicyCode(), r.getPolicySentence()));
    }
}
