package dev.rota.cli.command.option;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A number of nodes, or a percentage of all.
 *
 * @param percent 1 to 100; 0 if {@code count} applies
 */
public record NodeCount(int count, int percent) {
    private static final Pattern FORM = Pattern.compile("(\\d{1,6})(%?)");

    /** Reads {@code 2} and {@code 30%}. */
    public static final class Converter implements ITypeConverter<NodeCount> {
        @Override
        public NodeCount convert(String text) {
            Matcher parts = FORM.matcher(text);
            if (!parts.matches()) {
                throw new TypeConversionException(
                        "'" + text + "' is neither a number of nodes nor a percentage such as 30%");
            }
            int number = Integer.parseInt(parts.group(1));
            if (parts.group(2).isEmpty()) {
                return new NodeCount(number, 0);
            }
            if (number < 1 || number > 100) {
                throw new TypeConversionException("'" + text + "' is not between 1% and 100%");
            }
            return new NodeCount(1, number);
        }
    }
}
