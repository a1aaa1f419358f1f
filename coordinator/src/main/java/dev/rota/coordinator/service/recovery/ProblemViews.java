package dev.rota.coordinator.service.recovery;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.explain.Awaited;
import dev.rota.coordinator.runtime.doctor.Assessment;
import dev.rota.coordinator.runtime.doctor.Finding;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts an assessment to the messages of the operator API. */
public final class ProblemViews {
    private ProblemViews() {}

    /** The first problem gets the remedies, and the best one as its advice. */
    public static List<Problem> of(Assessment assessment, List<Remedy> remedies) {
        List<Problem> all = new ArrayList<>();
        for (Finding finding : assessment.trouble()) {
            Problem.Builder b = of(finding).toBuilder().setAffectsUsers(assessment.affectsUsers(finding));
            if (all.isEmpty()) {
                b.addAllRemedies(remedies);
                best(remedies).ifPresent(remedy -> b.setAdvice(advice(finding, remedy)));
            }
            all.add(b.build());
        }
        assessment
                .upkeep()
                .forEach(finding ->
                        all.add(of(finding).toBuilder().setUpkeep(true).build()));
        return all;
    }

    public static Problem of(Finding f) {
        Problem.Builder b = Problem.newBuilder()
                .setId(f.id())
                .setCluster(f.cluster())
                .setNode(f.node())
                .setCode(f.code())
                .setSentence(f.sentence())
                .setRollout(f.rollout())
                .setRepairable(f.repairable())
                .setAdvice(f.advice());
        f.since().ifPresent(t -> b.setSince(TimeCodec.timestamp(t)));
        return b.build();
    }

    /** The best remedy, unless it is manual work, which the problems describe already. */
    public static Optional<Remedy> best(List<Remedy> remedies) {
        return remedies.stream().findFirst().filter(r -> r.getStepsCount() > 0);
    }

    private static String advice(Finding finding, Remedy remedy) {
        boolean namesItsCommands = finding.is(RefusalCode.DATA_UNKNOWN)
                ? remedy.getStepsList().stream().allMatch(RemedyStep::hasAccept)
                : finding.repairable() && remedy.getStepsList().stream().allMatch(RemedyStep::hasRepair);
        if (namesItsCommands) {
            return finding.advice();
        }
        boolean hasAlternative = !finding.repairable() && !finding.advice().isEmpty();
        return RemedyText.sentence(remedy) + (hasAlternative ? ". Otherwise: " + finding.advice() : "");
    }

    /** Adds the subject's own problems. The first becomes the cause, unless the explanation has one. */
    public static Explanation explained(Explanation why, List<Problem> own) {
        Explanation.Builder b = why.toBuilder().clearEvidence();
        boolean namesCause =
                !own.isEmpty() && why.getCode().isEmpty() && why.getCause().isEmpty();
        if (namesCause) {
            Problem first = own.get(0);
            b.setCode(first.getCode())
                    .setNode(first.getNode().isEmpty() ? why.getNode() : first.getNode())
                    .clearOutcome()
                    .setCause(first.getSentence())
                    .setWaitingFor(Awaited.operator(first.getSentence()).sentence());
            if (first.hasSince()) {
                b.setSince(first.getSince());
            }
            b.addAnswersBuilder(0)
                    .setName("doctor")
                    .setEffect("list the problems, each with its advice")
                    .setCommand("rota doctor " + first.getCluster());
        }
        for (Problem p : own) {
            boolean isCause = namesCause && p.equals(own.get(0));
            boolean answersHaveAdvice = best(p.getRemediesList()).isPresent();
            String line = Stream.of(
                            isCause ? "" : p.getCode() + ": " + p.getSentence(), answersHaveAdvice ? "" : p.getAdvice())
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining("; "));
            if (!line.isEmpty()) {
                b.addEvidence(line);
            }
        }
        return b.addAllEvidence(why.getEvidenceList()).build();
    }
}
