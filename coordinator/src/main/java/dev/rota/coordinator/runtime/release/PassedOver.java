package dev.rota.coordinator.runtime.release;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.notification.NoticeText;
import dev.rota.coordinator.plan.maintenance.DroppedFixes;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.planning.PlanRequirement;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Why a plan, or the upgrade to a release, does not run unattended.
 *
 * @param subject names the release or the plan
 * @param cause ends with the command for the operator, and may quote a product unless {@link NoticeText} admits the code
 * @param everyRelease whether an older release would meet the same obstacle
 */
public record PassedOver(String subject, String code, String cause, boolean everyRelease) {
    /** The requirements that only an operator can meet, with those first that depend on the release. */
    private static final List<PlanRequirement.Kind> OPERATORS_PART = List.of(
            PlanRequirement.Kind.WINDOW,
            PlanRequirement.Kind.REVIEW,
            PlanRequirement.Kind.DATA,
            PlanRequirement.Kind.POLICY,
            PlanRequirement.Kind.REHEARSAL,
            PlanRequirement.Kind.APPROVAL);

    /** The refusals that concern one release. */
    private static final Set<RefusalCode> OF_ONE_RELEASE = EnumSet.of(
            RefusalCode.ASSUMPTION,
            RefusalCode.BACKUP_NEEDED,
            RefusalCode.CANARY,
            RefusalCode.NEVER_FITS,
            RefusalCode.NO_WAY_BACK,
            RefusalCode.OTHER_IMAGE,
            RefusalCode.PATH_FORBIDDEN,
            RefusalCode.REHEARSAL_FAILED,
            RefusalCode.REVIEW_REQUIRED,
            RefusalCode.SOFT_FORBIDDEN,
            RefusalCode.UNSUPPORTED_INSTALLATION,
            RefusalCode.WINDOW_SCOPE);

    /** The refusals that await an operator's decision, which an older release must not get around. */
    private static final Set<RefusalCode> OF_EVERY_RELEASE =
            EnumSet.of(RefusalCode.FINALIZE_PENDING, RefusalCode.RELEASE_EXISTS, RefusalCode.RELEASE_REPLACED);

    /** What an operator must do about this upgrade, if anything. */
    static Optional<PassedOver> of(String subject, Plan plan, List<PlanRequirement> requirements) {
        List<PassedOver> all = new ArrayList<>();
        droppedFixes(subject, plan).ifPresent(all::add);
        List<PlanRequirement> unmet = OPERATORS_PART.stream()
                .flatMap(kind -> requirements.stream().filter(r -> r.kind() == kind))
                .filter(r -> r.state() == PlanRequirement.State.UNMET)
                .toList();
        // The later ones may name a plan, which is stored only when nothing else is left to do.
        unmet.stream()
                .filter(r -> r.equals(unmet.get(0)) || r.kind() == PlanRequirement.Kind.REVIEW)
                .forEach(r ->
                        all.add(new PassedOver(subject, r.code(), r.sentence(), !among(OF_ONE_RELEASE, r.code()))));
        int manual = plan.evidence().manual().size();
        if (manual > 0) {
            String steps = manual == 1 ? "a manual step" : manual + " manual steps";
            all.add(new PassedOver(
                    subject,
                    DiagnosticCode.MANUAL_STEP.name(),
                    "it has " + steps + ", so run " + command(plan),
                    false));
        }
        return all.stream().reduce(PassedOver::and);
    }

    /** The same for a refusal to fetch or plan a release. Empty if it is a failure that concerns the cluster or the source. */
    static Optional<PassedOver> of(String subject, Refusal no) {
        boolean decision = among(OF_EVERY_RELEASE, no.code());
        return decision || among(OF_ONE_RELEASE, no.code())
                ? Optional.of(new PassedOver(subject, no.code(), String.valueOf(no.getMessage()), decision))
                : Optional.empty();
    }

    /** Only an operator may drop a hot fix, by whatever operation. */
    public static Optional<PassedOver> droppedFixes(String subject, Plan plan) {
        return Optional.of(DroppedFixes.of(plan))
                .filter(dropped -> !dropped.isEmpty())
                .map(dropped -> new PassedOver(
                        subject,
                        DiagnosticCode.HOT_FIX_DROPPED.name(),
                        "it would drop a hot fix (" + dropped.text() + "); if that is no longer needed, run "
                                + command(plan),
                        true));
    }

    private static String command(Plan plan) {
        String target = plan.operation() instanceof Operation.Upgrade ? " --to " + plan.to() : "";
        return "'rota " + plan.operation().kind().label() + " " + plan.cluster() + target + "'";
    }

    private static boolean among(Set<RefusalCode> codes, String code) {
        return RefusalCode.of(code).filter(codes::contains).isPresent();
    }

    private PassedOver and(PassedOver other) {
        String both = cause + "; also, " + NoticeText.cause(other.code, other.cause);
        return new PassedOver(subject, code, both, everyRelease || other.everyRelease);
    }

    /** Adds what keeps an older release back, which an operator may find easier to resolve. */
    PassedOver before(PassedOver older) {
        return older.everyRelease ? new PassedOver(subject, code, cause + "; " + older.notice(), true) : this;
    }

    public String sentence() {
        return subject + " waits: " + cause;
    }

    /** The sentence for a notification. */
    public String notice() {
        return subject + " waits: " + NoticeText.cause(code, cause);
    }
}
