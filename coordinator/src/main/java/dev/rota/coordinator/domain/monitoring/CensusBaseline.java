package dev.rota.coordinator.domain.monitoring;

import dev.rota.internal.census.Census;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a node had before its turn. It is kept as text, because the state holds it for every past rollout.
 *
 * @param batch the batch for which it was taken
 * @param lines those of each census query, by title
 */
public record CensusBaseline(int batch, SortedMap<String, String> lines) {
    public CensusBaseline {
        lines = Collections.unmodifiableSortedMap(new TreeMap<>(lines));
    }

    public static CensusBaseline of(int batch, Map<String, Census> queries) {
        SortedMap<String, String> lines = new TreeMap<>();
        queries.forEach((title, census) -> lines.put(title, census.text()));
        return new CensusBaseline(batch, lines);
    }

    public static SortedMap<String, Census> parse(Map<String, String> lines) {
        SortedMap<String, Census> queries = new TreeMap<>();
        lines.forEach((title, text) -> queries.put(title, Census.parse(text)));
        return Collections.unmodifiableSortedMap(queries);
    }

    public SortedMap<String, Census> queries() {
        return parse(lines);
    }
}
