package dev.rota.cli.command.admin;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.admin.NotificationsView;
import dev.rota.wire.operator.v1.ListNotificationsRequest;
import dev.rota.wire.operator.v1.Notification;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.TestNotificationRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota notifications}: lists and tests notification targets. */
@Command(
        name = "notifications",
        header = "List and test notification targets.",
        customSynopsis = {
            "rota notifications [list] [OPTIONS]",
            "       rota notifications test NAME",
        },
        description = "List the notification targets, whether they are reachable, and the results of recent"
                + " notifications. Targets are defined in the coordinators' configuration.",
        footer = {"  rota notifications", "  rota notifications --failed --to pager", "  rota notifications test pager"
        })
public final class NotificationsCommand extends RemoteCommand {
    @Mixin
    final Which which = new Which();

    static final class Which {
        private static final int MAX_COUNT = 1000;

        @Option(names = "--failed", description = "Only failed or pending notifications.")
        boolean failed;

        @Option(
                names = "--to",
                paramLabel = "NAME",
                defaultValue = "",
                description = "Only notifications to this target.")
        String to = "";

        @Option(
                names = "--count",
                paramLabel = "N",
                defaultValue = "20",
                description = "Number of recent notifications, 1 to 1000 (default: ${DEFAULT-VALUE}).")
        int count;

        void validate() {
            if (count < 1 || count > MAX_COUNT) {
                throw CommandFailure.of(ExitCode.USAGE, "--count must be from 1 to " + MAX_COUNT + ", not " + count);
            }
        }

        ExitCode show(CommandContext context, OperatorClient client) {
            ListNotificationsRequest request = ListNotificationsRequest.newBuilder()
                    .setFailed(failed)
                    .setTarget(to)
                    .setCount(count)
                    .build();
            return context.show(
                    client.call(OperatorGrpc.getListNotificationsMethod(), request), NotificationsView::text);
        }
    }

    @Override
    public void validate() {
        which.validate();
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        return which.show(context(), client);
    }

    @Command(
            name = "list",
            header = "List targets and recent notifications.",
            description =
                    "List the notification targets and the results of recent notifications. Same as 'rota notifications'.",
            footer = {"  rota notifications list", "  rota notifications list --failed --output json"})
    public static final class List extends RemoteCommand {
        @Mixin
        final Which which = new Which();

        @Override
        public void validate() {
            which.validate();
        }

        @Override
        protected ExitCode run(OperatorClient client) {
            return which.show(context(), client);
        }
    }

    @Command(
            name = "test",
            header = "Send a test notification.",
            description = "Send one test notification from the leader and show the result. Exits with 7 if it was not"
                    + " delivered. Requires the operator role. Each coordinator has its own configuration: to test"
                    + " another, run 'rota-coordinator check --notify NAME' on its host.",
            footer = "  rota notifications test pager")
    public static final class Test extends RemoteCommand {
        @Parameters(paramLabel = "NAME", description = "The target, as listed by 'rota notifications'.")
        String name = "";

        @Override
        protected ExitCode run(OperatorClient client) {
            Notification sent = client.call(
                    OperatorGrpc.getTestNotificationMethod(),
                    TestNotificationRequest.newBuilder().setTarget(name).build());
            context().show(sent, NotificationsView::tested);
            return sent.getResult().equals("delivered") ? ExitCode.DONE : ExitCode.HELD;
        }
    }
}
