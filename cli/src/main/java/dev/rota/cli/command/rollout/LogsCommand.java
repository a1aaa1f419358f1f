package dev.rota.cli.command.rollout;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.client.Subscription;
import dev.rota.cli.client.Subscription.Completed;
import dev.rota.cli.client.Subscription.Message;
import dev.rota.cli.client.Subscription.Received;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.Json;
import dev.rota.cli.view.rollout.LogView;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.wire.operator.v1.GetRunRequest;
import dev.rota.wire.operator.v1.LogChunk;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.ReadLogsRequest;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.Run;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota logs}: prints the step output of a rollout, or the output of a run's commands. */
@Command(
        name = "logs",
        header = "Show the output of a rollout's steps.",
        description =
                "Show the output of a rollout's steps or of a script run's commands, oldest first. Each line starts with its time, node and phase.",
        footer = {
            "  rota logs chat",
            "  rota logs chat --node n2 --phase leave",
            "  rota logs 7c1d90 --follow",
            "  rota logs sunday"
        })
public final class LogsCommand extends RemoteCommand {
    private static final Duration CHECK = Duration.ofSeconds(1);

    @Parameters(
            paramLabel = "ROLLOUT",
            description =
                    "A rollout id or id prefix, or a cluster (its active rollout, otherwise its newest). Otherwise a run id or a script name.")
    String name = "";

    @Option(names = "--node", paramLabel = "NODE", defaultValue = "", description = "Only this node.")
    String node = "";

    @Option(names = "--phase", paramLabel = "PHASE", defaultValue = "", description = "Only this phase.")
    String phase = "";

    @Option(names = "--follow", description = "Print new lines until the rollout or the run ends.")
    boolean follow;

    @Override
    protected ExitCode run(OperatorClient client) {
        ReadLogsRequest request =
                subject(client).setNode(node).setPhase(phase).setFollow(follow).build();
        return context().session().interrupts().guard(() -> print(client, request));
    }

    private ReadLogsRequest.Builder subject(OperatorClient client) {
        try {
            Rollout rollout = client.rollout(name);
            return ReadLogsRequest.newBuilder().setRollout(rollout.getId());
        } catch (CommandFailure noRollout) {
            if (!RefusalCode.NO_ROLLOUT.matches(noRollout.rotaCode())) {
                throw noRollout;
            }
            try {
                Run run = client.call(
                        OperatorGrpc.getGetRunMethod(),
                        GetRunRequest.newBuilder().setRun(name).build());
                return ReadLogsRequest.newBuilder().setRun(run.getId());
            } catch (CommandFailure noRun) {
                noRollout.addSuppressed(noRun);
                throw noRollout;
            }
        }
    }

    private ExitCode print(OperatorClient client, ReadLogsRequest request) {
        try (Subscription<LogChunk> logs = client.logs(request)) {
            while (!context().console().abandoned()) {
                Received<LogChunk> received = logs.next(CHECK);
                if (received instanceof Completed<LogChunk>) {
                    return ExitCode.DONE;
                }
                if (received instanceof Message<LogChunk> message) {
                    print(message.value());
                }
            }
            return ExitCode.INTERRUPTED;
        } catch (InterruptedException e) {
            return ExitCode.INTERRUPTED;
        }
    }

    private void print(LogChunk chunk) {
        context()
                .console()
                .print(
                        context().json()
                                ? Json.line(chunk)
                                : LogView.text(chunk, context().console().page()));
    }
}
