package dev.rota.coordinator.web.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.util.tls.TLSUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderConfigurationRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import dev.rota.coordinator.config.ProviderSettings;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Speaks the authorization code flow with PKCE. It caches nothing, so a provider may change its keys at any time. */
record ProviderClient(ProviderSettings settings) {
    private static final int TIMEOUT_MS = 5000;

    /** Only a key of the provider proves a token. The client's secret is also known to Rota's hosts. */
    private static final Set<JWSAlgorithm> ALGORITHMS = JWSAlgorithm.Family.SIGNATURE;

    /** The address at which the person signs in. */
    URI authorization(SignInAttempt attempt) throws IOException, ParseException {
        Scope scope = new Scope("openid");
        settings.scopes().forEach(scope::add);
        return new AuthenticationRequest.Builder(
                        ResponseType.CODE, scope, new ClientID(settings.clientId()), attempt.callback())
                .endpointURI(endpoint(metadata().getAuthorizationEndpointURI()))
                .state(attempt.state())
                .nonce(attempt.nonce())
                .codeChallenge(attempt.verifier(), CodeChallengeMethod.S256)
                .build()
                .toURI();
    }

    /** Exchanges the code for an ID token, verifies that, and returns the claims about the person. */
    Map<String, Object> claims(SignInAttempt attempt, String code)
            throws IOException, ParseException, BadJOSEException, JOSEException {
        OIDCProviderMetadata provider = metadata();
        OIDCTokens tokens = tokens(
                provider,
                new AuthorizationCodeGrant(new AuthorizationCode(code), attempt.callback(), attempt.verifier()));
        var keys = new JWSVerificationKeySelector<>(ALGORITHMS, new ImmutableJWKSet<SecurityContext>(keys(provider)));
        IDTokenClaimsSet verified = new IDTokenValidator(
                        provider.getIssuer(), new ClientID(settings.clientId()), keys, null)
                .validate(tokens.getIDToken(), attempt.nonce());
        Map<String, Object> claims = new HashMap<>(verified.toJSONObject());
        // Some providers keep the ID token minimal.
        boolean complete = claims.containsKey(settings.nameClaim()) && claims.containsKey(settings.groupsClaim());
        if (!complete && provider.getUserInfoEndpointURI() != null) {
            Map<String, Object> info = fetch(
                            new UserInfoRequest(endpoint(provider.getUserInfoEndpointURI()), tokens.getAccessToken())
                                    .toHTTPRequest())
                    .getBodyAsJSONObject();
            if (!verified.getSubject().getValue().equals(info.get("sub"))) {
                throw new BadJOSEException("the user information is about another subject");
            }
            info.forEach(claims::putIfAbsent);
        }
        return claims;
    }

    private OIDCTokens tokens(OIDCProviderMetadata provider, AuthorizationCodeGrant grant)
            throws IOException, ParseException, BadJOSEException {
        TokenResponse response = OIDCTokenResponseParser.parse(send(tokenRequest(provider, grant)));
        if (!response.indicatesSuccess()) {
            ErrorObject error = response.toErrorResponse().getErrorObject();
            throw new BadJOSEException("the provider refused the code: "
                    + Objects.requireNonNullElse(error.getCode(), "status " + error.getHTTPStatusCode()));
        }
        OIDCTokens tokens = ((OIDCTokenResponse) response).getOIDCTokens();
        if (tokens.getIDToken() == null) {
            throw new BadJOSEException("the provider sent no ID token");
        }
        return tokens;
    }

    private HTTPRequest tokenRequest(OIDCProviderMetadata provider, AuthorizationCodeGrant grant) throws IOException {
        URI endpoint = endpoint(provider.getTokenEndpointURI());
        ClientID client = new ClientID(settings.clientId());
        if (settings.clientSecret().isEmpty()) {
            return new TokenRequest.Builder(endpoint, client, grant).build().toHTTPRequest();
        }
        Secret secret = new Secret(settings.clientSecret());
        List<ClientAuthenticationMethod> methods = provider.getTokenEndpointAuthMethods();
        boolean basic = methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC);
        return new TokenRequest.Builder(
                        endpoint,
                        basic ? new ClientSecretBasic(client, secret) : new ClientSecretPost(client, secret),
                        grant)
                .build()
                .toHTTPRequest();
    }

    private OIDCProviderMetadata metadata() throws IOException, ParseException {
        Issuer issuer = new Issuer(settings.issuer());
        OIDCProviderMetadata found =
                OIDCProviderMetadata.parse(fetch(new OIDCProviderConfigurationRequest(issuer).toHTTPRequest())
                        .getBodyAsJSONObject());
        if (!found.getIssuer().equals(issuer)) {
            throw new ParseException(
                    "the provider calls itself " + found.getIssuer() + ", and 'oidc.issuer' is " + issuer);
        }
        return found;
    }

    private JWKSet keys(OIDCProviderMetadata provider) throws IOException, ParseException {
        try {
            return JWKSet.parse(Objects.requireNonNullElse(
                    fetch(new HTTPRequest(HTTPRequest.Method.GET, endpoint(provider.getJWKSetURI())))
                            .getBody(),
                    ""));
        } catch (java.text.ParseException e) {
            throw new ParseException("the provider's keys are unreadable: " + e.getMessage(), e);
        }
    }

    private static URI endpoint(@Nullable URI url) throws IOException {
        if (url == null || !ProviderSettings.isProtected(url)) {
            throw new IOException("an endpoint of the provider is missing, or does not use https: " + url);
        }
        return url;
    }

    private HTTPResponse fetch(HTTPRequest request) throws IOException {
        HTTPResponse response = send(request);
        if (!response.indicatesSuccess()) {
            throw new IOException(request.getURL() + " answered with status " + response.getStatusCode());
        }
        return response;
    }

    private HTTPResponse send(HTTPRequest request) throws IOException {
        request.setConnectTimeout(TIMEOUT_MS);
        request.setReadTimeout(TIMEOUT_MS);
        request.setFollowRedirects(false);
        if (!settings.trusted().isEmpty()) {
            request.setSSLSocketFactory(trusting(settings.trusted()));
        }
        return request.send();
    }

    private static SSLSocketFactory trusting(List<X509Certificate> authorities) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (X509Certificate authority : authorities) {
                store.setCertificateEntry("ca" + store.size(), authority);
            }
            return TLSUtils.createSSLSocketFactory(store);
        } catch (GeneralSecurityException e) {
            throw new IOException("'oidc.ca' cannot be used", e);
        }
    }
}
