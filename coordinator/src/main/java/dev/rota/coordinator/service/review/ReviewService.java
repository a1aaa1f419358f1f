package dev.rota.coordinator.service.review;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.review.NotesReview;
import dev.rota.coordinator.domain.review.PlannedReview;
import dev.rota.coordinator.domain.review.ReviewFacts;
import dev.rota.coordinator.plan.mode.ReviewReading;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.review.ReviewCommands;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.service.rights.ClusterRights.Requirement;
import dev.rota.coordinator.service.view.ReviewViews;
import dev.rota.wire.operator.v1.GetReviewRequest;
import dev.rota.wire.operator.v1.RecordReviewRequest;
import dev.rota.wire.operator.v1.ReleaseReview;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Shows review lists and records verdicts. See {@code review.proto} for the contract. */
public final class ReviewService {
    private static final int MIN_DIGEST = 8;

    private final RequestGate gate;
    private final StateReader state;
    private final ReviewCommands reviews;
    private final Clock clock;

    public ReviewService(RequestGate gate, StateReader state, ReviewCommands reviews, Clock clock) {
        this.gate = gate;
        this.state = state;
        this.reviews = reviews;
        this.clock = clock;
    }

    public CompletableFuture<ReleaseReview> get(Identity caller, GetReviewRequest q) {
        return gate.read(caller, rights -> rights.readProduct(q.getProduct()), () -> {
            ReviewFacts facts = facts(q.getAssumeList());
            return view(q.getProduct(), read(q.getProduct(), q.getFrom(), q.getVersion(), facts));
        });
    }

    public CompletableFuture<ReleaseReview> record(Identity caller, RecordReviewRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.changeProduct(q.getProduct()), by -> {
            NotesReview.Verdict verdict = verdict(q);
            gate.requireLeader();
            boolean admin = caller instanceof Identity.Operator operator
                    && operator.role().includes(Role.ADMIN);
            return gate.read(caller, Requirement.NONE, () -> unchanged(q)).thenCompose(reading -> {
                var review = new NotesReview(
                        q.getProduct(),
                        reading.hop().from(),
                        reading.hop().to(),
                        reading.digest(),
                        verdict,
                        q.getReason().strip(),
                        by,
                        admin,
                        clock.now().truncatedTo(ChronoUnit.MICROS),
                        reading.facts());
                return gate.respond(reviews.record(reading, review), done -> view(q.getProduct(), reading));
            });
        });
    }

    private static NotesReview.Verdict verdict(RecordReviewRequest q) throws Refusal {
        Requests.requestId(q.getRequestId());
        Requests.text("reason", q.getReason(), Requests.MAX_TEXT);
        NotesReview.Verdict verdict = NotesReview.Verdict.of(q.getVerdict())
                .orElseThrow(() -> Requests.usage("the verdict must be accept, soft or full-stop"));
        if (verdict != NotesReview.Verdict.ACCEPT && q.getReason().isBlank()) {
            throw Requests.usage("the verdict " + verdict.label() + " needs a reason");
        }
        if (!q.getDigest().isEmpty() && q.getDigest().length() < MIN_DIGEST) {
            throw Requests.usage("the digest needs at least " + MIN_DIGEST + " characters");
        }
        return verdict;
    }

    private ReviewReading unchanged(RecordReviewRequest q) throws Refusal {
        ReviewReading reading = read(q.getProduct(), q.getFrom(), q.getVersion(), facts(q.getAssumeList()));
        if (!reading.digest().startsWith(q.getDigest())) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.REVIEW_REQUIRED,
                    "the notes no longer have that digest; read them again with '"
                            + reading.list(PlannedReview.Alarm.NONE).command(q.getProduct(), reading.facts()) + "'");
        }
        return reading;
    }

    private ReviewReading read(String product, String from, String version, ReviewFacts facts) throws Refusal {
        Optional<Version> start = from.isEmpty() ? Optional.empty() : Optional.of(Requests.version(from));
        return reviews.read(product, start, Requests.version(version), facts);
    }

    private ReleaseReview view(String product, ReviewReading reading) {
        return ReviewViews.of(product, reading, state.get().registry().reviews());
    }

    private static ReviewFacts facts(List<String> pairs) throws Refusal {
        ReviewFacts facts = ReviewFacts.parse(pairs);
        if (facts.values().size() != pairs.size()) {
            throw Requests.usage("--assume takes storage=NAME[,NAME] and container=yes|no, each once");
        }
        return facts;
    }
}
