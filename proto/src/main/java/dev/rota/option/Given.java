package dev.rota.option;

import dev.rota.contract.yaml.Units;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The text that was given for an option. Each method reads it as one type, or throws {@link InvalidOption}. */
record Given(String key, List<String> items) {
    String text() {
        return items.get(0);
    }

    String oneOf(List<String> words) {
        if (!words.contains(text())) {
            throw malformed("is not one of " + String.join(", ", words));
        }
        return text();
    }

    boolean bool() {
        return Boolean.parseBoolean(oneOf(List.of("true", "false")));
    }

    int number(int min, int max) {
        if (!text().matches("[-+]?\\d{1,10}")) {
            throw malformed("is not an int");
        }
        long number = Long.parseLong(text());
        boolean unbounded = max == Integer.MAX_VALUE && number <= max;
        require(
                min <= number && number <= max,
                unbounded ? "must be at least " + min : "must be from " + min + " to " + max + ", found " + number);
        return (int) number;
    }

    int millis(Duration min, Duration max) {
        Duration time = Units.duration(text().equals("0") ? "0s" : text())
                .orElseThrow(() -> malformed("is not a duration such as 500ms, 30s, 10m or 1m30s"));
        require(
                time.compareTo(min) >= 0 && time.compareTo(max) <= 0,
                "must be from " + Units.format(min) + " to " + Units.format(max) + ", found " + text());
        return (int) time.toMillis();
    }

    List<String> distinctNames(int max) {
        require(items.size() <= max, "takes at most " + max + " names, found " + items.size());
        List<String> names = items.stream().map(String::strip).toList();
        Set<String> seen = new HashSet<>();
        names.forEach(name -> require(seen.add(name), "names " + name + " twice"));
        return names;
    }

    void require(boolean holds, String otherwise) {
        InvalidOption.require(holds, key, "--" + key + " " + otherwise);
    }

    InvalidOption malformed(String what) {
        return InvalidOption.malformed(key, "'" + text() + "' " + what);
    }
}
