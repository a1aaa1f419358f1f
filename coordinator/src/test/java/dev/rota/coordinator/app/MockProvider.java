package dev.rota.coordinator.app;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.rota.coordinator.security.Authority;
import dev.rota.coordinator.security.Credentials;
import dev.rota.enrollment.RotaCertificates;
import dev.rota.net.PrivateKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** An identity provider on loopback, whose next ID token the test can spoil. */
public final class MockProvider implements AutoCloseable {
    public static final String SECRET = "a-secret-that-is-long-enough-for-hs256";

    /** How the token is signed. */
    enum Signature {
        GOOD,
        OTHER_KEY,
        CLIENT_SECRET,
        NONE
    }

    private final HttpServer server;
    private final RSAKey key = new RSAKeyGenerator(2048).keyID("1").generate();
    private final RSAKey otherKey = new RSAKeyGenerator(2048).keyID("1").generate();
    private volatile Map<String, List<String>> asked = Map.of();
    public volatile UnaryOperator<JWTClaimsSet.Builder> claims = UnaryOperator.identity();
    volatile Signature signature = Signature.GOOD;
    volatile String userInfo = "{\"sub\": \"1\"}";
    volatile boolean disabled;
    volatile boolean keysFail;
    volatile boolean issuesRefreshTokens = true;

    /** Each works once. */
    private final Set<String> refreshTokens = ConcurrentHashMap.newKeySet();

    MockProvider() throws IOException, JOSEException {
        this(HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0));
    }

    public MockProvider(HttpServer server) throws JOSEException {
        this.server = server;
        server.createContext(
                "/.well-known/openid-configuration", exchange -> send(exchange, 200, """
    {"issuer": "%1$s", "authorization_endpoint": "%1$s/authorize", "token_endpoint": "%1$s/token", "jwks_uri": "%1$s/keys",
     "userinfo_endpoint": "%1$s/user", "subject_types_supported": ["public"], "response_types_supported": ["code"]}""".formatted(issuer())));
        server.createContext("/keys", exchange -> send(exchange, keysFail ? 503 : 200, new JWKSet(key).toString()));
        server.createContext("/user", exchange -> send(exchange, 200, userInfo));
        server.createContext("/token", this::token);
        server.createContext("/authorize", exchange -> {
            exchange.getResponseHeaders()
                    .add("Location", authorize(exchange.getRequestURI().toString()));
            exchange.sendResponseHeaders(303, -1);
            exchange.close();
        });
        server.start();
    }

    /** A server on loopback with a certificate from a new authority, whose own is then {@code trusted.pem} in the directory. */
    public static HttpsServer https(Path directory) throws IOException, GeneralSecurityException {
        Credentials own = Authority.init(directory, "test", Instant::now).issueCoordinator("idp", List.of("127.0.0.1"));
        Files.writeString(directory.resolve("trusted.pem"), own.ca());
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        Certificate[] chain = {RotaCertificates.parse(own.certificate())};
        store.setKeyEntry("own", PrivateKeys.fromPem(own.key()), new char[0], chain);
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        return server;
    }

    public String issuer() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort();
    }

    /** Signs the person in, and returns the address that the browser is sent back to. */
    String authorize(String url) {
        asked = URLUtils.parseParameters(URI.create(url).getRawQuery());
        return parameter("redirect_uri") + "?code=1&state=" + parameter("state");
    }

    private String parameter(String name) {
        return asked.getOrDefault(name, List.of("")).get(0);
    }

    private void token(HttpExchange exchange) throws IOException {
        Map<String, List<String>> form =
                URLUtils.parseParameters(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        if (disabled || !accepts(form)) {
            send(exchange, 400, "{\"error\": \"invalid_grant\"}");
            return;
        }
        String next = UUID.randomUUID().toString();
        refreshTokens.add(next);
        try {
            send(
                    exchange,
                    200,
                    "{\"token_type\": \"Bearer\", \"access_token\": \"a\", \"id_token\": \"" + idToken() + "\""
                            + (issuesRefreshTokens ? ", \"refresh_token\": \"" + next + "\"}" : "}"));
        } catch (JOSEException e) {
            throw new IOException(e);
        }
    }

    private boolean accepts(Map<String, List<String>> form) {
        if (form.containsKey("refresh_token")) {
            return refreshTokens.remove(form.get("refresh_token").get(0));
        }
        CodeChallenge proof = CodeChallenge.compute(
                CodeChallengeMethod.S256,
                new CodeVerifier(form.getOrDefault("code_verifier", List.of()).get(0)));
        return proof.getValue().equals(parameter("code_challenge"));
    }

    private String idToken() throws JOSEException {
        JWTClaimsSet set = claims.apply(new JWTClaimsSet.Builder()
                        .issuer(issuer())
                        .audience("rota")
                        .subject("1")
                        .issueTime(Date.from(Instant.now()))
                        .expirationTime(Date.from(Instant.now().plusSeconds(300)))
                        .claim("nonce", parameter("nonce"))
                        .claim("preferred_username", "dev")
                        .claim("groups", List.of("staff", "chat-team")))
                .build();
        if (signature == Signature.NONE) {
            return new PlainJWT(set).serialize();
        }
        boolean shared = signature == Signature.CLIENT_SECRET;
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(shared ? JWSAlgorithm.HS256 : JWSAlgorithm.RS256)
                        .keyID("1")
                        .build(),
                set);
        token.sign(shared ? new MACSigner(SECRET) : new RSASSASigner(signature == Signature.GOOD ? key : otherKey));
        return token.serialize();
    }

    private static void send(HttpExchange exchange, int status, String json) throws IOException {
        byte[] body = json.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
