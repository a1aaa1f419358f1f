package dev.rota.coordinator.grpc.operator;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rota.coordinator.grpc.transport.Callers;
import dev.rota.coordinator.grpc.transport.GrpcCalls;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.OperatorWiring;
import dev.rota.wire.operator.v1.AddWindowRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Window;
import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** The operators' service of a {@link Shop}, inside the test. */
public final class ShopCalls implements AutoCloseable {
    private static final String HOURLY =
            "FREQ=DAILY;BYHOUR=0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20,21,22,23";

    private static final Duration LONG_ENOUGH = Duration.ofSeconds(30);

    private final Shop shop;
    private final Server server;
    private final ManagedChannel channel;
    private volatile Identity caller = new Identity.Operator("ada", Role.OPERATOR);
    private int requests;

    public ShopCalls(Path directory) throws Exception {
        shop = new Shop(directory);
        BindableService service = OperatorServices.operator(api(shop));
        String name = InProcessServerBuilder.generateName();
        server = InProcessServerBuilder.forName(name)
                .addService(service)
                .intercept(new AsCaller())
                .build()
                .start();
        channel = InProcessChannelBuilder.forName(name).build();
    }

    private final class AsCaller implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            return Contexts.interceptCall(Context.current().withValue(Callers.IDENTITY, caller), call, headers, next);
        }
    }

    public static OperatorApi api(Shop shop) {
        return OperatorWiring.create(
                shop.coordinator(),
                shop.operations(),
                shop.catalogue(),
                shop.store(),
                Runnable::run,
                Duration.ofSeconds(5),
                "1");
    }

    public Shop shop() {
        return shop;
    }

    /** From now on calls come from somebody with that role. */
    public void role(Role role) {
        caller = new Identity.Operator("ada", role);
    }

    public void caller(Identity identity) {
        caller = identity;
    }

    /** What never comes fails. */
    public OperatorGrpc.OperatorBlockingStub stub() {
        return OperatorGrpc.newBlockingStub(channel).withDeadlineAfter(LONG_ENOUGH);
    }

    /** A request id that was not used before. */
    public String id() {
        return "request " + ++requests;
    }

    /** A window in Berlin that begins every hour from 14:00 there on, which is an hour after {@link Shop#NOON}. */
    public static Window.Builder hourly(String name, Duration length) {
        return Window.newBuilder()
                .setName(name)
                .setZone("Europe/Berlin")
                .setStart("2027-03-01T14:00")
                .setRule(HOURLY)
                .setDurationMs(length.toMillis());
    }

    public Window add(Window.Builder window) {
        return stub().addWindow(AddWindowRequest.newBuilder()
                .setRequestId(id())
                .setWindow(window)
                .build());
    }

    /** Of an upgrade of all three nodes. */
    public CreatePlanRequest.Builder upgrade(String window) {
        return CreatePlanRequest.newBuilder()
                .setRequestId(id())
                .setCluster("chat")
                .setTo("2.0")
                .setInWindow(window);
    }

    /** The code and the sentence with which a call is refused, {@code CODE: sentence}. */
    public static String refusal(ThrowingCallable call) {
        StatusRuntimeException e =
                Objects.requireNonNull(catchThrowableOfType(StatusRuntimeException.class, call), "it was not refused");
        Metadata trailers = Objects.requireNonNullElseGet(e.getTrailers(), Metadata::new);
        return Objects.requireNonNullElse(
                        trailers.get(GrpcCalls.CODE), e.getStatus().getCode().name())
                + ": " + e.getStatus().getDescription();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
        shop.close();
    }
}
