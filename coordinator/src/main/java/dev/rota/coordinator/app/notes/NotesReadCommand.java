package dev.rota.coordinator.app.notes;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.app.common.ExitCode;
import dev.rota.coordinator.notes.HopDecision;
import dev.rota.coordinator.notes.ParsedNotes;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.VersionHop;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code rota-coordinator notes read}: prints the mode for a hop, the deciding lines and all findings. */
@Command(
        name = "read",
        mixinStandardHelpOptions = true,
        description = {
            "Show the mode that the notes allow for a hop, the deciding lines and all findings.",
            "An unclear statement counts as a ban."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:the notes were read, whatever they say; an unreadable file makes the answer unclear",
            " 1:internal or system error",
            " 2:invalid arguments, or a file that does not exist"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  rota-coordinator notes read --product ejabberd --from 23.01 --to 23.04 --notes 23.04/upgrade.md",
            "  rota-coordinator notes read --product mattermost --from 5.35 --to 5.36 --notes important-upgrade-notes.rst"
                    + " --assume gossip=true --output json"
        })
final class NotesReadCommand implements Callable<Integer> {
    @Option(names = "--from", required = true, paramLabel = "VERSION", description = "The installed release.")
    private String from;

    @Option(names = "--to", required = true, paramLabel = "VERSION", description = "The target release.")
    private String to;

    @Option(
            names = "--assume",
            paramLabel = "KEY=VALUE",
            description =
                    "A fact about the cluster, such as storage=sql, that decides conditions in the notes. May be repeated.")
    private Map<String, String> assumptions = new TreeMap<>();

    @Mixin
    private NotesInput input;

    @Mixin
    private RecipesOption recipes;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    NotesReadCommand() {}

    @Override
    public Integer call() throws IOException {
        VersionHop hop = new VersionHop(Version.parseInput(from), Version.parseInput(to));
        HopDecision decision = HopDecision.of(
                NotesProduct.of(input.product(), recipes.load()),
                hop,
                ParsedNotes.of(input.notes()),
                new Assumptions(assumptions));
        PrintWriter out = spec.commandLine().getOut();
        out.print(
                input.json()
                        ? NotesViews.json(input.product(), hop, decision)
                        : NotesViews.text(input.product(), hop, decision));
        out.flush();
        return ExitCode.OK.code();
    }
}
