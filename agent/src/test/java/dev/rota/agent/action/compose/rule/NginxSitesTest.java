package dev.rota.agent.action.compose.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NginxSitesTest {
    private static final String DUMP = """
            # configuration file /etc/nginx/nginx.conf:
            http { log_format main '${status} $request'; include conf.d/*.conf; }
            # configuration file /etc/nginx/conf.d/sites.conf:\r
            upstream chat_backend { server chat:8065; keepalive 32; }
            server { listen 80; server_name shop.example; return 301 https://$host$request_uri; }
            server {
                listen 443 ssl; listen [::]:443 ssl;
                server_name *.shop.example shop.example;
                location /api/ { proxy_pass http://shop:8080/; }
                location / { proxy_pass http://shop:8080; } # proxy_pass http://retired;
            }
            server { server_name _; location ^~ /chat/ { proxy_pass http://chat_backend; } }
            server { listen 8080; location ~ \\.php$ { fastcgi_pass cloud:9000; } }
            """;

    @ParameterizedTest
    @CsvSource({
        "shop, true, https://shop.example:443/",
        "chat, true, http://localhost:80/chat/",
        "cloud, true, ''",
        "retired, false, ''"
    })
    void theSitesOfAHost(String host, boolean used, String address) {
        NginxSites sites = new NginxSites(DUMP, Set.of(host));
        assertThat(sites.usesHosts()).isEqualTo(used);
        assertThat(sites.addresses().stream().map(URI::toString).collect(Collectors.joining(" ")))
                .isEqualTo(address);
    }
}
