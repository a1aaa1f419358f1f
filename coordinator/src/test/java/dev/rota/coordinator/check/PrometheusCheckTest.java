package dev.rota.coordinator.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.rota.coordinator.domain.monitoring.MetricQuery;
import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.CheckResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrometheusCheckTest {
    private static final String TOKEN = "s3cret-token";

    private final List<String> requests = new CopyOnWriteArrayList<>();

    private CheckResult ask(int status, String body) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/prefix/api/v1/query", exchange -> {
            String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            requests.add(exchange.getRequestHeaders().getFirst("Authorization") + " "
                    + URLDecoder.decode(form, StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        try (ExternalCheckRunner runner = new ExternalCheckRunner(Path.of("unused"))) {
            server.start();
            CompletableFuture<CheckResult> answer = new CompletableFuture<>();
            MetricQuery query = new MetricQuery("a + b", Optional.of(Instant.parse("2026-03-01T12:00:00Z")));
            String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/prefix";
            runner.ask(
                    new Check.Query(url, Map.of("Authorization", "Bearer " + TOKEN), query),
                    Duration.ofMinutes(1),
                    answer::complete);
            return answer.join();
        } finally {
            server.stop(0);
        }
    }

    @Test
    void readsAVector() throws IOException {
        CheckResult result = ask(
                200,
                "{'isPartial':false,'warnings':['PromQL info: a hint'],'data':{'resultType':'vector','result':[{'metric':{'b':'2','a':'1'},'value':[1,'0.5']},{'metric':{},'value':[1,'+Inf']}]}}");

        assertThat(result)
                .isEqualTo(new CheckResult(true, "", Map.of("{a=\"1\",b=\"2\"}", 0.5, "", Double.POSITIVE_INFINITY)));
        assertThat(requests).containsExactly("Bearer " + TOKEN + " query=a + b&time=2026-03-01T12:00:00Z");
    }

    @Test
    void readsAScalar() throws IOException {
        assertThat(ask(200, "{'data':{'resultType':'scalar','result':[1,'NaN']}}")
                        .series())
                .isEqualTo(Map.of("", Double.NaN));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            400 | {'status':'error','error':'parse error: unclosed brace'}                    | parse error: unclosed brace
            200 | {'data':{'resultType':'matrix','result':[]}}                                | found a matrix
            200 | {'warnings':['store down'],'data':{'resultType':'scalar','result':[1,'0']}} | may be incomplete: store down
            200 | {'isPartial':true,'data':{'resultType':'scalar','result':[1,'0']}}          | may be incomplete
            200 | {'data':{'resultType':'vector','result':[{'metric':{},'histogram':[]}]}}    | status 200 without a query result
            200 | {'data':{'resultType':'scalar','result':[1,'much']}}                        | status 200 without a query result
            200 | {'data':{'resultType':'vector','result':[{'metric':                         | status 200 without a query result
            200 | <html>Sign in</html>                                                        | Sign in
            503 | {'data':{'resultType':'scalar','result':[1,'0']}}                           | status 503
            401 | the token s3cret-token has expired                                          | has expired
            """)
    void anythingElseIsAFailureWithoutTheSecret(int status, String body, String said) throws IOException {
        CheckResult result = ask(status, body);

        assertThat(result.ok()).isFalse();
        assertThat(result.said()).contains(said).doesNotContain(TOKEN);
    }

    @Test
    void aResultThatWasCutOffIsAFailure() throws IOException {
        assertThat(ask(200, "{'data':'" + "x".repeat(1 << 20) + "'}").said()).contains("larger than 1 MiB");
    }
}
