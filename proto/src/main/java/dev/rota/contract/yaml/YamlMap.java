package dev.rota.contract.yaml;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keys and values of a YAML map, in file order. */
public final class YamlMap {
    private final YamlNode node;
    private final Map<String, YamlNode.Entry> entries;

    YamlMap(YamlNode node, Map<String, YamlNode.Entry> entries) {
        this.node = node;
        this.entries = entries;
    }

    /** Where the map starts: {@code file:line:column}. */
    public String at() {
        return node.at();
    }

    /** Where a key is written; where the map starts if it has no such key. */
    public String at(String key) {
        YamlNode.Entry entry = entries.get(key);
        return entry == null ? node.at() : entry.at();
    }

    /** The collector shared by all values of the file. */
    public Problems problems() {
        return node.problems();
    }

    /** Records a problem with the whole map, unless it was already reported missing. */
    public void problem(String message) {
        node.problem(message);
    }

    /** The keys in file order. */
    public List<String> keys() {
        return List.copyOf(entries.keySet());
    }

    public boolean has(String key) {
        return entries.containsKey(key);
    }

    /** The value of a key, if present. */
    public Optional<YamlNode> get(String key) {
        return Optional.ofNullable(entries.get(key)).map(YamlNode.Entry::value);
    }

    /** The value of a key. A missing key is recorded as a problem, and its value reads as defaults. */
    public YamlNode require(String key) {
        return require(key, "");
    }

    /** Like {@link #require(String)}, with an example in the message unless {@code example} is empty. */
    public YamlNode require(String key, String example) {
        return get(key).orElseGet(() -> {
            node.problem("key '" + key + "' is missing" + (example.isEmpty() ? "" : "; for example " + example));
            return YamlNode.absent(node.at(), node.problems());
        });
    }

    /** Reports every other key as unknown, naming the closest match and all allowed keys. */
    public void allowOnly(String... keys) {
        List<String> allowed = Arrays.asList(keys);
        entries.forEach((key, entry) -> {
            if (!allowed.contains(key)) {
                String hint = Nearest.to(key, allowed)
                        .map(near -> "; did you mean '" + near + "'?")
                        .orElse(";");
                problems()
                        .add(
                                entry.at(),
                                "unknown key '" + key + "'" + hint + " allowed: " + String.join(", ", allowed));
            }
        });
    }

    /** A copy without keys that the caller has already read. */
    public YamlMap without(String... keys) {
        Map<String, YamlNode.Entry> rest = new LinkedHashMap<>(entries);
        rest.keySet().removeAll(List.of(keys));
        return new YamlMap(node, rest);
    }
}
