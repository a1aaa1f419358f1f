package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The drain of Seafile's recipe, behind a real haproxy with sticky sessions. */
@Tag("web")
class SeafileDrainIT {
    @Test
    void aDrainedNodeGetsNoStickyRequests(@TempDir Path directory) throws IOException, InterruptedException {
        RecipeCommands commands = new RecipeCommands(directory);
        Site site = commands.site();
        String address = "127.0.0.1:" + site.ports().next();
        commands.write("haproxy.cfg", """
                defaults
                  mode http
                  timeout connect 5s
                  timeout client 1m
                  timeout server 1m
                listen seafile
                  bind %1$s
                  stats uri /balancer
                  stats admin if TRUE
                  cookie SERVERID insert
                  http-send-name-header Node
                  server n1 127.0.0.1:%2$d cookie n1
                  server n2 127.0.0.1:%2$d cookie n2
                frontend nodes
                  bind 127.0.0.1:%2$d
                  http-request return status 200 content-type text/plain lf-string %%[req.hdr(Node)]
                """.formatted(address, site.ports().next()));
        commands.program("curl", commands.tools().command("curl"));
        List<String> request = List.of("env", "curl", "-fsS", "--noproxy", "*", "-b", "SERVERID=n1", address);
        List<String> haproxy = new ArrayList<>(commands.tools().command("haproxy"));
        haproxy.addAll(List.of("-db", "-f", "haproxy.cfg"));
        try (Processes processes = site.processes()) {
            processes.start("haproxy", haproxy, Map.of(), site.directory());
            Until.holds(
                    "haproxy answers",
                    Duration.ofSeconds(30),
                    () -> commands.run(request).exit() == 0);
            runPhase(commands, "drain", address);
            assertThat(commands.run(request).orThrow("curl").strip()).isEqualTo("n2");
            runPhase(commands, "undrain", address);
            assertThat(commands.run(request).orThrow("curl").strip()).isEqualTo("n1");
        }
    }

    private static void runPhase(RecipeCommands commands, String phase, String address)
            throws IOException, InterruptedException {
        commands.run(List.of(
                        commands.site()
                                .repository()
                                .resolve("deploy/bin/rota-agent")
                                .toString(),
                        "try",
                        "seafile",
                        "--yes",
                        "--phase=" + phase,
                        "--set=node.name=n1",
                        "--set=release.previous=9.0.2",
                        "--set=release.version=9.0.16",
                        "--set=top=" + commands.site().directory(),
                        "--set=user=" + System.getProperty("user.name"),
                        "--set=balancer=http://" + address + "/balancer"))
                .orThrow(phase);
    }
}
