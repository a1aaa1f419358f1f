package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.Activity;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.compose.ComposeCall;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.text.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the end of the product's log from where the recipe starts it: a container, a file or a systemd unit. */
public final class ProductLog {
    private static final int LINES = 10;
    private static final int MAX_LINE = 300;

    /** More than is shown, so that a secret of several lines is read whole. */
    private static final String READ = "--lines=100";

    private static final Duration LIMIT = Duration.ofSeconds(5);

    private ProductLog() {}

    /** The redacted last lines of the first source that has any. */
    public static List<String> tail(StepContext context) throws InterruptedException {
        List<String> lines = lines(context);
        return lines.subList(Math.max(0, lines.size() - LINES), lines.size());
    }

    /** What the product is doing. Outside a container, only its log shows that. */
    public static Activity activity(StepContext context) throws InterruptedException {
        Optional<Activity> measured = context.isComposeService() ? ComposeCall.activity(context) : Optional.empty();
        return measured.isPresent() ? measured.get() : new Activity(lines(context), 0, 0);
    }

    private static List<String> lines(StepContext context) throws InterruptedException {
        Deadline deadline = Deadline.in(LIMIT, context.clock());
        for (CommandLine source : sources(context)) {
            List<String> lines = KnownSecrets.redactor()
                    .text(read(source, deadline))
                    .lines()
                    .filter(line -> !line.isBlank())
                    .map(line -> Text.shorten(line, MAX_LINE))
                    .toList();
            if (!lines.isEmpty()) {
                return lines;
            }
        }
        return List.of();
    }

    private static String read(CommandLine source, Deadline deadline) throws InterruptedException {
        try {
            CommandRunner.Result result = CommandRunner.run(source, deadline.remaining());
            return result.timedOut() || result.exit() != 0 ? "" : result.output();
        } catch (IOException unreadable) {
            return "";
        }
    }

    private static List<CommandLine> sources(StepContext context) {
        if (context.isComposeService()) {
            return List.of(context.commandLine((Work.Run) context.values().work(Compose.command(List.of("logs")))));
        }
        List<String> files = new ArrayList<>();
        List<String> units = new ArrayList<>();
        StopChecks.actions(context, Phase.START, Phase.VERIFY).forEach(action -> {
            if (action.work() instanceof Work.Service service) {
                units.add(service.unit());
                service.log().ifPresent(files::add);
            } else if (action.work() instanceof Work.Run run) {
                run.log().ifPresent(files::add);
            }
        });
        files.add("${log}");
        units.add("${unit}");
        // The product's user may control the directory, so a link is not followed.
        Stream<CommandLine> tails = expanded(files, context)
                .filter(file -> Files.isRegularFile(Path.of(file), LinkOption.NOFOLLOW_LINKS))
                .map(file -> command(context.user(), "tail", READ, "--", file));
        Stream<CommandLine> journals = expanded(units, context)
                .map(unit -> command(RunAs.self(), "journalctl", "--quiet", "--output=cat", READ, "--unit=" + unit));
        return Stream.concat(tails, journals).toList();
    }

    private static Stream<String> expanded(List<String> templates, StepContext context) {
        return templates.stream()
                .map(template -> {
                    try {
                        return context.values().text(template);
                    } catch (IllegalArgumentException undefined) {
                        return "";
                    }
                })
                .filter(text -> !text.isEmpty())
                .distinct();
    }

    private static CommandLine command(RunAs user, String... words) {
        return CommandLine.of(List.of(words), user);
    }
}
