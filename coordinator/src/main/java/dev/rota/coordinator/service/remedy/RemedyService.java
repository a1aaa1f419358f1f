package dev.rota.coordinator.service.remedy;

import com.google.common.cache.CacheBuilder;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.wire.operator.v1.FollowRemedyRequest;
import dev.rota.wire.operator.v1.RemedyProgress;
import dev.rota.wire.operator.v1.TakeRemedyRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Starts and reports the executions of remedies. They live in the leader's memory, because a cluster's assessment shows what is left of one. */
public final class RemedyService {
    private static final int KEPT = 200;
    private static final int MAX_REASON = 500;
    private static final Duration LONG_POLL = Duration.ofSeconds(5);

    private final RemedyContext context;
    private final Map<String, RemedyExecution> executions = CacheBuilder.newBuilder()
            .maximumSize(KEPT)
            .<String, RemedyExecution>build()
            .asMap();

    public RemedyService(RemedyContext context) {
        this.context = context;
    }

    public CompletableFuture<RemedyProgress> take(Identity caller, TakeRemedyRequest q) {
        return context.gate().call(caller, Role.OPERATOR, rights -> rights.cluster(q.getCluster()), by -> {
            Requests.requestId(q.getRequestId());
            if (q.getReason().length() > MAX_REASON) {
                throw Requests.usage("a reason has at most " + MAX_REASON + " characters");
            }
            RemedyExecution fresh = new RemedyExecution(context, (Identity.Operator) caller, q);
            RemedyExecution earlier = executions.putIfAbsent(key(q.getCluster(), q.getRequestId()), fresh);
            if (earlier == null) {
                fresh.start(() -> executions.values().stream()
                        .filter(other -> other != fresh)
                        .forEach(other -> other.giveWay(q.getCluster())));
            }
            RemedyExecution execution = earlier == null ? fresh : earlier;
            return execution.changeAfter(0).thenCompose(changed -> execution.progress(0));
        });
    }

    public CompletableFuture<RemedyProgress> follow(Identity caller, FollowRemedyRequest q) {
        return context.gate()
                .read(
                        caller,
                        rights -> rights.cluster(q.getCluster()),
                        () -> Optional.ofNullable(executions.get(key(q.getCluster(), q.getId())))
                                .orElseThrow(() -> new Refusal(
                                        Refusal.Kind.NOT_FOUND,
                                        "this leader has no such remedy; 'rota recover " + q.getCluster()
                                                + "' shows what is left to do")))
                .thenCompose(execution -> q.hasKnown()
                        ? CompletableFuture.anyOf(execution.changeAfter(q.getKnown()), context.pause(LONG_POLL))
                                .thenCompose(changed -> execution.progress(q.getKnown()))
                        : execution.progress(-1));
    }

    private static String key(String cluster, String id) {
        return cluster + "/" + id;
    }
}
