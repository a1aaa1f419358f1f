package dev.rota.coordinator.runtime.advice.source;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.plan.data.DataQuestions;
import dev.rota.coordinator.runtime.advice.model.DataEffect;
import dev.rota.coordinator.runtime.advice.model.Direction;
import dev.rota.coordinator.runtime.advice.model.Drawback;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.RemedyType;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.coordinator.runtime.doctor.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Turns the doctor's findings that Rota cannot repair into remedies without steps. */
public record ManualRemedies(Situation s) {
    private static final int MAX_REMEDIES = 3;

    /** At most one remedy for each node. While a rollout is active, its own answers say what to do. */
    public List<Remedy> find() {
        if (s.active().isPresent()) {
            return List.of();
        }
        // Nothing is known about a node until its agent answers, and a node can join only a cluster that works.
        Comparator<Finding> urgency = Comparator.comparing((Finding finding) -> !ofSilentNode(finding))
                .thenComparing(finding -> s.outside(finding.node()));
        Set<String> nodes = new HashSet<>();
        Set<String> tasks = new HashSet<>();
        List<Remedy> remedies = new ArrayList<>();
        for (Finding finding : s.findings().stream()
                .filter(this::needsOperator)
                .sorted(urgency)
                .toList()) {
            if (remedies.size() < MAX_REMEDIES && nodes.add(finding.node()) && tasks.add(task(finding))) {
                remedies.add(remedy(finding));
            }
        }
        return remedies;
    }

    private boolean needsOperator(Finding finding) {
        boolean hasOwnRemedy = finding.repairable() || RefusalCode.DRIFT.matches(finding.code());
        boolean onlyMixed =
                finding.is(RefusalCode.MIXED_VERSIONS) && s.releases().size() == 2;
        if (hasOwnRemedy || onlyMixed || finding.advice().isEmpty()) {
            return false;
        }
        if (finding.node().isEmpty()) {
            return finding.id().isEmpty();
        }
        // The leftover of a removed node can wait until the present ones serve.
        return s.cluster().nodeNames().contains(finding.node()) || s.allInService();
    }

    private Remedy remedy(Finding finding) {
        String subject = finding.node().isEmpty() ? s.name() : finding.node();
        Remedy remedy = Remedy.draft(RemedyType.MANUAL, Direction.REPAIR, "")
                .withSubject(finding.node())
                .withTitle("Repair " + subject + " manually")
                .blockedBy(finding.code(), task(finding))
                .withPartial(true)
                .withData(DataEffect.UNSTATED);
        // Repairing data manually is riskier than restoring it.
        boolean dataMayBeDamaged = s.dataInDoubt()
                || s.lastNodeLeft().isPresent()
                || s.doubtAboutData().isPresent();
        return dataMayBeDamaged && !ofSilentNode(finding) ? remedy.despite(Drawback.RISKS_DATA) : remedy;
    }

    private boolean ofSilentNode(Finding finding) {
        return s.cluster().nodeNames().contains(finding.node())
                && s.seen(finding.node()).isEmpty();
    }

    private static String task(Finding finding) {
        if (RefusalCode.DATA_UNKNOWN.matches(finding.code())) {
            String subject = finding.node().isEmpty() ? finding.cluster() : finding.node();
            return "if the data has another format, repair it and record that: '"
                    + DataQuestions.command(subject, "VERSION", false) + "'";
        }
        return finding.id().isEmpty() ? finding.sentence() + ": " + finding.advice() : finding.advice();
    }
}
