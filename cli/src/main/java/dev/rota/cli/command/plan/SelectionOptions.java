package dev.rota.cli.command.plan;

import dev.rota.cli.command.option.OptionValidator;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that limit an operation to some of a cluster's nodes. */
final class SelectionOptions {
    @Option(
            names = "--nodes",
            paramLabel = "NODE",
            split = ",",
            description = "Work only on these nodes, comma-separated. Default: all.")
    @Nullable List<String> nodes;

    @Option(
            names = "--exclude",
            paramLabel = "NODE",
            split = ",",
            description =
                    "Leave out these nodes, comma-separated. They may be down, and then count against the quorum.")
    @Nullable List<String> exclude;

    boolean given() {
        return nodes != null || exclude != null;
    }

    void validate(OptionValidator options) {
        requireDistinct(options, "nodes", nodes);
        requireDistinct(options, "exclude", exclude);
    }

    private static void requireDistinct(OptionValidator options, String option, @Nullable List<String> given) {
        Set<String> seen = new HashSet<>();
        for (String name : names(given)) {
            options.require(seen.add(name), option, "--" + option + " names " + name + " twice");
        }
    }

    void into(CreatePlanRequest.Builder request) {
        request.addAllNodes(names(nodes)).addAllExclude(names(exclude));
    }

    private static List<String> names(@Nullable List<String> given) {
        return given == null ? List.of() : given.stream().map(String::strip).toList();
    }
}
