package dev.rota.contract;

import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.internal.census.Census;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A command that prints a {@link Census}.
 *
 * @param when as in {@link Recipe.Action}
 */
public record CensusQuery(String title, Work.Run command, Map<String, String> when) {
    private static final int MAX_QUERIES = 8;
    private static final int MAX_TITLE = 100;

    /** Whether it runs with these values; a missing value counts as empty. */
    public boolean appliesTo(Map<String, String> values) {
        return Recipe.matches(when, values);
    }

    /** Reads one query or a list, which follows {@code earlier} ones. A query without a title is called {@code untitled}. */
    static List<CensusQuery> read(YamlNode node, TemplateCheck templates, String untitled, List<CensusQuery> earlier) {
        List<CensusQuery> all = new ArrayList<>(earlier);
        for (YamlNode item : node.isList() ? node.list() : List.of(node)) {
            YamlMap map = item.map();
            map.allowOnly(RequestReader.concat(List.of("run", "title", "when"), RequestReader.RUN_KEYS)
                    .toArray(String[]::new));
            String title = map.get("title")
                    .map(YamlNode::word)
                    .orElse(all.size() == earlier.size() ? untitled : untitled + " " + (all.size() + 1));
            if (title.length() > MAX_TITLE || title.chars().anyMatch(Character::isISOControl)) {
                map.problem("a title is one line of at most " + MAX_TITLE + " characters");
            } else if (title.equals(Census.HOST)
                    || all.stream().anyMatch(q -> q.title().equals(title))) {
                map.problem("there is already a census '" + title + "'; choose another title");
            }
            all.add(new CensusQuery(
                    title,
                    new RequestReader(templates).run(map),
                    map.get("when").map(templates::matches).orElse(Map.of())));
        }
        if (all.size() > MAX_QUERIES) {
            node.problem("a node may have at most " + MAX_QUERIES + " census queries, with those of its recipe");
        }
        return List.copyOf(all.subList(earlier.size(), all.size()));
    }
}
