package dev.rota.script;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.option.InvalidOption;
import dev.rota.option.PlanKind;
import dev.rota.option.PlanOption;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Reads an operation in a script. Its keys are the options of the matching command. */
final class OperationReader {
    /** The operation names that scripts accept. */
    static final List<String> OPERATIONS = Arrays.stream(OperationKind.values())
            .filter(OperationKind::scriptable)
            .map(OperationKind::label)
            .sorted()
            .toList();

    private OperationReader() {}

    /** Reads an operation as a plan request. Errors are added to the file's problems. */
    static CreatePlanRequest read(OperationKind operation, YamlNode node) {
        PlanKind kind = PlanKind.valueOf(operation.name());
        YamlMap map = node.map();
        if (kind == PlanKind.UPGRADE) {
            map.require("to");
            map.get("rehearse")
                    .ifPresent(value -> value.problem(
                            "a script cannot rehearse; run 'rota plan CLUSTER --to VERSION --rehearse' beforehand,"
                                    + " and the script's upgrade will use the result"));
            map = map.without("rehearse");
        }
        map.allowOnly(keys(kind));
        map.get("nodes")
                .filter(nodes -> nodes.isList() && nodes.list().isEmpty())
                .ifPresent(nodes -> nodes.problem("nodes needs at least one name; omit it to work on all nodes"));
        return request(kind, map);
    }

    private static CreatePlanRequest request(PlanKind kind, YamlMap map) {
        CreatePlanRequest.Builder request =
                kind.request().setCluster(map.require("cluster").word());
        int problems = map.problems().lines().size();
        options(kind)
                .forEach(option ->
                        map.get(option.key()).ifPresent(value -> option.set(request, value, map.at(option.key()))));
        try {
            if (map.problems().lines().size() == problems) {
                PlanOption.checkCombination(request);
            }
        } catch (InvalidOption invalid) {
            map.problems().add(map.at(invalid.key()), invalid.inFile());
        }
        return request.build();
    }

    /** The keys that an operation may have. */
    static String[] keys(PlanKind kind) {
        return Stream.concat(
                        Stream.of("cluster"), options(kind).map(PlanOption::key).sorted())
                .toArray(String[]::new);
    }

    private static Stream<PlanOption> options(PlanKind kind) {
        return kind.options().stream().filter(PlanOption::allowedInScriptSteps);
    }
}
