package dev.rota.contract.template;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Replaces the {@link Template templates} in the fields of a {@code Work}. */
public interface Substitution {
    /** Replaces a plain text template. */
    String text(String template);

    /** Replaces an optional plain text template. */
    default Optional<String> text(Optional<String> template) {
        return template.map(this::text);
    }

    /** Replaces each plain text template. */
    default List<String> texts(List<String> templates) {
        return templates.stream().map(this::text).toList();
    }

    /** Replaces the values of a map and keeps its keys. */
    default Map<String, String> texts(Map<String, String> templates) {
        Map<String, String> all = new TreeMap<>();
        templates.forEach((name, template) -> all.put(name, text(template)));
        return all;
    }

    /** Replaces a regular expression template, in which values are literal text. */
    String pattern(String template);

    /** Replaces each regular expression template. */
    default List<String> patterns(List<String> templates) {
        return templates.stream().map(this::pattern).toList();
    }
}
