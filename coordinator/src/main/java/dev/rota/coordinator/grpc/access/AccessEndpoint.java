package dev.rota.coordinator.grpc.access;

import dev.rota.coordinator.grpc.transport.GrpcCalls;
import dev.rota.coordinator.service.access.IdentityService;
import dev.rota.coordinator.service.access.TokenService;
import dev.rota.wire.operator.v1.AccessControlGrpc;
import dev.rota.wire.operator.v1.CreateTokenRequest;
import dev.rota.wire.operator.v1.CreatedToken;
import dev.rota.wire.operator.v1.DeleteTokenRequest;
import dev.rota.wire.operator.v1.IdentityList;
import dev.rota.wire.operator.v1.ListIdentitiesRequest;
import dev.rota.wire.operator.v1.ListTokensRequest;
import dev.rota.wire.operator.v1.RevokeIdentityRequest;
import dev.rota.wire.operator.v1.TokenList;
import io.grpc.stub.StreamObserver;

/** Serves tokens and identities over gRPC. */
public final class AccessEndpoint extends AccessControlGrpc.AccessControlImplBase {
    private final TokenService tokens;
    private final IdentityService identities;

    public AccessEndpoint(TokenService tokens, IdentityService identities) {
        this.tokens = tokens;
        this.identities = identities;
    }

    @Override
    public void createToken(CreateTokenRequest request, StreamObserver<CreatedToken> to) {
        GrpcCalls.unary(request, to, tokens::create);
    }

    @Override
    public void listTokens(ListTokensRequest request, StreamObserver<TokenList> to) {
        GrpcCalls.unary(request, to, tokens::list);
    }

    @Override
    public void deleteToken(DeleteTokenRequest request, StreamObserver<TokenList> to) {
        GrpcCalls.unary(request, to, tokens::delete);
    }

    @Override
    public void listIdentities(ListIdentitiesRequest request, StreamObserver<IdentityList> to) {
        GrpcCalls.unary(request, to, identities::list);
    }

    @Override
    public void revokeIdentity(RevokeIdentityRequest request, StreamObserver<IdentityList> to) {
        GrpcCalls.unary(request, to, identities::revoke);
    }
}
