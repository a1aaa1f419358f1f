package dev.rota.coordinator.plan.mode;

import dev.rota.contract.version.PathRule;
import dev.rota.contract.version.PathRule.By;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reason.Code;
import dev.rota.coordinator.notes.Finding;
import dev.rota.coordinator.notes.NotesVerdict.Outcome;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.path.Hop;
import dev.rota.coordinator.plan.path.KnownReleases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Chooses soft or full-stop mode. The first matching rule decides.
 *
 * @param reasons the evaluated rules, ending with the deciding one
 * @param keepsData only a hazard that leaves the stored data as it is keeps the hop from being soft
 */
public record ModeDecision(Mode mode, List<Reason> reasons, boolean keepsData) {

    /**
     * Chooses the mode of a hop.
     *
     * @param target the release that the hop installs
     * @param rehearsed the schema hazard that a rehearsal of the hop found
     */
    public static ModeDecision of(
            PlanInputs in,
            PlanRequest request,
            OperationRequest.Upgrade upgrade,
            Hop hop,
            Release target,
            HopNotes notes,
            HopReview review,
            SqlSchedule sql,
            Optional<Reason> rehearsed) {
        List<Reason> looked = new ArrayList<>();
        for (Rule rule : List.<Rule>of(
                (i, r, h) -> operatorChoice(r),
                (i, r, h) -> notClustered(i, r),
                (i, r, h) -> pathSkips(i, h, target),
                (i, r, h) -> notesBan(i, h, notes, review),
                (i, r, h) -> review.applyTo(notesUnclear(i, upgrade, notes, review.cleared())),
                (i, r, h) -> rehearsed.orElseGet(() -> SchemaHazards.find(i, h, notes, sql)))) {
            Reason reason = rule.look(in, request, hop);
            looked.add(reason);
            if (reason.decided()) {
                return new ModeDecision(Mode.FULL_STOP, List.copyOf(looked), false);
            }
        }
        boolean stops = notes.stops() && !review.cleared();
        Reason procedure = procedure(in, hop, target, notes, stops);
        boolean soft =
                softlyReleased(target) || in.recipe().upgrades().procedure().soft(hop.change(), stops);
        Optional<Reason> unmixable = SchemaHazards.listed(in, hop, notes, sql, true);
        if (soft && unmixable.isPresent()) {
            looked.set(looked.size() - 1, unmixable.get());
            return new ModeDecision(Mode.FULL_STOP, List.copyOf(looked), true);
        }
        looked.add(soft && review.cleared() ? review.clearance(notes) : procedure);
        return new ModeDecision(soft ? Mode.SOFT : Mode.FULL_STOP, List.copyOf(looked), false);
    }

    private static boolean softlyReleased(Release target) {
        return target.soft().equals(Optional.of(true));
    }

    private static Reason procedure(PlanInputs in, Hop hop, Release target, HopNotes notes, boolean stops) {
        if (softlyReleased(target)) {
            return new Reason(
                    Code.PROCEDURE_DEFAULT,
                    "release " + target.version() + " allows a soft upgrade: " + target.reason(),
                    true);
        }
        boolean allowed = notes.verdict().outcome() == Outcome.SOFT;
        if (in.recipe().upgrades().procedure().soft(hop.change(), stops)) {
            return new Reason(
                    Code.PROCEDURE_DEFAULT,
                    allowed
                            ? "the release notes allow a soft upgrade, and nothing forbids it"
                            : "the product upgrades node by node, and nothing forbids a soft upgrade",
                    true,
                    allowed ? notes.cited() : Optional.empty());
        }
        return new Reason(
                Code.PROCEDURE_DEFAULT,
                allowed
                        ? "the default is a full stop; the notes allow soft: re-add the release with --soft --reason TEXT"
                        : "the product's " + hop.change().label() + " procedure is a full stop",
                true,
                allowed ? notes.cited() : Optional.empty());
    }

    private interface Rule {
        Reason look(PlanInputs in, PlanRequest request, Hop hop);
    }

    public static Reason operatorChoice(PlanRequest request) {
        boolean asked = request.options().mode().equals(Optional.of(Mode.FULL_STOP));
        return new Reason(
                Code.OPERATOR_CHOICE,
                asked ? "the operator asked for a full stop" : "the operator did not ask for a full stop",
                asked);
    }

    /** Nodes that are already stopped can take their turns while a single node serves. */
    public static Reason notClustered(PlanInputs in, PlanRequest request) {
        Reason general = notClustered(in);
        boolean onlyStopped = in.recipe().clustering().clustered()
                && in.observations().values().stream().anyMatch(NodeObservation::healthy)
                && in.selected(request.options().selection()).stream()
                        .map(Inventory.Node::name)
                        .allMatch(in.stopped()::contains);
        return onlyStopped ? new Reason(Code.NOT_CLUSTERED, "the selected nodes are already stopped", false) : general;
    }

    public static Reason notClustered(PlanInputs in) {
        if (!in.recipe().clustering().clustered()) {
            return new Reason(Code.NOT_CLUSTERED, in.recipe().name() + " does not run as a cluster", true);
        }
        long serving = in.cluster().nodes().stream()
                .flatMap(n -> Optional.ofNullable(in.observations().get(n.name())).stream())
                .filter(NodeObservation::healthy)
                .count();
        return new Reason(
                Code.NOT_CLUSTERED,
                serving + " of " + in.cluster().nodes().size() + " nodes serve; a soft upgrade needs at least 2",
                serving < 2);
    }

    private static Reason pathSkips(PlanInputs in, Hop hop, Release target) {
        PathRule rule = in.recipe().versioning().path();
        if (rule.kind() == PathRule.Kind.EVERY_RELEASE && !hop.skipped().isEmpty()) {
            return new Reason(
                    Code.PATH_SKIPS,
                    in.recipe().name() + " requires every release, but " + hop.from() + " to " + hop.to()
                            + " skips withdrawn "
                            + String.join(
                                    ", ",
                                    hop.skipped().stream().map(Version::text).toList()),
                    true);
        }
        if (rule.kind() != PathRule.Kind.CONSECUTIVE_FOR_SOFT) {
            return new Reason(Code.PATH_SKIPS, passes(in.recipe().name(), rule, hop), false);
        }
        Version from = hop.from();
        Version to = hop.to();
        if (target.follows().equals(Optional.of(from))) {
            return new Reason(Code.PATH_SKIPS, to + " was added with --follows " + from, false);
        }
        if (!hop.skipped().isEmpty()) {
            String list = String.join(
                    ", ",
                    hop.skipped().stream()
                            .map(v -> rule.by() == By.SERIES || rule.releases().contains(v)
                                    ? v.text()
                                    : v + " (known from the catalogue)")
                            .toList());
            String unit = rule.by().label();
            return new Reason(
                    Code.PATH_SKIPS,
                    from + " to " + to + " skips " + list + "; a soft upgrade of "
                            + in.recipe().name() + " cannot skip a " + unit,
                    true);
        }
        boolean known = new KnownReleases(in.recipe(), List.of()).listed(from, to);
        return new Reason(
                Code.PATH_SKIPS,
                known
                        ? follows(in, hop)
                        : to + " is not known to directly follow " + from + "; if it does, re-add it with --follows "
                                + from,
                !known);
    }

    private static String passes(String product, PathRule rule, Hop hop) {
        return switch (rule.kind()) {
            case DIRECT, CONSECUTIVE_FOR_SOFT ->
                rule.steppingStones().isEmpty() && rule.banned().isEmpty()
                        ? product + " can upgrade from any release to any later one"
                        : "the hop skips no release that " + product + " requires";
            case EVERY_RELEASE -> product + " requires every release, and none is skipped";
            case EVERY_MAJOR -> product + " requires every major release, and none is skipped";
            case CHAIN_MIGRATIONS ->
                product + " installs the target directly"
                        + (hop.migrations().isEmpty() ? "" : " and runs " + String.join(", ", hop.scripts()));
        };
    }

    private static String follows(PlanInputs in, Hop hop) {
        int parts = in.recipe().versioning().seriesParts();
        if (in.recipe().versioning().path().by() == By.SERIES && hop.from().sameSeries(hop.to(), parts)) {
            return hop.from() + " and " + hop.to() + " are both in series "
                    + hop.to().series(parts);
        }
        return newer(hop.from(), hop.to()) + " directly follows " + older(hop.from(), hop.to());
    }

    /** A release's ban covers the step between it and its predecessor, in both directions. */
    private static Reason notesBan(PlanInputs in, Hop hop, HopNotes notes, HopReview review) {
        if (review.ban().isPresent()) {
            return review.ban().get();
        }
        Version older = older(hop.from(), hop.to());
        Version newer = newer(hop.from(), hop.to());
        List<Release> banned = in.releases().stream()
                .filter(r -> r.version().compareTo(older) > 0 && r.version().compareTo(newer) <= 0)
                .filter(r -> r.soft().equals(Optional.of(false)))
                .toList();
        if (banned.isEmpty() && notes.verdict().outcome() == Outcome.FULL_STOP) {
            return review.applyTo(new Reason(Code.NOTES_BAN, notes.sentence(), true, notes.cited()));
        }
        if (banned.isEmpty()) {
            Optional<Finding> passed = notes.passedBan();
            return new Reason(
                    Code.NOTES_BAN,
                    passed.isPresent()
                            ? "a note forbids a soft upgrade only under a condition that this cluster does not meet"
                            : "no release on the path forbids a soft upgrade",
                    false,
                    passed.map(HopNotes::citation));
        }
        Release first = banned.get(0);
        return new Reason(
                Code.NOTES_BAN, "release " + first.version() + " forbids a soft upgrade: " + first.reason(), true);
    }

    private static Reason notesUnclear(
            PlanInputs in, OperationRequest.Upgrade request, HopNotes notes, boolean cleared) {
        boolean overridden = !request.overrideNotes().isEmpty();
        String passed = overridden ? "; overridden by " + in.by() + ": " + request.overrideNotes() : "";
        if (notes.verdict().outcome() != Outcome.UNCLEAR && !notes.missing().isEmpty()) {
            return new Reason(Code.NOTES_UNCLEAR, missing(in, notes) + passed, !overridden);
        }
        if (notes.verdict().outcome() != Outcome.UNCLEAR) {
            return new Reason(
                    Code.NOTES_UNCLEAR,
                    in.notes().isEmpty()
                            ? "the catalogue has no release notes for "
                                    + in.recipe().name()
                            : "nothing in the release notes is unclear",
                    false);
        }
        String remedy = in.reviews().isPresent() ? "'rota releases review'" : "--override-notes WHY";
        String answer = overridden || cleared ? passed : "; use --assume NAME=VALUE or " + remedy;
        return new Reason(Code.NOTES_UNCLEAR, notes.sentence() + answer, !overridden, notes.cited());
    }

    private static String missing(PlanInputs in, HopNotes notes) {
        String all =
                String.join(", ", notes.missing().stream().map(Version::text).toList());
        return "release notes for " + all + " are missing; run 'rota releases import "
                + in.recipe().name() + " DIRECTORY'";
    }

    private static Version older(Version a, Version b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    private static Version newer(Version a, Version b) {
        return a.compareTo(b) < 0 ? b : a;
    }
}
