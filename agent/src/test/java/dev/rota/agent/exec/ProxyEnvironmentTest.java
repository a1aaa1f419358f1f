package dev.rota.agent.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProxyEnvironmentTest {
    private static Map<String, String> environment(Map<String, String> own) {
        return Environment.of(
                new CommandLine(List.of("curl"), own, Optional.empty(), Optional.empty(), RunAs.self()),
                Map.of("HTTP_PROXY", "http://proxy:3128", "no_proxy", "mirror"));
    }

    @Test
    void onlyACommandThatAsksGetsTheAgentsProxy() {
        assertThat(environment(Map.of())).containsOnlyKeys("PATH", "LANG");
        assertThat(environment(Map.of("ROTA_USE_PROXY", "yes")))
                .containsEntry("http_proxy", "http://proxy:3128")
                .containsEntry("no_proxy", "mirror");
    }
}
