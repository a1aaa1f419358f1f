package dev.rota.coordinator.web;

import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.web.view.Excerpts;
import dev.rota.coordinator.web.view.Links;
import dev.rota.wire.operator.v1.Citation;
import dev.rota.wire.operator.v1.GetReviewRequest;
import dev.rota.wire.operator.v1.Reason;
import dev.rota.wire.operator.v1.RecordReviewRequest;
import dev.rota.wire.operator.v1.ReleaseReview;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows release notes, and records their review. */
final class NotePages {
    /** Lines before and after a citation. A changelog can have megabytes. */
    private static final int CONTEXT = 300;

    private final ConsoleServices services;

    NotePages(ConsoleServices services) {
        this.services = services;
    }

    Reply note(Visit visit) throws Refusal {
        Citation cited = Citation.newBuilder()
                .setFile(visit.field("file"))
                .setFirstLine(visit.number("first"))
                .setLastLine(visit.number("last"))
                .build();
        List<Excerpts.Line> lines = excerpts(visit, Stream.of(cited)).lines(cited, CONTEXT);
        if (lines.isEmpty()) {
            throw new Refusal(Refusal.Kind.NOT_FOUND, "the catalogue has no such note, or it has no such line");
        }
        return visit.page("note", Map.of("product", visit.segment(1), "cited", cited, "lines", lines));
    }

    Reply review(Visit visit) throws Refusal {
        ReleaseReview review = visit.read(
                services.reviews()::get,
                GetReviewRequest.newBuilder()
                        .setProduct(visit.segment(1))
                        .setVersion(visit.field("to"))
                        .setFrom(visit.field("from"))
                        .addAllAssume(facts(visit))
                        .build());
        Stream<Citation> cited = Stream.concat(
                review.getPassagesList().stream(),
                review.getObjectionsList().stream().map(Reason::getCited));
        return visit.page(
                "review", Map.of("review", review, "notes", excerpts(visit, cited), "plan", visit.field("plan")));
    }

    Reply record(Visit visit) throws Refusal {
        ReleaseReview review = visit.change(
                "RecordReview",
                services.reviews()::record,
                RecordReviewRequest.newBuilder()
                        .setRequestId(Visit.requestId())
                        .setProduct(visit.segment(1))
                        .setVersion(visit.field("to"))
                        .setFrom(visit.field("from"))
                        .addAllAssume(facts(visit))
                        .setDigest(visit.field("digest"))
                        .setVerdict(visit.field("verdict"))
                        .setReason(visit.field("reason"))
                        .build());
        String plan = visit.field("plan");
        return Reply.redirect(plan.isEmpty() ? Links.review(review, "") : Links.plan(plan));
    }

    private Excerpts excerpts(Visit visit, Stream<Citation> cited) throws Refusal {
        String product = visit.segment(1);
        Set<String> files = cited.map(Citation::getFile).collect(Collectors.toSet());
        return new Excerpts(product, visit.read(caller -> services.queries().notes(caller, product, files)));
    }

    private static List<String> facts(Visit visit) {
        return Stream.of(visit.field("assume").split(" ", -1))
                .filter(pair -> !pair.isEmpty())
                .toList();
    }
}
