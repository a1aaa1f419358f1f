package dev.rota.coordinator.codec;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.review.NotesReview;
import dev.rota.coordinator.domain.review.NotesReviews;
import dev.rota.coordinator.domain.review.ReviewFacts;
import dev.rota.wire.journal.review.v1.NotesReviewRecord;
import dev.rota.wire.journal.review.v1.ReviewChangeRecord;
import java.util.Map;
import java.util.TreeMap;

/** Encodes and applies changes of the reviews of release notes. */
final class ReviewCodec {
    private ReviewCodec() {}

    static ReviewChangeRecord diff(NotesReviews before, NotesReviews after) {
        ReviewChangeRecord.Builder b = ReviewChangeRecord.newBuilder();
        for (NotesReview r :
                Deltas.diff(before.all(), after.all(), b::addRemoved).values()) {
            b.addReviewsBuilder()
                    .setProduct(r.product())
                    .setFrom(r.from().text())
                    .setTo(r.to().text())
                    .setDigest(r.digest())
                    .setVerdict(r.verdict().name())
                    .setReason(r.reason())
                    .setBy(r.by())
                    .setAdmin(r.admin())
                    .addAllFacts(r.facts().pairs())
                    .setAtUs(TimeCodec.micros(r.at()));
        }
        return b.build();
    }

    static NotesReviews apply(NotesReviews before, ReviewChangeRecord change) {
        Map<String, NotesReview> put = new TreeMap<>();
        for (NotesReviewRecord r : change.getReviewsList()) {
            NotesReview review = new NotesReview(
                    r.getProduct(),
                    Version.parse(r.getFrom()),
                    Version.parse(r.getTo()),
                    r.getDigest(),
                    NotesReview.Verdict.valueOf(r.getVerdict()),
                    r.getReason(),
                    r.getBy(),
                    r.getAdmin(),
                    TimeCodec.instant(r.getAtUs()),
                    ReviewFacts.parse(r.getFactsList()));
            put.put(review.key(), review);
        }
        return new NotesReviews(Deltas.apply(before.all(), put, change.getRemovedList()));
    }
}
