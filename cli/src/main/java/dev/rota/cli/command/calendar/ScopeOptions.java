package dev.rota.cli.command.calendar;

import dev.rota.cli.command.option.Choices;
import dev.rota.cli.command.option.Choices.Mode;
import dev.rota.contract.protocol.OperationKind;
import dev.rota.wire.operator.v1.Scope;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** Options that limit the scope of a window or freeze. By default it covers all clusters and operations. */
final class ScopeOptions {
    @Option(
            names = "--cluster",
            paramLabel = "CLUSTER",
            split = ",",
            description = "Only for these clusters, separated by commas. Default: all.")
    List<String> clusters = List.of();

    @Option(
            names = "--operation",
            paramLabel = "OPERATION",
            split = ",",
            completionCandidates = Choices.Operations.class,
            description = "Only for these operations: upgrade, rollback, restore, restart, reload, patch. Default: all,"
                    + " except that a freeze blocks rollback and restore only if they are named here.")
    List<OperationKind> operations = List.of();

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            split = ",",
            completionCandidates = Choices.Modes.class,
            description = "Only for plans of this mode: soft or full-stop. Default: both.")
    List<Mode> modes = List.of();

    /** Whether the options give this scope, in any order. */
    boolean is(Scope other) {
        Scope own = scope();
        return same(own.getClustersList(), other.getClustersList())
                && same(own.getOperationsList(), other.getOperationsList())
                && same(own.getModesList(), other.getModesList());
    }

    static boolean same(List<String> one, List<String> other) {
        return Set.copyOf(one).equals(Set.copyOf(other));
    }

    Scope scope() {
        return Scope.newBuilder()
                .addAllClusters(clusters)
                .addAllOperations(operations.stream().map(Choices::word).toList())
                .addAllModes(modes.stream().map(Choices::word).toList())
                .build();
    }
}
