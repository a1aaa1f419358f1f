package dev.rota.demo;

import com.google.gson.GsonBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Installs an agent on a systemd host as the manual describes: as root, in {@code rota-agent.service}. */
final class AgentUnit {
    private static final String UNIT = """
            [Unit]
            After=network-online.target
            Wants=network-online.target
            [Service]
            ExecStart=/usr/lib/rota/bin/rota-agent run --config /etc/rota/agent.yaml
            KillMode=process
            Restart=always
            [Install]
            WantedBy=multi-user.target
            """;

    private AgentUnit() {}

    /** Copies the identity and the settings to the host, and starts or restarts the agent. */
    static void start(SystemdHosts hosts, String host, Path identity, Map<String, Object> settings)
            throws IOException, InterruptedException {
        Map<String, String> tls = new LinkedHashMap<>();
        for (String part : List.of("ca", "cert", "key")) {
            String file = "/etc/rota/tls/" + part + ".pem";
            hosts.write(host, file, Files.readString(identity.resolve(part + ".pem")));
            tls.put(part, file);
        }
        Map<String, Object> local = new LinkedHashMap<>(settings);
        local.put("data", "/var/lib/rota-agent");
        local.put("tls", tls);
        local.remove("parameters", Map.of());
        hosts.write(
                host,
                "/etc/rota/agent.yaml",
                new GsonBuilder().disableHtmlEscaping().create().toJson(local) + "\n");
        hosts.write(host, "/etc/systemd/system/rota-agent.service", UNIT);
        hosts.sh(host, "chmod -R go= /etc/rota; systemctl enable rota-agent; systemctl restart rota-agent");
    }
}
