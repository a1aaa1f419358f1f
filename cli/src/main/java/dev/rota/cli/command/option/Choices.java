package dev.rota.cli.command.option;

import dev.rota.contract.OperationKind;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Enums and converters for options that take a keyword. */
public final class Choices {
    private Choices() {}

    public enum Output {
        TABLE,
        JSON
    }

    public enum Color {
        AUTO,
        ALWAYS,
        NEVER
    }

    /** The upgrade mode. */
    public enum Mode {
        SOFT,
        FULL_STOP
    }

    /** What happens when a step fails and no retry is left. */
    public enum OnFailure {
        HOLD,
        ROLLBACK_NODE,
        ROLLBACK_ALL
    }

    /** Where a rollout pauses automatically. */
    public enum Pause {
        CANARY
    }

    /** Whether a host is rebooted after its packages are installed. */
    public enum Reboot {
        WHEN_NEEDED,
        ALWAYS,
        NEVER
    }

    public static final class Reboots implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return words(Reboot.values()).iterator();
        }
    }

    /** What happens to a node whose turn is in progress when its window closes. */
    public enum AtClose {
        FINISH,
        ROLLBACK,
        HOLD
    }

    /** The operations that a window or freeze can name. */
    static OperationKind[] schedulable() {
        return Arrays.stream(OperationKind.values())
                .filter(OperationKind::schedulable)
                .toArray(OperationKind[]::new);
    }

    public static final class Operations implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return words(schedulable()).iterator();
        }
    }

    public static final class AtCloses implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return words(AtClose.values()).iterator();
        }
    }

    public static final class Pauses implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return words(Pause.values()).iterator();
        }
    }

    public static final class OnFailures implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return words(OnFailure.values()).iterator();
        }
    }

    public static final class Modes implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return words(Mode.values()).iterator();
        }
    }

    /** The word on the command line and on the wire. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static <E extends Enum<E>> ITypeConverter<E> converter(E[] constants) {
        return text -> Arrays.stream(constants)
                .filter(constant -> word(constant).equals(text))
                .findFirst()
                .orElseThrow(() -> new TypeConversionException(
                        "'" + text + "' is not one of " + String.join(", ", words(constants))));
    }

    private static List<String> words(Enum<?>[] constants) {
        return Arrays.stream(constants).map(Choices::word).toList();
    }
}
