package dev.rota.coordinator.service.request;

import static dev.rota.coordinator.service.request.Requests.usage;

import dev.rota.contract.protocol.ClusterLimits;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.TurnCommands;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Names;
import dev.rota.internal.CommandDefinition;
import dev.rota.internal.release.ImageNames;
import dev.rota.option.InvalidOption;
import dev.rota.option.PlanOption;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Validates the options of a request. */
final class OptionRequests {
    private static final int MAX_NAME = 255;

    private OptionRequests() {}

    static void validate(CreatePlanRequest q) throws Refusal {
        try {
            for (PlanOption option : PlanOption.values()) {
                option.set(CreatePlanRequest.newBuilder(), option.get(q));
            }
            PlanOption.checkCombination(q);
        } catch (InvalidOption invalid) {
            throw usage(String.valueOf(invalid.getMessage()));
        }
        nodes("--nodes", q.getNodesList());
        nodes("--exclude", q.getExcludeList());
        canaries(q);
        commands(q);
        image(q.getImage());
        if (!q.getInWindow().isEmpty() && !q.getInWindow().equals(CalendarRequests.ANY)) {
            CalendarRequests.name("window", q.getInWindow());
        }
    }

    private static void canaries(CreatePlanRequest q) throws Refusal {
        if (q.getCanaryCount() > 0 && q.getCanariesCount() > 0) {
            throw usage("give either the number of canaries or their names, not both");
        }
        for (String node : q.getCanariesList()) {
            Requests.text("the name of a canary", node, MAX_NAME);
        }
    }

    private static void commands(CreatePlanRequest q) throws Refusal {
        TurnCommands given = TurnCommands.named(q.getBeforeTurn(), q.getWhileStopped(), q.getAfterTurn());
        for (Map.Entry<Phase, String> command : given.names().entrySet()) {
            if (!Names.valid(command.getValue())) {
                throw usage("--" + command.getKey().label()
                        + " takes the name of a command in the agents' configuration: " + Names.RULE);
            }
        }
        if (q.hasReload()
                && !q.getWhileStopped().isEmpty()
                && !q.getWhileStopped().equals(CommandDefinition.NONE)) {
            throw usage("a reload stops no node, so it cannot have --while-stopped");
        }
    }

    private static void image(String image) throws Refusal {
        Requests.text("an image", image, Requests.MAX_TEXT);
        if (!image.isEmpty() && !ImageNames.repository(image).matches("\\w[\\w.:/-]*")) {
            throw usage("--image takes the name of an image, not '" + image + "'");
        }
    }

    /** Sorted, so that the order of the names changes no plan id or script digest. */
    static List<String> nodes(String option, List<String> names) throws Refusal {
        if (names.size() > ClusterLimits.MAX_NODES) {
            throw usage(option + " takes at most " + ClusterLimits.MAX_NODES + " names, found " + names.size());
        }
        SortedSet<String> sorted = new TreeSet<>();
        for (String name : names) {
            Requests.text("a node name", name, MAX_NAME);
            if (!Names.valid(name)) {
                throw usage(option + ": '" + name + "' is not a valid node name: " + Names.RULE);
            }
            if (!sorted.add(name)) {
                throw usage(option + " names " + name + " twice");
            }
        }
        return List.copyOf(sorted);
    }
}
