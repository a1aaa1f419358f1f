package dev.rota.cli.view.plan;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.internal.Markup;
import dev.rota.summary.PlanSummary;
import dev.rota.wire.operator.v1.Citation;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.ReleaseReview;
import dev.rota.wire.operator.v1.ReviewVerdict;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Renders the passages of release notes that an operator should read, and the verdict on them. */
public final class ReviewView {
    private static final int SHOWN_IN_PLANS = 3;
    private static final int DIGEST_SHOWN = 12;
    private static final int MAX_INDENT = 12;

    /** The end of a long line within a sentence. */
    private static final Pattern WRAPPED = Pattern.compile("(?<=.{50}[a-z,`)])\\R *+(?=[a-z`\\[])");

    private static final Pattern FENCE = Pattern.compile("(?m)^ *+```[^`\\n]*+$");
    private static final Pattern HEADING = Pattern.compile("^#++ ++");

    private ReviewView() {}

    /** The commands that must be run before the plan can be applied. */
    public static List<String> pending(Plan plan) {
        return plan.getReviewList().stream()
                .filter(review -> review.getVerdictNeeded())
                .map(ReviewView::command)
                .toList();
    }

    /**
     * The review with only the listed paragraphs of each note, and without the text of the other notes. A hop that skips releases is a full
     * stop for every cluster and verdict, so a missed ban does no harm, and its less suspicious passages are only quoted.
     */
    public static ReleaseReview abridged(ReleaseReview review, Plan plan) {
        boolean skips = plan.getHopsList().stream()
                .filter(hop -> hop.getTo().equals(review.getTo()))
                .flatMap(hop -> hop.getReasonsList().stream())
                .anyMatch(reason -> reason.getDecided() && reason.getCode().equals("PATH_SKIPS"));
        ReleaseReview.Builder brief = review.toBuilder().clearOmitted();
        for (int i = 0; i < review.getExcerptsCount(); i++) {
            if (skips && i >= SHOWN_IN_PLANS) {
                brief.setTexts(i, "");
            } else if (!review.getExcerpts(i).isEmpty()) {
                brief.setTexts(i, review.getExcerpts(i));
            }
        }
        brief.getOtherNotesBuilderList().forEach(Citation.Builder::clearQuote);
        return brief.build();
    }

    public static Text passages(ReleaseReview review, Page page) {
        Text text = new Text(page)
                .line(page.paint(
                        Tone.STRONG,
                        "release notes of " + review.getProduct() + ", " + review.getFrom() + " -> " + review.getTo()))
                .field("reader", outcome(review))
                .field("digest", digest(review))
                .field("verdict", verdict(review), review.getReviewed() ? Tone.GOOD : Tone.WARN);
        if (review.getObjectionsCount() > 0) {
            text.heading("Against a soft upgrade");
            review.getObjectionsList()
                    .forEach(r ->
                            text.item(r.getSentence() + (r.hasCited() ? ": " + ReasonView.quote(r.getCited()) : "")));
        }
        if (review.getPassageCount() > 0) {
            text.heading("To review, most suspicious first");
            for (int i = 0; i < review.getPassageCount(); i++) {
                String whole = i < review.getTextsCount() ? review.getTexts(i) : "";
                if (whole.isEmpty()) {
                    text.item(passage(review.getPassages(i)));
                } else {
                    excerpt(text, review.getPassages(i), whole);
                }
            }
        } else {
            text.line("").line("No passage is left to review.");
        }
        if (review.getOtherNotesCount() > 0) {
            text.heading("Other notes of this hop");
            review.getOtherNotesList().forEach(note -> excerpt(text, note, note.getQuote()));
        }
        if (review.getOmittedCount() > 0) {
            text.heading("Left out");
            review.getOmittedList().forEach(sentence -> text.item(TextWidth.printable(sentence)));
        }
        return text;
    }

    /** Shows prose without its markup and line breaks, and code as it is. */
    private static void excerpt(Text text, Citation place, String lines) {
        text.item(PlanSummary.place(place));
        boolean code = false;
        for (String part : FENCE.split(lines, -1)) {
            for (String line : (code ? part : WRAPPED.matcher(part).replaceAll(" "))
                    .lines()
                    .toList()) {
                int indent =
                        Math.min(MAX_INDENT, line.length() - line.stripLeading().length());
                String shown = code
                        ? line.strip()
                        : Markup.plain(HEADING.matcher(line.strip()).replaceFirst(""));
                if (!shown.isEmpty()) {
                    text.paragraph((code ? 8 : 6) + indent, shown);
                }
            }
            code = !code;
        }
    }

    /** The whole list, with the commands that record a verdict. */
    public static String text(ReleaseReview review, Page page) {
        Text text = passages(review, page);
        if (!review.getReviewed()) {
            if (review.getPassagesList().stream().anyMatch(p -> p.getFile().isEmpty())) {
                text.line("")
                        .line("To add the missing notes: rota releases import " + review.getProduct() + " DIRECTORY");
            }
            text.heading("Read the notes, then record a verdict")
                    .line("  " + command(review) + " --digest " + digest(review) + " VERDICT")
                    .line("    --accept                    keep the reader's conclusion")
                    .line("    --soft --reason TEXT        nothing in the notes forbids a soft upgrade"
                            + (review.getOutcome().equals("full-stop") ? " (needs an admin)" : ""))
                    .line("    --full-stop --reason TEXT   the notes forbid a soft upgrade");
        }
        return text.toString();
    }

    /** The fields of a plan's summary. */
    static void addVerdicts(Plan plan, Text text) {
        if (!pending(plan).isEmpty()) {
            text.field("review", "required before the plan can be applied", Tone.WARN);
        }
        plan.getReviewList().stream()
                .filter(ReleaseReview::getReviewed)
                .forEach(r -> text.field("review", (plan.getHopsCount() > 1 ? r.getTo() + ": " : "") + verdict(r)));
    }

    /** The top of each unreviewed list. If it only says that notes are missing, the warning suffices. */
    static void addPassages(Plan plan, Text text, boolean complete) {
        for (ReleaseReview review : plan.getReviewList()) {
            List<Citation> passages = review.getPassagesList().stream()
                    .filter(p -> complete
                            || (open(review)
                                    && (review.getPassageCount() > 1
                                            || !p.getFile().isEmpty())))
                    .limit(complete ? Long.MAX_VALUE : SHOWN_IN_PLANS)
                    .toList();
            if (!passages.isEmpty()) {
                text.heading((review.getReviewed() ? "Reviewed for " : "To review for ")
                        + review.getTo()
                        + (passages.size() < review.getPassageCount()
                                ? " (" + passages.size() + " of " + review.getPassageCount() + ")"
                                : ""));
                passages.forEach(passage -> text.item(passage(passage)));
            }
        }
    }

    private static boolean open(ReleaseReview review) {
        return review.getPassageCount() > 0 && !review.getReviewed();
    }

    public static String command(ReleaseReview review) {
        return "rota releases review " + review.getProduct() + " " + review.getTo() + " --from " + review.getFrom()
                + review.getAssumeList().stream()
                        .map(pair -> " --assume " + pair)
                        .collect(Collectors.joining());
    }

    private static String digest(ReleaseReview review) {
        return review.getDigest()
                .substring(0, Math.min(DIGEST_SHOWN, review.getDigest().length()));
    }

    private static String passage(Citation c) {
        if (c.getFirstLine() > 0) {
            return ReasonView.quote(
                    c.toBuilder().setQuote(Markup.plain(c.getQuote())).build());
        }
        return TextWidth.printable((c.getFile().isEmpty() ? "" : c.getFile() + ": ") + c.getQuote());
    }

    private static String outcome(ReleaseReview review) {
        return switch (review.getOutcome()) {
            case "full-stop" -> "the notes forbid a soft upgrade";
            case "unclear" -> "unclear, which counts as a ban";
            case "soft" -> "the notes allow a soft upgrade";
            default -> "found neither a ban nor a permission";
        };
    }

    private static String verdict(ReleaseReview review) {
        if (!review.hasVerdict()) {
            return "none yet";
        }
        ReviewVerdict v = review.getVerdict();
        String recorded = v.getVerdict() + ", by " + v.getBy() + " at " + TimeFormat.full(v.getAt())
                + (v.getReason().isEmpty() ? "" : ": " + v.getReason());
        if (review.getReviewed()) {
            return recorded;
        }
        return recorded + "; the notes have changed since"
                + (v.getVerdict().equals("full-stop") ? ", and the ban still holds" : "");
    }
}
