package dev.rota.cli.command.admin;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.admin.NotificationsView;
import dev.rota.wire.operator.v1.ListNotificationsRequest;
import dev.rota.wire.operator.v1.Notification;
import dev.rota.wire.operator.v1.TestNotificationRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota notifications}: lists and tests notification targets. */
@Command(
        name = "notifications",
        header = "Shows who is told what happens, and tries it.",
        customSynopsis = {
            "rota notifications [list] [OPTIONS]",
            "       rota notifications test NAME",
        },
        description =
                "Shows the people and programs that the coordinators tell what happens, whether they can be reached, and what became of the"
                        + " newest notifications. Who is told stands in the coordinators' configuration.",
        footerHeading = "%nExamples:%n",
        footer = {"  rota notifications", "  rota notifications --failed --to pager", "  rota notifications test pager"
        })
public final class NotificationsCommand extends RemoteCommand {
    @Mixin
    final Which which = new Which();

    /** Which notifications are shown. */
    static final class Which {
        private static final int MAX_COUNT = 1000;

        @Option(names = "--failed", description = "Only those that have not arrived, or not yet.")
        boolean failed;

        @Option(names = "--to", paramLabel = "NAME", defaultValue = "", description = "Only those to this one.")
        String to = "";

        @Option(
                names = "--count",
                paramLabel = "N",
                defaultValue = "20",
                description = "How many of the newest, 1 to 1000 (default: ${DEFAULT-VALUE}).")
        int count;

        void validate() {
            if (count < 1 || count > MAX_COUNT) {
                throw CommandFailure.of(ExitCode.USAGE, "--count is 1 to " + MAX_COUNT + ", not " + count);
            }
        }

        ExitCode show(CommandContext context, OperatorClient client) {
            ListNotificationsRequest request = ListNotificationsRequest.newBuilder()
                    .setFailed(failed)
                    .setTarget(to)
                    .setCount(count)
                    .build();
            return context.show(client.notifications(request), NotificationsView::text);
        }
    }

    public NotificationsCommand(CommandContext context) {
        super(context);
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
            header = "Shows who is told, and the newest notifications.",
            description =
                    "Shows who is told what happens, and what became of the newest notifications, as 'rota notifications' does.",
            footerHeading = "%nExamples:%n",
            footer = {"  rota notifications list", "  rota notifications list --failed --output json"})
    public static final class List extends RemoteCommand {
        @Mixin
        final Which which = new Which();

        public List(CommandContext context) {
            super(context);
        }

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
            header = "Sends a test notification.",
            description =
                    "Has the leader send a test notification, once, and shows what became of it. Ends with 7 when it did not arrive. Needs the role"
                            + " operator. The other coordinators have configurations of their own: 'rota-coordinator check --notify NAME' tries"
                            + " one on its host.",
            footerHeading = "%nExamples:%n",
            footer = "  rota notifications test pager")
    public static final class Test extends RemoteCommand {
        @Parameters(paramLabel = "NAME", description = "Who is told, as 'rota notifications' shows it.")
        String name = "";

        public Test(CommandContext context) {
            super(context);
        }

        @Override
        protected ExitCode run(OperatorClient client) {
            Notification sent = client.testNotification(
                    TestNotificationRequest.newBuilder().setTarget(name).build());
            context().show(sent, NotificationsView::tested);
            return sent.getResult().equals("delivered") ? ExitCode.DONE : ExitCode.HELD;
        }
    }
}
