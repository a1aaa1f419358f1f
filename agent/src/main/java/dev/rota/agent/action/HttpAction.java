package dev.rota.agent.action;

import dev.rota.agent.action.api.Action;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.ContainerAddress;
import dev.rota.agent.action.api.HttpRequests;
import dev.rota.agent.action.api.PreviewText;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import dev.rota.internal.ShellWords;
import dev.rota.net.HttpCall;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sends one HTTP request. Retries only refused connections, and only briefly, because a request that was sent may have
 * taken effect.
 */
final class HttpAction implements Action<Work.Http> {
    private static final int TRIES = 3;
    /** A timer set to the deadline may fire this much too early. */
    private static final Duration TIMER_SLACK = Duration.ofMillis(20);

    private static final Duration BETWEEN_TRIES = Duration.ofMillis(300);

    @Override
    public ActionResult perform(Work.Http work, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        Instant begun = task.context().clock().instant();
        String what = work.method() + " " + work.url();
        HttpCall.Response answer = answer(work, task, what);
        Optional<String> refusal = HttpRequests.refusal(work, answer);
        if (refusal.isPresent()) {
            throw new ActionFailure(StepCode.HTTP_STATUS, refusal.get(), answer.body());
        }
        Instant now = task.context().clock().instant();
        return new ActionResult(now, Duration.between(begun, now).toMillis(), Map.of(), answer.body());
    }

    @Override
    public List<String> preview(Work.Http work) {
        List<String> lines = new ArrayList<>(List.of("http " + work.method() + " " + work.url()));
        // Header values may hold passwords, so only the names are shown.
        work.headers().keySet().forEach(name -> lines.add("with header " + name));
        work.body().ifPresent(body -> lines.add("sends " + ShellWords.quote(body)));
        if (!work.status().isEmpty()) {
            lines.add("accepted statuses: " + PreviewText.numbers(work.status()));
        }
        lines.addAll(PreviewText.answers(work.expect(), work.reject()));
        return lines;
    }

    private static HttpCall.Response answer(Work.Http work, ActionTask task, String what)
            throws ActionFailure, InterruptedException {
        for (int left = TRIES - 1; ; left--) {
            try {
                return HttpRequests.send(
                        ContainerAddress.resolve(work, task.context()),
                        task.deadline().remaining());
            } catch (ConnectException e) {
                if (left == 0 || task.deadline().passed()) {
                    throw new ActionFailure(StepCode.HTTP_STATUS, what + ": cannot connect: " + e.getMessage());
                }
                task.deadline().pause(BETWEEN_TRIES);
            } catch (IOException e) {
                boolean late = task.deadline().remaining().compareTo(TIMER_SLACK) <= 0;
                throw new ActionFailure(
                        late ? StepCode.TIMED_OUT : StepCode.HTTP_STATUS,
                        what + (late ? " timed out" : " failed: " + e.getMessage()));
            }
        }
    }
}
