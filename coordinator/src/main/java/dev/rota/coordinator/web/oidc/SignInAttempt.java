package dev.rota.coordinator.web.oidc;

import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.Nonce;
import dev.rota.contract.text.Digest;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * One browser's way through the provider. Its values derive from a secret in that browser's cookie, so the coordinator stores nothing for a visitor who is not signed in.
 *
 * @param callback where the provider sends the browser back to
 */
public record SignInAttempt(String secret, URI callback) {
    State state() {
        return new State(Digest.sha256("state " + secret));
    }

    Nonce nonce() {
        return new Nonce(Digest.sha256("nonce " + secret));
    }

    CodeVerifier verifier() {
        return new CodeVerifier(Digest.sha256("verifier " + secret));
    }

    /** Whether the provider's answer belongs to this attempt. */
    boolean hasState(String state) {
        return !secret.isEmpty()
                && MessageDigest.isEqual(
                        state().getValue().getBytes(StandardCharsets.UTF_8), state.getBytes(StandardCharsets.UTF_8));
    }
}
