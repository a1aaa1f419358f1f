package dev.rota.coordinator.runtime.advice.model;

import java.util.Comparator;
import java.util.function.Predicate;

/**
 * Orders remedies, best first. The first rule that tells two remedies apart decides. The last rule tells all types apart, so the
 * order of the sources does not matter.
 */
public final class RemedyRanking {
    /** However cheap a remedy is, it is no help if it does not address the cause. */
    private static final Comparator<Remedy> UNRELATED_LAST = last(Remedy::unrelated);

    /** A remedy with a {@link Drawback} is worse than a restore, whose loss is at least known. */
    private static final Comparator<Remedy> LAST_RESORTS_LAST = last(Remedy::lastResort);

    /** Lost writes cannot be brought back, so they count before downtime. */
    private static final Comparator<Remedy> NEWEST_DATA_FIRST =
            Comparator.comparing(remedy -> remedy.data().keepsUntil(), Comparator.reverseOrder());

    /** Without this rule, following the first remedy would repeat the same failure forever. */
    private static final Comparator<Remedy> REPEATED_FAILURES_LAST = last(Remedy::failedRepeatedly);

    /** A remedy that ends the trouble is better than one after which the operator must ask again. */
    private static final Comparator<Remedy> PARTIAL_LAST = last(Remedy::partial);

    /**
     * What can start now is better than what must wait. A plan that only awaits its approval keeps its rank, or the next advice would be to
     * submit another one.
     */
    private static final Comparator<Remedy> BLOCKED_LAST = last(remedy -> remedy.blocked() && !remedy.submitted());

    /** A new plan for work that has failed once gains nothing over a retry of that work. */
    private static final Comparator<Remedy> NEW_PLANS_FOR_FAILED_WORK_LAST =
            last(remedy -> !remedy.continuesRollout() && remedy.failures() > 0);

    private RemedyRanking() {}

    /** The order of a cluster's remedies. */
    public static Comparator<Remedy> of(Situation s) {
        return UNRELATED_LAST
                .thenComparing(LAST_RESORTS_LAST)
                .thenComparing(NEWEST_DATA_FIRST)
                .thenComparing(REPEATED_FAILURES_LAST)
                .thenComparing(newOutagesLast(s))
                .thenComparing(PARTIAL_LAST)
                .thenComparing(BLOCKED_LAST)
                .thenComparing(NEW_PLANS_FOR_FAILED_WORK_LAST)
                .thenComparing(preference(s));
    }

    /** The order between equals. Among last resorts, the abort does no further harm. An operator who has turned back keeps that direction. */
    public static Comparator<Remedy> preference(Situation s) {
        boolean turnedBack = s.unsuccessful().stream()
                .anyMatch(r -> r.plan().returnsToOlder() || !r.rollbacks().isEmpty());
        return last(remedy -> remedy.type() != RemedyType.ABORT || !remedy.lastResort())
                .thenComparing(last(remedy -> remedy.type() == RemedyType.MANUAL || remedy.type() == RemedyType.ABORT))
                .thenComparing(last(remedy -> turnedBack && remedy.type() == RemedyType.FINISH))
                .thenComparing(Remedy::type);
    }

    /**
     * The order of the ways to the previous release. {@code rota rollback} takes the first without a choice, so an answer to the held rollout
     * that is blocked must not hide a plan that can start, even if that plan needs a full stop.
     */
    public static Comparator<Remedy> ofRollbacks(Situation s) {
        return LAST_RESORTS_LAST
                .thenComparing(NEWEST_DATA_FIRST)
                .thenComparing(last(remedy -> remedy.continuesRollout() && remedy.blocked()))
                .thenComparing(of(s));
    }

    /** A full stop interrupts the users, unless no node serves them anyway. */
    private static Comparator<Remedy> newOutagesLast(Situation s) {
        boolean usersAreServed = !s.noneInService();
        return last(remedy -> usersAreServed && remedy.downtime() == Downtime.FULL_STOP);
    }

    private static Comparator<Remedy> last(Predicate<Remedy> worse) {
        return Comparator.comparing(worse::test);
    }
}
