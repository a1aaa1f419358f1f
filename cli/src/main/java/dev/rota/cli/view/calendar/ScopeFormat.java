package dev.rota.cli.view.calendar;

import dev.rota.wire.operator.v1.Scope;

/** Formats the scope of a window or freeze. */
final class ScopeFormat {
    private ScopeFormat() {}

    /** {@code all}, {@code chat, files}, {@code chat: upgrade, restart (full-stop)}. */
    static String of(Scope scope) {
        return (scope.getClustersCount() == 0 ? "all" : String.join(", ", scope.getClustersList()))
                + (scope.getOperationsCount() == 0 ? "" : ": " + String.join(", ", scope.getOperationsList()))
                + (scope.getModesCount() == 0 ? "" : " (" + String.join(", ", scope.getModesList()) + ")");
    }
}
