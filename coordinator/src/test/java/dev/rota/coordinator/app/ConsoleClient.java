package dev.rota.coordinator.app;

import dev.rota.net.PemFiles;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A browser reduced to HTTP: one cookie, and no redirects. It trusts only the installation's authority. */
final class ConsoleClient {
    private final HttpClient http;
    private final String origin;
    private String cookie = "";

    ConsoleClient(Path ca, String link) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("ca", PemFiles.certificates(ca).get(0));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        this.http = HttpClient.newBuilder()
                .sslContext(tls)
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        this.origin = "https://" + URI.create(link).getAuthority();
    }

    String origin() {
        return origin;
    }

    String cookie() {
        return cookie;
    }

    void cookie(String value) {
        cookie = value;
    }

    HttpResponse<String> get(String target) throws IOException, InterruptedException {
        return send(request(target));
    }

    /** Opens a link and presses its button. */
    HttpResponse<String> signIn(String link) throws IOException, InterruptedException {
        return post("/sign-in", "token", field(link, "token"));
    }

    /** The form is names and values. */
    HttpResponse<String> post(String target, String... form) throws IOException, InterruptedException {
        return postFrom(origin, target, form);
    }

    HttpResponse<String> postFrom(String page, String target, String... form) throws IOException, InterruptedException {
        List<String> pairs = new ArrayList<>();
        for (int i = 0; i < form.length; i += 2) {
            pairs.add(form[i] + "=" + URLEncoder.encode(form[i + 1], StandardCharsets.UTF_8));
        }
        return send(request(target)
                .header("Origin", page)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(String.join("&", pairs))));
    }

    /** The value of a form field on a page. */
    String field(String target, String name) throws IOException, InterruptedException {
        return org.jsoup.Jsoup.parse(get(target).body())
                .expectFirst("input[name=" + name + "]")
                .val();
    }

    HttpRequest.Builder request(String target) {
        return HttpRequest.newBuilder(URI.create(origin).resolve(target)).timeout(Installation.PATIENCE);
    }

    HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        if (!cookie.isEmpty()) {
            request.header("Cookie", cookie);
        }
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        response.headers().firstValue("Set-Cookie").ifPresent(set -> cookie = set.substring(0, set.indexOf(';')));
        return response;
    }
}
