package dev.rota.cli.command.admin;

import com.google.protobuf.Timestamp;
import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.option.LengthConverter;
import dev.rota.cli.command.option.TimeArgument;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.admin.AuditView;
import dev.rota.wire.operator.v1.AuditEvent;
import dev.rota.wire.operator.v1.AuditEventList;
import dev.rota.wire.operator.v1.AuditGrpc;
import dev.rota.wire.operator.v1.ListAuditEventsRequest;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code rota audit}: lists changes and denied requests. */
@Command(
        name = "audit",
        header = "List changes and denied requests.",
        description = "List the newest events of the audit log that match all filters, oldest first: who asked for"
                + " what, when, from where, for which plan, and with what outcome. A TIME is an age such as 2h or 7d,"
                + " a day such as 2026-12-24, or a time such as 2026-12-24T18:00, in the local zone unless it has an"
                + " offset.",
        footer = {
            "  rota audit --since 24h",
            "  rota audit --cluster chat --action apply-plan",
            "  rota audit --denied --actor ada",
            "  rota audit --all --output json"
        })
public final class AuditCommand extends RemoteCommand {
    private static final int DEFAULT_LIMIT = 50;
    private static final int PAGE = 500;

    @Option(names = "--since", paramLabel = "TIME", converter = PastTime.class, description = "Only from this time.")
    @Nullable TimeArgument since;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            converter = PastTime.class,
            description = "Only before this time, or up to the end of this day.")
    @Nullable TimeArgument until;

    @Option(names = "--actor", paramLabel = "NAME", description = "Only this operator, agent or coordinator.")
    String actor = "";

    @Option(names = "--cluster", paramLabel = "CLUSTER", description = "Only events about this cluster.")
    String cluster = "";

    @Option(
            names = "--action",
            paramLabel = "ACTION",
            description = "Only this action, such as apply-plan, or the actions with this word, such as freeze.")
    String action = "";

    @Option(names = "--plan", paramLabel = "PLAN", description = "Only events about the plan with this id or prefix.")
    String plan = "";

    @Option(names = "--denied", description = "Only requests that were not authenticated or not authorised.")
    boolean denied;

    @Option(names = "--limit", paramLabel = "N", description = "Number of events (default: 50).")
    @Nullable Integer limit;

    @Option(names = "--all", description = "List all matching events.")
    boolean all;

    /** Parses a duration as that long ago, and other times like the calendar options. */
    static final class PastTime implements ITypeConverter<TimeArgument> {
        @Override
        public TimeArgument convert(String text) {
            try {
                return text.matches("(\\d+[dhms])+")
                        ? new TimeArgument.Ahead(
                                new LengthConverter().convert(text).negated())
                        : new TimeArgument.Converter().convert(text);
            } catch (TypeConversionException e) {
                TypeConversionException wrong = new TypeConversionException(
                        "'" + text + "' is not a time such as 2h, 7d, 2026-12-24 or 2026-12-24T18:00");
                wrong.initCause(e);
                throw wrong;
            }
        }
    }

    @Override
    public void validate() {
        if (limit != null && all) {
            throw CommandFailure.of(ExitCode.USAGE, "use either --limit or --all, not both");
        }
        if (limit != null && limit < 1) {
            throw CommandFailure.of(ExitCode.USAGE, "--limit must be at least 1, not " + limit);
        }
        Clock clock = context().session().clock();
        if (since != null
                && until != null
                && since.first(clock.instant(), clock.getZone()).isAfter(until.end(clock.instant(), clock.getZone()))) {
            throw CommandFailure.of(ExitCode.USAGE, "--since is later than --until");
        }
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        ListAuditEventsRequest.Builder request = filters();
        int wanted = all ? Integer.MAX_VALUE : Objects.requireNonNullElse(limit, DEFAULT_LIMIT);
        List<AuditEvent> events = new ArrayList<>();
        AuditEventList page;
        do {
            request.setLimit(Math.min(PAGE, wanted - events.size()))
                    .setBefore(events.isEmpty() ? 0 : events.get(0).getSequence());
            page = client.call(AuditGrpc.getListAuditEventsMethod(), request.build());
            events.addAll(0, page.getEventsList());
        } while (page.getMore() && events.size() < wanted);
        return context()
                .show(page.toBuilder().clearEvents().addAllEvents(events).build(), AuditView::text);
    }

    private ListAuditEventsRequest.Builder filters() {
        Clock clock = context().session().clock();
        ListAuditEventsRequest.Builder request = ListAuditEventsRequest.newBuilder()
                .setActor(actor)
                .setCluster(cluster)
                .setAction(action)
                .setPlanId(plan)
                .setDenied(denied);
        if (since != null) {
            request.setSince(timestamp(since.first(clock.instant(), clock.getZone())));
        }
        if (until != null) {
            request.setUntil(timestamp(until.end(clock.instant(), clock.getZone())));
        }
        return request;
    }

    private static Timestamp timestamp(Instant time) {
        return Timestamp.newBuilder()
                .setSeconds(time.getEpochSecond())
                .setNanos(time.getNano())
                .build();
    }
}
