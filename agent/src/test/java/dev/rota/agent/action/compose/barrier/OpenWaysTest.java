package dev.rota.agent.action.compose.barrier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.JsonFields;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenWaysTest {
    private static Container container(String name, String image, String mode, String network) {
        return Container.of(
                JsonFields.parse("""
                {"Id": "id-%1$s", "Name": "/%1$s", "HostConfig": {"NetworkMode": "%3$s"}, "NetworkSettings": {"Networks": {%4$s}},
                 "Mounts": [{"Type": "bind", "Source": "/srv/run", "Destination": "/var/run/shared"}],
                 "Config": {"Image": "%2$s", "Labels": {"com.docker.compose.project": "shop", "com.docker.compose.service": "%1$s",
                   "com.docker.compose.oneoff": "False"}}}
                """.formatted(name, image, mode, network.isEmpty() ? "" : '"' + network + "\": {}")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            shop:1                   | edge             | edge | /tmp/s        | ""
            shop:1                   | none             | none | /tmp/s        | ""
            shop:1                   | container:id-web | ""   | /tmp/s        | ""
            postgres:15              | edge             | edge | /run/shared/s | ""
            shop:1                   | edge             | edge | /run/shared/s | other listens on /run/shared/s, which the host can reach
            shop:1                   | host             | host | /tmp/s        | other is on the host's network
            shop:1                   | container:id-vpn | ""   | /tmp/s        | other has the network of a container that keeps running
            shop:1                   | lan              | lan  | /tmp/s        | other is on the network lan, which is not a bridge of this host
            cloudflare/cloudflared:1 | edge             | edge | /tmp/s        | other is a tunnel
            """)
    void onlyBridgesCanBeClosed(String image, String mode, String network, String socket, String way) {
        Container other = container("other", image, mode, network);
        OpenWays ways = new OpenWays(
                List.of(container("web", "shop:1", "edge", "edge"), other),
                "edge"::equals,
                container -> container.equals(other) ? List.of(Path.of(socket)) : List.of());

        assertThat(ways.first().orElse("")).isEqualTo(way);
    }
}
