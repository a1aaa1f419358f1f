package dev.rota.option;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Where an option is used. Only the declarations in {@link PlanOption} call the methods that change it. */
final class Usage {
    final Set<PlanKind> operations = EnumSet.noneOf(PlanKind.class);
    final Set<PlanKind> heirs = EnumSet.noneOf(PlanKind.class);
    final Map<PlanKind, String> specialHelp = new EnumMap<>(PlanKind.class);
    Optional<String> builtInDefault = Optional.empty();
    boolean inScripts = true;

    private Usage() {}

    static Usage in(PlanKind... kinds) {
        return new Usage().and(kinds);
    }

    /** The operations in which the operator chooses how the nodes take their turns, rollbacks excluded. */
    static Usage inRoutineTurns() {
        return in(PlanKind.UPGRADE, PlanKind.RESTART, PlanKind.RECONFIGURE, PlanKind.PATCH);
    }

    static Usage inTurns() {
        return inRoutineTurns().and(PlanKind.ROLLBACK);
    }

    /** Every operation except a self-upgrade. */
    static Usage onClusters() {
        return inTurns().and(PlanKind.RELOAD, PlanKind.RESTORE, PlanKind.REJOIN, PlanKind.BACKUP);
    }

    Usage and(PlanKind... kinds) {
        operations.addAll(List.of(kinds));
        return this;
    }

    /** The value that applies if neither the request nor the cluster has one. */
    Usage byDefault(String value) {
        builtInDefault = Optional.of(value);
        return this;
    }

    /** A cluster can have a default for it, which all its operations inherit. */
    Usage inherited() {
        return inherited(this);
    }

    /** A cluster can have a default for it, which these operations inherit. */
    Usage inherited(Usage where) {
        heirs.addAll(where.operations);
        return this;
    }

    /** It needs an operator's decision, or applies to a script as a whole. */
    Usage notInSteps() {
        inScripts = false;
        return this;
    }

    /** Another help text for some operations. */
    Usage help(Usage where, String text) {
        where.operations.forEach(kind -> specialHelp.put(kind, text));
        return this;
    }
}
