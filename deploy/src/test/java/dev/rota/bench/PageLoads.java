package dev.rota.bench;

import com.sun.net.httpserver.HttpServer;
import dev.rota.browser.Browser;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Measures how long a browser takes to load pages, from the start of the navigation until they are loaded and painted. */
record PageLoads(Browser browser) {
    /** Later loads of each page. */
    static final int REPEATS = 5;

    private static final Map<String, String> ASSETS =
            Map.of("/console.css", "text/css", "/console.js", "text/javascript", "/icon.svg", "image/svg+xml");
    private static final String MEASURE = """
            const navigation = performance.getEntriesByType("navigation")[0];
            if (navigation.responseStatus >= 400) throw new Error(document.body.innerText);
            return new Promise((done) => new PerformanceObserver((paints) =>
                done(Math.round(Math.max(navigation.loadEventStart, paints.getEntries()[0].startTime))))
              .observe({type: "paint", buffered: true}));
            """;

    /** In milliseconds. Fails if the page is an error. */
    long once(String url) {
        browser.open(url);
        return current();
    }

    /** The load time of the page that the browser shows. */
    long current() {
        return (Long) browser.script(MEASURE);
    }

    List<Long> repeated(String url) {
        List<Long> times = new ArrayList<>();
        for (int i = 0; i < REPEATS; i++) {
            times.add(once(url));
        }
        return times;
    }

    /** The source of a page of the site that the browser shows. */
    byte[] source(String url) {
        return String.valueOf(browser.script("return fetch(arguments[0]).then((r) => r.text())", url))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Loads a copy of a page, and of the assets of the site that the browser shows, from memory and without TLS. */
    List<Long> ofCopy(byte[] page) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        serve(server, "/", "text/html", page);
        ASSETS.forEach((path, type) -> serve(server, path, type, source(path)));
        server.start();
        try {
            return repeated("http://127.0.0.1:" + server.getAddress().getPort() + "/");
        } finally {
            browser.open("about:blank");
            server.stop(0);
        }
    }

    private static void serve(HttpServer server, String path, String type, byte[] body) {
        server.createContext(path, exchange -> {
            exchange.getResponseHeaders().add("Content-Type", type + "; charset=utf-8");
            exchange.getResponseHeaders().add("Cache-Control", "no-store");
            exchange.sendResponseHeaders(200, body.length);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(body);
            }
        });
    }

    /** The median, with the maximum and the number of loads. */
    static String summary(List<Long> times) {
        List<Long> sorted = times.stream().sorted().toList();
        return sorted.isEmpty()
                ? "not measured"
                : String.format(
                        Locale.ROOT,
                        "%,d (%,d of %d)",
                        sorted.get(sorted.size() / 2),
                        sorted.get(sorted.size() - 1),
                        sorted.size());
    }
}
