package dev.rota.option;

import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** How an option is written. Its value is a list of texts: one for each item of a list or map, and otherwise only one. */
public enum Syntax {
    /** {@code --name}, with the value {@code true}. */
    FLAG,
    /** {@code --name} or {@code --no-name}, with the value {@code true} or {@code false}. */
    NEGATABLE_FLAG,
    /** {@code --name VALUE}. */
    VALUE,
    /** {@code --name VALUE}, or {@code --name} for the value {@code any}. */
    VALUE_OR_ANY,
    /** {@code --name A,B}. */
    LIST,
    /** {@code --name A=1 --name B=2}. */
    MAP;

    /** The value in a YAML file. A node of the wrong kind is recorded as a problem of the file. */
    List<String> read(YamlNode node) {
        return switch (this) {
            case FLAG, NEGATABLE_FLAG -> List.of(String.valueOf(node.bool()));
            case VALUE, VALUE_OR_ANY -> List.of(node.string());
            case LIST ->
                (node.isList() ? node.list().stream() : Stream.of(node))
                        .flatMap(item -> Stream.of(item.string().split(",", -1)))
                        .toList();
            case MAP -> {
                YamlMap map = node.map();
                yield map.keys().stream()
                        .map(key -> key + "=" + map.require(key).string())
                        .toList();
            }
        };
    }

    /** The value in a field of an HTML form; empty if the field is. */
    public List<String> fromForm(String field) {
        if (field.isEmpty()) {
            return List.of();
        }
        return switch (this) {
            case FLAG, NEGATABLE_FLAG -> List.of(String.valueOf(field.equals("on")));
            case VALUE, VALUE_OR_ANY -> List.of(field);
            case LIST, MAP ->
                Stream.of(field.split("[,\\s]+", -1))
                        .filter(item -> !item.isEmpty())
                        .toList();
        };
    }

    /** The arguments of a command line, not quoted. */
    List<String> arguments(String key, List<String> value) {
        String flag = "--" + key;
        return switch (this) {
            case FLAG, NEGATABLE_FLAG -> List.of(value.contains("true") ? flag : "--no-" + key);
            case VALUE, VALUE_OR_ANY, LIST -> List.of(flag, String.join(",", value));
            case MAP -> value.stream().flatMap(pair -> Stream.of(flag, pair)).toList();
        };
    }

    static List<String> pairs(Map<?, ?> map) {
        return map.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .toList();
    }
}
