package dev.rota.cli.command.calendar;

import com.google.protobuf.util.Timestamps;
import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.option.LengthConverter;
import dev.rota.cli.command.option.TimeArgument;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.calendar.FreezesView;
import dev.rota.wire.operator.v1.AddFreezeRequest;
import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.Freeze;
import dev.rota.wire.operator.v1.OperatorGrpc;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Adds a freeze to the calendar. */
@Command(
        name = "add",
        customSynopsis = {
            "rota freezes add [--from TIME] (--to TIME | --for TIME) --reason TEXT",
            "           [OPTIONS]",
        },
        header = "Add a freeze.",
        description = {
            "Block new work between --from and --to, even inside a window. Turns in progress continue until"
                    + " their nodes serve. Rollbacks and restores are blocked only if --operation names them.",
            "",
            "A TIME is one of these:",
            "  2026-12-24               the whole day",
            "  2026-12-24T18:00         local time in --zone",
            "  2026-12-24T18:00+01:00   with its offset",
            "  now, +2h, +3d            relative to the leader's clock"
        },
        footer = {
            "  rota freezes add --to +2h --reason 'incident 4711'",
            "  rota freezes add --from 2026-12-21 --to 2027-01-03 --zone Europe/Berlin \\",
            "      --name end-of-year --reason 'end of the year'",
            "  rota freezes add --from '2026-11-27 00:00' --for 4d --cluster shop \\",
            "      --reason 'busiest days'",
            "  rota freezes add --to +1d --operation upgrade,rollback --reason audit"
        })
public final class AddFreezeCommand extends RemoteCommand {
    @Option(
            names = "--from",
            paramLabel = "TIME",
            converter = TimeArgument.Converter.class,
            description = "Start of the freeze. Default: now.")
    TimeArgument from = new TimeArgument.Ahead(Duration.ZERO);

    @ArgGroup(multiplicity = "1")
    End end = new End();

    static final class End {
        @Option(
                names = "--to",
                paramLabel = "TIME",
                converter = TimeArgument.Converter.class,
                description = "End of the freeze. A date alone means the end of that day.")
        @Nullable TimeArgument to;

        @Option(
                names = "--for",
                paramLabel = "TIME",
                converter = LengthConverter.class,
                description = "Duration from the start, such as 2h or 14d.")
        @Nullable Duration length;
    }

    @Option(
            names = "--reason",
            required = true,
            paramLabel = "TEXT",
            description = "The reason, shown when the freeze blocks work.")
    String reason = "";

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "",
            description = "Name of the freeze. Default: chosen by the coordinator.")
    String name = "";

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "Time zone of dates and local times, such as Europe/Berlin. Default: this host's.")
    @Nullable ZoneId zone;

    @Mixin
    ScopeOptions scope = new ScopeOptions();

    @Option(names = "--replace", description = "Replace an existing freeze of the same name.")
    boolean replace;

    @Mixin
    IfNeeded ifNeeded = new IfNeeded();

    @Override
    protected ExitCode run(OperatorClient client) {
        ZoneId clocks = zone == null ? context().session().clock().getZone() : zone;
        Instant now = now(client);
        Instant begins = from.first(now, clocks);
        Instant ends =
                end.to == null ? begins.plus(end.length == null ? Duration.ZERO : end.length) : end.to.end(now, clocks);
        if (!ends.isAfter(begins)) {
            CommandFailure failure = CommandFailure.of(
                    ExitCode.USAGE,
                    "the freeze would end at " + ends.atZone(clocks).toOffsetDateTime()
                            + ", which is not after its start at "
                            + begins.atZone(clocks).toOffsetDateTime());
            throw end.to != null && end.to.relative()
                    ? failure.hint("--to +2h counts from now; --for 2h counts from the start")
                    : failure;
        }
        Freeze freeze = Freeze.newBuilder()
                .setName(name)
                .setFrom(Timestamps.fromMillis(begins.toEpochMilli()))
                .setTo(Timestamps.fromMillis(ends.toEpochMilli()))
                .setReason(reason)
                .setScope(scope.scope())
                .build();
        boolean moves = (from.relative() && begins.isAfter(now)) || (end.to == null ? from : end.to).relative();
        if (ifNeeded.begin(context()) && moves && name.isEmpty()) {
            throw CommandFailure.of(
                    ExitCode.USAGE,
                    "--if-needed cannot recognize a freeze with relative times and no name",
                    "give fixed times, or --name and --replace");
        }
        return ifNeeded.unlessFound(
                context(), () -> existing(client, freeze), "the freeze exists", () -> add(client, freeze, clocks));
    }

    /** The same freeze. Starts that have both passed count as equal. */
    private Optional<Freeze> existing(OperatorClient client, Freeze wanted) {
        Calendar calendar = client.calendar();
        Predicate<Freeze> begun = f -> Timestamps.compare(f.getFrom(), calendar.getNow()) <= 0;
        return calendar.getFreezesList().stream()
                .filter(f -> (name.isEmpty() || f.getName().equals(name))
                        && (f.getFrom().equals(wanted.getFrom()) || (begun.test(f) && begun.test(wanted)))
                        && f.getTo().equals(wanted.getTo())
                        && f.getReason().strip().equals(reason.strip())
                        && scope.is(f.getScope()))
                .findFirst();
    }

    private ExitCode add(OperatorClient client, Freeze freeze, ZoneId clocks) {
        return context()
                .show(
                        client.call(
                                OperatorGrpc.getAddFreezeMethod(),
                                AddFreezeRequest.newBuilder()
                                        .setRequestId(context().requestId())
                                        .setFreeze(freeze)
                                        .setReplace(replace)
                                        .build()),
                        (added, page) -> FreezesView.added(added, page.in(clocks)));
    }

    /** The current time. Relative times use the leader's clock, which governs freezes, because the local one may be wrong. */
    private Instant now(OperatorClient client) {
        Instant here = context().session().clock().instant();
        if (!from.relative() && (end.to == null || !end.to.relative())) {
            return here;
        }
        Calendar calendar = client.calendar();
        return calendar.hasNow() ? Instant.ofEpochMilli(Timestamps.toMillis(calendar.getNow())) : here;
    }
}
