package dev.rota.coordinator.web.view;

import dev.rota.wire.operator.v1.Node;
import java.util.List;
import java.util.stream.Stream;

/** A node's state in one word, and what is wrong with it. */
public record NodeHealth(String label, String tone, List<String> problems) {
    public static NodeHealth of(Node node) {
        List<String> problems = Stream.of(
                        List.of(node.getConnected() ? node.getUnhealthyReason() : "its agent is not connected"),
                        node.getProblemsList(),
                        node.getDriftList())
                .flatMap(List::stream)
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
        if (!node.getConnected() || node.getStatus().equals("unknown")) {
            return new NodeHealth("unknown", "warn", problems);
        }
        return node.getServing()
                ? new NodeHealth("serving", "good", problems)
                : new NodeHealth(node.getStatus().equals("stopped") ? "stopped" : "not serving", "bad", problems);
    }
}
