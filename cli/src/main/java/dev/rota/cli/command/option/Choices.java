package dev.rota.cli.command.option;

import dev.rota.contract.protocol.OperationKind;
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
