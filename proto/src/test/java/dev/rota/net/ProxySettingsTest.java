package dev.rota.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxySettingsTest {
    private static ProxySettings.Route route(String url, Map<String, String> environment) throws IOException {
        return new ProxySettings(environment).route(URI.create(url));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                  | 127.0.0.1        | false
            *                   | example.org      | true
            a, Example.ORG      | www.example.org. | true
            .example.org        | example.org      | true
            *.example.org       | my_a.example.org | true
            example.org,        | badexample.org   | false
            example.org:80      | example.org      | true
            example.org:80      | example.org:81   | false
            10.0.0.0/9          | 10.127.0.1       | true
            10.0.0.0/9          | 10.128.0.1       | false
            0.1,10.0.0.1/99,::/0 | 10.0.0.1        | false
            ::1                 | [0::1]:8080      | true
            [::1]:8080          | [::1]:8080       | true
            fd00::/8            | [fd12::1]        | true
            """)
    void noProxyListsNamesAddressesAndNetworks(String list, String host, boolean direct) throws IOException {
        assertThat(route("http://" + host + "/", Map.of("http_proxy", "p:3128", "NO_PROXY", list))
                        .suffix())
                .isEqualTo(direct ? "" : " (through the proxy p:3128)");
    }

    @Test
    void eachSchemeHasItsVariableAndLowerCaseWins() throws IOException {
        Map<String, String> environment = Map.of("http_proxy", "", "HTTP_PROXY", "a:1", "HTTPS_PROXY", "http://b/");

        assertThat(route("http://example.org/", environment)).isEqualTo(ProxySettings.Route.DIRECT);
        assertThat(route("https://example.org/", environment).suffix()).contains("b:80");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CORP%5Cann:p%40s+s%25", "CORP\\ann:p@s+s%"})
    void credentialsMayBeEscapedOrNot(String written) throws IOException {
        assertThat(route("http://example.org/", Map.of("http_proxy", "http://" + written + "@p:1"))
                        .authorization())
                .contains("Basic "
                        + Base64.getEncoder().encodeToString("CORP\\ann:p@s+s%".getBytes(StandardCharsets.UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"socks5://u:secret@p:1", "https://u:secret@p", "http://u:secret@p:99999", "http://u:secret"})
    void anInvalidVariableIsNamedButNotQuoted(String value) {
        assertThatThrownBy(() -> route("http://example.org/", Map.of("http_proxy", value)))
                .hasMessageStartingWith("http_proxy ")
                .hasMessageNotContaining("secret");
    }
}
