package dev.rota.coordinator.sim.operator;

import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.sim.Breach;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Sends wire requests to the leader's services as the CLI does: it repeats a request, with its id, until it is granted or refused. */
final class Client {

    static final Identity ADMIN = new Identity.Operator("ann", Role.ADMIN);

    private static final int ANSWER_MS = 30_000;
    /** Longer than any outage. */
    private static final int GIVE_UP_MS = 900_000;

    private final OperatorWorld world;
    private final Set<String> granted = new TreeSet<>();
    private int requests;

    interface Call<T> {
        CompletableFuture<T> send(Services to, String requestId) throws Refusal;
    }

    Client(OperatorWorld world) {
        this.world = world;
    }

    /** {@code method} is the name of the gRPC method, or of the control, that the call stands for. */
    <T> T call(String method, Call<T> call) throws Refusal {
        String id = "request-" + ++requests;
        long start = world.schedule().nowMs();
        while (world.schedule().nowMs() - start < GIVE_UP_MS) {
            CompletableFuture<T> answer = new CompletableFuture<>();
            if (world.atLeader(c -> send(call, world.services(c), id, answer))
                    && world.await(ANSWER_MS, answer::isDone)) {
                try {
                    T result = answer.join();
                    granted.add(method);
                    return result;
                } catch (CompletionException e) {
                    Throwable cause = Futures.cause(e);
                    if (!(cause instanceof Refusal no)) {
                        throw new Breach(
                                "a request fails with an internal error",
                                method + ": " + cause + " at "
                                        + Arrays.stream(cause.getStackTrace())
                                                .limit(8)
                                                .toList());
                    } else if (no.kind() != Refusal.Kind.UNAVAILABLE) {
                        throw no;
                    }
                }
            }
            if (world.schedule().nowMs() - start > GIVE_UP_MS / 2) {
                // A fault can pause the only coordinator for hours.
                world.restartPaused();
            }
            world.sleep(500);
        }
        throw new Breach("a request is never answered", method);
    }

    private static <T> void send(Call<T> call, Services to, String id, CompletableFuture<T> answer) {
        try {
            var unused = call.send(to, id).whenComplete((result, failure) -> {
                if (failure == null) {
                    answer.complete(result);
                } else {
                    answer.completeExceptionally(failure);
                }
            });
        } catch (Refusal | RuntimeException e) {
            answer.completeExceptionally(e);
        }
    }

    /** The methods and controls that were granted at least once. */
    Set<String> granted() {
        return granted;
    }
}
