package dev.rota.cli.command.option;

import dev.rota.cli.client.Address;
import dev.rota.cli.command.option.Choices.Color;
import dev.rota.cli.command.option.Choices.Mode;
import dev.rota.cli.command.option.Choices.Output;
import dev.rota.contract.protocol.OperationKind;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** The option converters that all commands share. */
public final class Converters {
    private Converters() {}

    /** Registers the converters on a command and returns it. */
    public static CommandLine register(CommandLine command) {
        return command.registerConverter(Output.class, Choices.converter(Output.values()))
                .registerConverter(Color.class, Choices.converter(Color.values()))
                .registerConverter(Mode.class, Choices.converter(Mode.values()))
                .registerConverter(OperationKind.class, Choices.converter(Choices.schedulable()))
                .registerConverter(ZoneId.class, ZoneParser::read)
                .registerConverter(LocalDate.class, DateParser::day)
                .registerConverter(Duration.class, new DurationConverter())
                .registerConverter(Address.class, Converters::address);
    }

    private static Address address(String text) {
        try {
            return Address.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
