package dev.rota.coordinator.web.oidc;

import com.google.common.collect.Maps;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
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
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.oauth2.sdk.util.tls.TLSUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCScopeValue;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderConfigurationRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import dev.rota.coordinator.config.ProviderSettings;
import dev.rota.net.HttpCall;
import dev.rota.net.ProxySettings;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Speaks the authorization code flow with PKCE. It caches nothing, so a provider may change its keys at any time. */
record ProviderClient(ProviderSettings settings, ProxySettings proxies) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_BYTES = 1 << 20;

    /** Only a key of the provider proves a token. The client's secret is also known to Rota's hosts. */
    private static final Set<JWSAlgorithm> ALGORITHMS = JWSAlgorithm.Family.SIGNATURE;

    /** The address at which the person signs in. */
    URI authorization(SignInAttempt attempt) throws IOException, ParseException {
        Scope scope = new Scope("openid");
        settings.scopes().forEach(scope::add);
        OIDCProviderMetadata provider = metadata();
        // A provider may refuse a scope that it does not know.
        if (provider.getScopes() != null && !provider.getScopes().contains(OIDCScopeValue.OFFLINE_ACCESS)) {
            scope.remove(OIDCScopeValue.OFFLINE_ACCESS);
        }
        return new AuthenticationRequest.Builder(
                        ResponseType.CODE, scope, new ClientID(settings.clientId()), attempt.callback())
                .endpointURI(endpoint(provider.getAuthorizationEndpointURI()))
                .state(attempt.state())
                .nonce(attempt.nonce())
                .codeChallenge(attempt.verifier(), CodeChallengeMethod.S256)
                .build()
                .toURI();
    }

    /**
     * The verified claims about a user.
     *
     * @param refreshToken empty if the provider has issued none
     */
    record Answer(Map<String, Object> claims, String refreshToken) {}

    /** The provider does not accept a code or a refresh token. */
    static final class GrantRefusedException extends BadJOSEException {

        GrantRefusedException(String message) {
            super(message);
        }
    }

    /** Exchanges the code for an ID token, and verifies that. */
    Answer signIn(SignInAttempt attempt, String code)
            throws IOException, ParseException, BadJOSEException, JOSEException {
        OIDCProviderMetadata provider = metadata();
        OIDCTokens tokens = tokens(
                provider,
                new AuthorizationCodeGrant(new AuthorizationCode(code), attempt.callback(), attempt.verifier()));
        if (tokens.getIDToken() == null) {
            throw new BadJOSEException("the provider sent no ID token");
        }
        return new Answer(
                completed(provider, tokens, verified(provider, tokens, attempt.nonce())), refreshToken(tokens, ""));
    }

    /** Asks again about a subject. {@code rotated} gets the next refresh token at once, because the old one may be void even if the rest fails. */
    Answer renew(String subject, String refreshToken, Consumer<String> rotated)
            throws IOException, ParseException, BadJOSEException, JOSEException {
        OIDCProviderMetadata provider = metadata();
        OIDCTokens tokens = tokens(provider, new RefreshTokenGrant(new RefreshToken(refreshToken)));
        String next = refreshToken(tokens, refreshToken);
        rotated.accept(next);
        // The ID token is optional here.
        Map<String, Object> claims =
                tokens.getIDToken() == null ? Map.of("sub", subject) : verified(provider, tokens, null);
        if (!subject.equals(claims.get("sub"))) {
            throw new GrantRefusedException("the ID token is about another subject");
        }
        return new Answer(completed(provider, tokens, claims), next);
    }

    private static String refreshToken(OIDCTokens tokens, String otherwise) {
        return tokens.getRefreshToken() == null
                ? otherwise
                : tokens.getRefreshToken().getValue();
    }

    private Map<String, Object> verified(OIDCProviderMetadata provider, OIDCTokens tokens, @Nullable Nonce nonce)
            throws IOException, ParseException, BadJOSEException, JOSEException {
        var keys = new JWSVerificationKeySelector<>(ALGORITHMS, new ImmutableJWKSet<SecurityContext>(keys(provider)));
        return new IDTokenValidator(provider.getIssuer(), new ClientID(settings.clientId()), keys, null)
                .validate(tokens.getIDToken(), nonce)
                .toJSONObject();
    }

    private Map<String, Object> completed(
            OIDCProviderMetadata provider, OIDCTokens tokens, Map<String, Object> verified)
            throws IOException, ParseException, BadJOSEException {
        Map<String, Object> claims = new HashMap<>(verified);
        // Some providers keep the ID token minimal.
        boolean complete = claims.containsKey(settings.nameClaim()) && claims.containsKey(settings.groupsClaim());
        if (!complete && provider.getUserInfoEndpointURI() != null) {
            Map<String, Object> info = fetch(
                            new UserInfoRequest(endpoint(provider.getUserInfoEndpointURI()), tokens.getAccessToken())
                                    .toHTTPRequest())
                    .getBodyAsJSONObject();
            if (!Objects.equals(verified.get("sub"), info.get("sub"))) {
                throw new BadJOSEException("the user information is about another subject");
            }
            info.forEach(claims::putIfAbsent);
        }
        return claims;
    }

    private OIDCTokens tokens(OIDCProviderMetadata provider, AuthorizationGrant grant)
            throws IOException, ParseException, BadJOSEException {
        TokenResponse response = OIDCTokenResponseParser.parse(send(tokenRequest(provider, grant)));
        if (!response.indicatesSuccess()) {
            ErrorObject error = response.toErrorResponse().getErrorObject();
            String message =
                    "the provider refused the " + (grant instanceof RefreshTokenGrant ? "refresh token: " : "code: ")
                            + Objects.requireNonNullElse(error.getCode(), "status " + error.getHTTPStatusCode());
            throw OAuth2Error.INVALID_GRANT.equals(error)
                    ? new GrantRefusedException(message)
                    : new BadJOSEException(message);
        }
        return ((OIDCTokenResponse) response).getOIDCTokens();
    }

    private HTTPRequest tokenRequest(OIDCProviderMetadata provider, AuthorizationGrant grant) throws IOException {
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
        URI url = request.getURI();
        // Without TLS, the provider is on this host, and a proxy would see the secrets.
        ProxySettings.Route route = url.getScheme().equals("https") ? proxies.route(url) : ProxySettings.Route.DIRECT;
        Map<String, String> headers = Maps.transformValues(request.getHeaderMap(), values -> String.join(", ", values));
        HttpCall call = new HttpCall(request.getMethod().name(), url, headers, route, TIMEOUT);
        if (!settings.trusted().isEmpty()) {
            call.trust(trusting(settings.trusted()));
        }
        try {
            HttpCall.Response answer = call.send(Optional.ofNullable(request.getBody()), TIMEOUT, MAX_BYTES);
            HTTPResponse response = new HTTPResponse(answer.status());
            answer.headers().forEach(response::setHeader);
            response.setBody(answer.body());
            return response;
        } catch (IOException e) {
            throw new IOException(e + route.suffix(), e);
        }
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
