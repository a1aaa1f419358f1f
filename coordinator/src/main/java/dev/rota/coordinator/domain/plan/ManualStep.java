package dev.rota.coordinator.domain.plan;

import dev.rota.coordinator.notes.Citation;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A task that an operator must confirm before a rollout continues.
 *
 * @param id short and unique in its plan, such as {@code m1}
 * @param beforeBatch the index of the batch that waits for it; the number of batches if it follows the last one
 * @param title one line
 * @param lines the instructions from the notes; displayed, never run
 * @param cited the lines that ask for it
 * @param only the assumptions under which the recipe asks for it
 */
public record ManualStep(
        String id,
        int beforeBatch,
        String title,
        List<String> lines,
        Optional<Citation> cited,
        SortedMap<String, String> only) {
    public ManualStep {
        lines = List.copyOf(lines);
        only = Collections.unmodifiableSortedMap(new TreeMap<>(only));
    }

    public ManualStep(String id, int beforeBatch, String title, List<String> lines, Optional<Citation> cited) {
        this(id, beforeBatch, title, lines, cited, new TreeMap<>());
    }
}
