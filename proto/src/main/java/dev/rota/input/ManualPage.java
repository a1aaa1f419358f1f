package dev.rota.input;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Renders a program and all its subcommands as one man page. */
final class ManualPage {
    private final StringBuilder roff = new StringBuilder();

    private ManualPage() {}

    static String of(CommandLine program) {
        ManualPage page = new ManualPage();
        page.program(program);
        return page.roff.toString();
    }

    private void program(CommandLine program) {
        CommandSpec spec = program.getCommandSpec();
        UsageMessageSpec usage = spec.usageMessage();
        String summary = format(usage.header().length > 0 ? usage.header() : usage.description());
        request(".TH %s 1 \"\" \"%s\" \"Rota Manual\""
                .formatted(escape(spec.name().toUpperCase(Locale.ROOT)), String.join(" ", spec.version())));
        request(".nh\n.ad l\n.SH NAME");
        text(spec.name() + " - " + summary.split("[,.]\\s", 2)[0]);
        request(".SH SYNOPSIS");
        synopsis(program);
        request(".SH DESCRIPTION");
        paragraphs(usage.description());
        request(".SH OPTIONS");
        arguments(program);
        request(".SH COMMANDS");
        subcommands(program);
        if (!usage.exitCodeList().isEmpty()) {
            request(".SH EXIT STATUS");
            usage.exitCodeList().forEach((code, meaning) -> item(code.strip(), meaning));
        }
        request(".SH SEE ALSO");
        text("rota(1), rota-agent(1), rota-coordinator(1), and the manual in share/doc/rota.");
    }

    private void subcommands(CommandLine parent) {
        // An alias is a second key for the same command.
        for (CommandLine command :
                parent.getSubcommands().values().stream().distinct().toList()) {
            UsageMessageSpec usage = command.getCommandSpec().usageMessage();
            if (usage.hidden()) {
                continue;
            }
            request(".SS " + escape(command.getCommandSpec().qualifiedName()));
            synopsis(command);
            paragraphs(usage.description());
            arguments(command);
            if (usage.footer().length > 0) {
                request(".PP");
                verbatim(format(usage.footerHeading()).strip() + "\n" + format(usage.footer()));
            }
            subcommands(command);
        }
    }

    private void synopsis(CommandLine command) {
        verbatim(help(command).synopsis(0).replaceAll("(?m)^ +(?=rota)", ""));
    }

    private void arguments(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        Help.IParamLabelRenderer labels = help(command).parameterLabelRenderer();
        for (ArgSpec argument : spec.args()) {
            if (!argument.hidden() && !argument.inherited()) {
                String names = argument instanceof OptionSpec option ? names(option) : "";
                String label = labels.renderParameterLabel(argument, Help.Ansi.OFF, List.of())
                        .plainString();
                item(names + label, String.join("\n", argument.description()));
            }
        }
    }

    private static String names(OptionSpec option) {
        String names = String.join(", ", option.names());
        return option.negatable() ? names.replaceAll("--(no-)?", "--[no-]") : names;
    }

    private void item(String term, String description) {
        request(".TP");
        request("\\fB" + escape(term.strip()) + "\\fR");
        text(description);
    }

    private void paragraphs(String[] lines) {
        for (String line : lines) {
            request(".PP");
            text(format(line));
        }
    }

    private void verbatim(String lines) {
        request(".nf");
        text(lines);
        request(".fi");
    }

    /** The zero-width character keeps a line that starts with a dot from being read as a request. */
    private void text(String lines) {
        lines.lines().forEach(line -> request((line.startsWith(".") ? "\\&" : "") + escape(line)));
    }

    private void request(String line) {
        roff.append(line).append('\n');
    }

    private static Help help(CommandLine command) {
        return new Help(command.getCommandSpec(), Help.defaultColorScheme(Help.Ansi.OFF));
    }

    /** Picocli's usage texts are format strings. */
    private static String format(String... lines) {
        return String.join("\n", lines).replace("%n", "\n").replace("%%", "%");
    }

    private static String escape(String text) {
        return text.codePoints().mapToObj(ManualPage::escape).collect(Collectors.joining());
    }

    private static String escape(int character) {
        return switch (character) {
            case '\\' -> "\\e";
            case '-' -> "\\-";
            case '\'' -> "\\(aq";
            case '~' -> "\\(ti";
            default ->
                character < 0x80 ? Character.toString(character) : String.format(Locale.ROOT, "\\[u%04X]", character);
        };
    }
}
