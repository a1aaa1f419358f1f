package dev.rota.agent.host;

import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.config.Settings;
import dev.rota.agent.link.TlsChannels;
import dev.rota.agent.wiring.Wiring;
import dev.rota.enrollment.EnrollmentException;
import dev.rota.enrollment.LeaderCalls;
import dev.rota.file.DurableFiles;
import dev.rota.wire.agent.v1.NodeReturnGrpc;
import dev.rota.wire.agent.v1.ReturnAnswer;
import dev.rota.wire.agent.v1.ReturnRequest;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Clock;
import java.time.Duration;

/** Asks the leader for a node's data, and follows the rollout that brings it. */
final class ReturnClient {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** The first call surveys the cluster twice. */
    private static final Duration FOR_CALLS = Duration.ofMinutes(10);

    /** A coordinator that was just started needs a moment to listen. */
    private static final Duration FOR_COORDINATOR = Duration.ofMinutes(1);

    /** The coordinator must first notice that the lost host is silent. */
    private static final Duration FOR_AGENT = Duration.ofMinutes(3);

    private ReturnClient() {}

    /** Returns whether the node serves. */
    static boolean follow(Settings settings, ReturnRequest first, PrintWriter out)
            throws IOException, InterruptedException {
        ReturnRequest request = first;
        String shown = "";
        Deadline forAgent = Deadline.in(FOR_AGENT, Clock.systemUTC());
        try (TlsChannels channels = Wiring.channels(Wiring.identity(settings))) {
            while (true) {
                String instance = DurableFiles.readText(settings.data().resolve("instance"))
                        .orElse("")
                        .strip();
                ReturnAnswer answer = ask(
                        settings,
                        channels,
                        request.toBuilder().setInstance(instance).build());
                if (!answer.getSentence().equals(shown)) {
                    shown = answer.getSentence();
                    out.println(settings.node() + ": " + shown);
                }
                if (answer.getState() != ReturnAnswer.State.STATE_PENDING) {
                    return answer.getState() == ReturnAnswer.State.STATE_SERVING;
                } else if (answer.getRollout().isEmpty() && forAgent.passed()) {
                    out.println(
                            settings.node()
                                    + ": its agent does not connect; see its log, check that the lost host is off, and repeat this command");
                    return false;
                }
                request = request.toBuilder().setRollout(answer.getRollout()).build();
                Thread.sleep(PAUSE.toMillis());
            }
        }
    }

    private static ReturnAnswer ask(Settings settings, TlsChannels channels, ReturnRequest request)
            throws IOException, InterruptedException {
        Deadline deadline = Deadline.in(FOR_COORDINATOR, Clock.systemUTC());
        while (true) {
            try {
                return LeaderCalls.call(
                        Wiring.coordinators(settings).all(),
                        address -> channels.open(address, Runnable::run),
                        channel -> NodeReturnGrpc.newBlockingStub(channel)
                                .withDeadlineAfter(FOR_CALLS)
                                .bringBack(request));
            } catch (EnrollmentException e) {
                if (e.reason() != EnrollmentException.Reason.UNREACHABLE || deadline.passed()) {
                    throw e;
                }
                deadline.pause(PAUSE);
            }
        }
    }
}
