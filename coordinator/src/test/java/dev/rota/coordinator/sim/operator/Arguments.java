package dev.rota.coordinator.sim.operator;

import java.util.List;

/** The words of a command line: first the positional ones, then the options. */
record Arguments(List<String> words) {

    static Arguments of(String line) {
        return new Arguments(List.of(line.trim().split(" +", -1)));
    }

    /** The word at this position, or an empty string. */
    String at(int position) {
        return position < words.size() ? words.get(position) : "";
    }

    boolean has(String option) {
        return words.contains(option);
    }

    /** The word after the option, or an empty string. */
    String value(String option) {
        return has(option) ? at(words.indexOf(option) + 1) : "";
    }

    int number(String option) {
        return value(option).matches("-?\\d+") ? Integer.parseInt(value(option)) : 0;
    }

    List<String> list(String option) {
        return has(option) ? List.of(value(option).split(",", -1)) : List.of();
    }
}
