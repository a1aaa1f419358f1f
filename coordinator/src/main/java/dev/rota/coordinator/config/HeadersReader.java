package dev.rota.coordinator.config;

import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads the HTTP headers of webhooks, probes and blockers. */
final class HeadersReader {
    private static final int MAX_HEADERS = 20;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]{1,100}");
    private static final Pattern VALUE = Pattern.compile("[\\x20-\\x7e]*");
    private static final Set<String> RESERVED = Set.of(
            "connection",
            "content-length",
            "content-type",
            "expect",
            "idempotency-key",
            "transfer-encoding",
            "upgrade",
            "user-agent");

    private HeadersReader() {}

    static SortedMap<String, String> read(YamlNode node, Function<YamlNode, String> valueReader) {
        YamlMap map = node.map();
        SortedMap<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        if (map.keys().size() > MAX_HEADERS) {
            node.problem("at most " + MAX_HEADERS + " headers");
        }
        for (String name : map.keys()) {
            if (!NAME.matcher(name).matches()) {
                map.problems().add(map.at(name), "'" + name + "' is not a valid header name");
            } else if (RESERVED.contains(name.toLowerCase(Locale.ROOT))) {
                map.problems().add(map.at(name), "header '" + name + "' is controlled by Rota; remove it");
            } else if (all.containsKey(name)) {
                map.problems().add(map.at(name), "header '" + name + "' is given twice; names ignore case");
            }
            String value = valueReader.apply(map.require(name));
            if (!VALUE.matcher(value).matches()) {
                map.require(name).problem("the value of header '" + name + "' must be one line of ASCII characters");
            }
            all.put(name, value);
        }
        return all;
    }
}
