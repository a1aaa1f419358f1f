package dev.rota.coordinator.plan.rehearsal;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.RehearsalSpec;
import dev.rota.contract.recipe.UpgradeRules;
import dev.rota.contract.text.Labelled;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.rehearsal.HopTrial;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.Answer;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.Verdict;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.plan.PlanResult;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds the best evidence that the hops of an upgrade can be soft, and can be rolled back with their data. */
public record PlanEvidence(Plan plan, Optional<Recipe> recipe, Rehearsals rehearsals) {
    /** Strongest first. */
    public enum Source implements Labelled {
        REHEARSED,
        TESTED,
        PROMISED,
        UNPROVEN
    }

    /** The evidence that old and new nodes work together. Release notes that allow a soft upgrade count as a promise. */
    public Source soft(PlannedHop hop) {
        if (rehearsals
                .hazard(plan.cluster(), hop.from(), hop.to(), hop.artifact().sha256())
                .isPresent()) {
            return Source.UNPROVEN;
        }
        Source best = best(hop, HopTrial::together, UpgradeRules.HopEvidence::soft);
        boolean allowed = hop.reasons().stream()
                .anyMatch(r ->
                        r.code() == Reason.Code.PROCEDURE_DEFAULT && r.cited().isPresent());
        return best == Source.UNPROVEN && allowed ? Source.PROMISED : best;
    }

    /** The evidence that the old release works on the data that the new one leaves. */
    public Source rollback(PlannedHop hop) {
        return best(hop, HopTrial::rollback, UpgradeRules.HopEvidence::rollback);
    }

    /** Whether the recipe lists the soft upgrade as tested for such a cluster. */
    public boolean tested(Version from, Version to) {
        return recipe.stream()
                .flatMap(r -> r.upgrades().procedure().evidence().stream())
                .anyMatch(
                        e -> e.soft() && applies(e) && Collections.indexOfSubList(e.tested(), List.of(from, to)) >= 0);
    }

    private Source best(
            PlannedHop hop, Function<HopTrial, Answer> question, Predicate<UpgradeRules.HopEvidence> claim) {
        Optional<Verdict> rehearsed = rehearsals.trials(plan, hop).stream()
                .map(trial -> question.apply(trial).verdict())
                .filter(verdict -> verdict != Verdict.UNANSWERED)
                .findFirst();
        if (rehearsed.isPresent()) {
            return rehearsed.get() == Verdict.YES ? Source.REHEARSED : Source.UNPROVEN;
        }
        List<List<Version>> known = recipe.stream()
                .flatMap(r -> r.upgrades().procedure().evidence().stream())
                .filter(evidence -> claim.test(evidence) && applies(evidence) && !hop.downgrade())
                .map(UpgradeRules.HopEvidence::tested)
                .toList();
        if (known.stream()
                .anyMatch(releases -> Collections.indexOfSubList(releases, List.of(hop.from(), hop.to())) >= 0)) {
            return Source.TESTED;
        }
        return known.contains(List.of()) ? Source.PROMISED : Source.UNPROVEN;
    }

    /** A cluster with several values of a fact, such as two kinds of storage, is not the one that was tested. */
    private boolean applies(UpgradeRules.HopEvidence evidence) {
        return evidence.when().entrySet().stream()
                .allMatch(fact -> fact.getValue()
                        .equals(plan.evidence()
                                .detected()
                                .getOrDefault(
                                        fact.getKey(), plan.evidence().assumed().getOrDefault(fact.getKey(), ""))));
    }

    /** Whether a rehearsal could show that the hop is soft, and none has tried. */
    public boolean rehearsable(PlannedHop hop) {
        return recipe.flatMap(Recipe::rehearsal)
                        .filter(section -> section.stages().containsKey(RehearsalSpec.Stage.MIXED))
                        .isPresent()
                && rehearsals.verdict(plan, hop).isEmpty();
    }

    /** For {@code rehearsal: required}: each soft hop needs a rehearsal, which must also prove it unless other evidence does. */
    public Optional<PlanResult.Refused> unrehearsed() {
        for (PlannedHop hop : plan.hops()) {
            Optional<HopTrial> trial = rehearsals.verdict(plan, hop);
            if (hop.mode() == Mode.SOFT && (trial.isEmpty() || soft(hop) == Source.UNPROVEN)) {
                String open = trial.map(
                                t -> ", and rehearsal " + t.rehearsal().id() + " did not show that they work together")
                        .orElse("");
                return Optional.of(new PlanResult.Refused(
                        RefusalCode.REHEARSAL_REQUIRED,
                        "cluster " + plan.cluster() + " requires a rehearsal of the soft upgrade from " + hop.from()
                                + " to " + hop.to() + open
                                + obstacle(hop)
                                        .map(why -> ", but " + why + "; ")
                                        .orElse("; run '" + command(hop) + "', or ")
                                + "plan with --mode full-stop"));
            }
        }
        return Optional.empty();
    }

    /** Why no rehearsal can meet the requirement for a soft hop. */
    public Optional<String> obstacle(PlannedHop hop) {
        return recipe.filter(r -> hop.mode() == Mode.SOFT).flatMap(r -> {
            if (r.rehearsal().isEmpty()) {
                return Optional.of("the recipe " + r.name() + " has no section rehearsal");
            }
            return r.rehearsal().get().stages().containsKey(RehearsalSpec.Stage.MIXED) || soft(hop) != Source.UNPROVEN
                    ? Optional.empty()
                    : Optional.of("the recipe " + r.name() + " has no stage mixed that could prove it");
        });
    }

    /** Only the last hop of an upgrade is tried with the old release. */
    private String command(PlannedHop hop) {
        return hop.to().equals(plan.to()) && plan.rollbackOf().isEmpty()
                ? "rota rehearse " + plan.shortId()
                : "rota plan " + plan.cluster() + " --to " + hop.to() + " --rehearse";
    }
}
