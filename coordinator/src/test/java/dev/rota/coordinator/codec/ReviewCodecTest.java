package dev.rota.coordinator.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.review.NotesReview;
import dev.rota.coordinator.domain.review.NotesReviews;
import dev.rota.coordinator.domain.review.ReviewFacts;
import dev.rota.coordinator.ledger.Registry;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReviewCodecTest {
    private static NotesReview review(String from, String to, NotesReview.Verdict verdict, int second) {
        return new NotesReview(
                "shop",
                Version.parse(from),
                Version.parse(to),
                "ab",
                verdict,
                "why",
                "ada",
                true,
                Instant.ofEpochSecond(second),
                ReviewFacts.parse(List.of("storage=sql")));
    }

    @Test
    void aReviewReplacesThatOfItsHopHoweverTheVersionsAreSpelled() {
        Registry first =
                Registry.EMPTY.withReviews(NotesReviews.NONE.with(review("1.0", "2.0", NotesReview.Verdict.SOFT, 1)));
        Registry second =
                first.withReviews(first.reviews().with(review("1.0.0", "2.0", NotesReview.Verdict.FULL_STOP, 2)));

        Registry restored = RegistryCodec.apply(Registry.EMPTY, RegistryCodec.diff(Registry.EMPTY, first));
        assertThat(restored).isEqualTo(first);
        assertThat(RegistryCodec.apply(restored, RegistryCodec.diff(first, second)))
                .isEqualTo(second);
        assertThat(second.reviews().all()).hasSize(1);
    }

    @Test
    void theOldestReviewIsDroppedButNeverABan() {
        NotesReviews reviews = NotesReviews.NONE.with(review("1.0", "2.0", NotesReview.Verdict.FULL_STOP, 0));
        for (int i = 1; i <= 2_000; i++) {
            reviews = reviews.with(review("2.0", "2." + i, NotesReview.Verdict.ACCEPT, i));
        }
        assertThat(reviews.all())
                .hasSize(2_000)
                .containsKey("shop/1.0/2.0/storage=sql")
                .doesNotContainKey("shop/2.0/2.1/storage=sql");
        assertThat(reviews.ban("shop", Version.parse("0.9"), Version.parse("2.1")))
                .isPresent();
        assertThat(reviews.ban("shop", Version.parse("1.1"), Version.parse("2.0")))
                .isEmpty();
    }
}
