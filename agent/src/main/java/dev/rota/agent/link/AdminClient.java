package dev.rota.agent.link;

import dev.rota.contract.text.Digest;
import dev.rota.enrollment.Enrollment;
import dev.rota.enrollment.IdentityFiles;
import dev.rota.enrollment.LeaderCalls;
import dev.rota.wire.enrollment.v1.JoiningNode;
import dev.rota.wire.operator.v1.AccessControlGrpc;
import dev.rota.wire.operator.v1.CreateTokenRequest;
import dev.rota.wire.operator.v1.CreatedToken;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.Node;
import dev.rota.wire.operator.v1.OperatorGrpc;
import io.grpc.Channel;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** Joins nodes with an admin's identity, which creates a token for each. */
public final class AdminClient implements AutoCloseable {
    private static final Duration CALL_LIMIT = Duration.ofSeconds(30);
    private static final int TOKEN_SECONDS = 300;
    private static final int TOKEN_BYTES = 20;

    private final SecureRandom random = new SecureRandom();
    private final TlsChannels channels;
    private final List<String> coordinators;

    /** Takes over the channels, which have the admin's certificate. */
    public AdminClient(TlsChannels channels, List<String> coordinators) {
        this.channels = channels;
        this.coordinators = coordinators;
    }

    /** The nodes of all clusters. */
    public List<Node> nodes() throws IOException, InterruptedException {
        return call(channel -> OperatorGrpc.newBlockingStub(channel)
                .withDeadlineAfter(CALL_LIMIT)
                .listNodes(ListNodesRequest.getDefaultInstance())
                .getNodesList());
    }

    /** Adds the node to a cluster of its name and stores its identity. Returns all coordinators. */
    public List<String> join(JoiningNode node, IdentityFiles files) throws IOException, InterruptedException {
        byte[] secret = new byte[TOKEN_BYTES];
        random.nextBytes(secret);
        String token = "rota_" + HexFormat.of().formatHex(secret);
        CreateTokenRequest request = CreateTokenRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setTokenSha256(Digest.sha256(token))
                .setLifetimeSeconds(TOKEN_SECONDS)
                .setNode(node.getName())
                .setCluster(node.getName())
                .build();
        CreatedToken created = call(channel -> AccessControlGrpc.newBlockingStub(channel)
                .withDeadlineAfter(CALL_LIMIT)
                .createToken(request));
        return Enrollment.with(coordinators, created.getCaFingerprint())
                .enroll(token, Optional.of(node), files)
                .getCoordinatorsList();
    }

    private <T> T call(Function<Channel, T> call) throws IOException, InterruptedException {
        return LeaderCalls.call(coordinators, address -> channels.open(address, Runnable::run), call);
    }

    @Override
    public void close() {
        channels.close();
    }
}
