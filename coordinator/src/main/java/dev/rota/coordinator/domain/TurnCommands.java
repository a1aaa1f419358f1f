package dev.rota.coordinator.domain;

import dev.rota.contract.protocol.Phase;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The commands of the agents' configuration that run in each node's turn.
 *
 * @param names by phase; a phase without a command is absent
 */
public record TurnCommands(SortedMap<Phase, String> names) {

    public static final List<Phase> PHASES = List.of(Phase.BEFORE_TURN, Phase.WHILE_STOPPED, Phase.AFTER_TURN);

    public static final TurnCommands NONE = new TurnCommands(new TreeMap<>());

    public TurnCommands {
        names = Collections.unmodifiableSortedMap(new TreeMap<>(names));
    }

    /** {@code name} returns the command of a phase, or empty text. */
    public static TurnCommands of(Function<Phase, String> name) {
        SortedMap<Phase, String> names = new TreeMap<>();
        PHASES.forEach(phase -> names.put(phase, name.apply(phase)));
        names.values().removeIf(String::isEmpty);
        return new TurnCommands(names);
    }

    /** An empty name stands for no command. */
    public static TurnCommands named(String beforeTurn, String whileStopped, String afterTurn) {
        List<String> names = List.of(beforeTurn, whileStopped, afterTurn);
        return of(phase -> names.get(PHASES.indexOf(phase)));
    }

    /** The command of a phase, or empty text. */
    public String name(Phase phase) {
        return names.getOrDefault(phase, "");
    }

    public boolean isEmpty() {
        return names.isEmpty();
    }

    /** A copy with the commands of these phases only. */
    public TurnCommands only(Predicate<Phase> kept) {
        return of(phase -> kept.test(phase) ? name(phase) : "");
    }
}
