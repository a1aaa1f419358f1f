package dev.rota.demo.ejabberd;

import dev.rota.demo.SystemdHosts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Configures and inspects ejabberd on systemd hosts, independently of Rota. */
final class PackagedNodes {
    static final int C2S_PORT = 5222;
    static final int API_PORT = 5281;

    private final SystemdHosts hosts;
    private final List<String> names;
    private final NodeRuntime runtime;

    PackagedNodes(SystemdHosts hosts, List<String> names, NodeRuntime runtime) {
        this.runtime = runtime;
        this.hosts = hosts;
        this.names = names;
    }

    /** Edits Debian's configuration for the load: logins and an API without TLS, the archive, and room for offline messages. */
    void configureForLoad(boolean withHello) throws IOException, InterruptedException {
        String listener = "{port: %d, module: ejabberd_http, backlog: 128, request_handlers: {/api: mod_http_api%s}}"
                .formatted(API_PORT, withHello ? ", /hello: " + ErlangModules.HELLO : "");
        for (String node : names) {
            hosts.sh(node, """
                    sed -i /etc/ejabberd/ejabberd.yml \\
                        -e 's/^loglevel: .*/loglevel: warning/' \\
                        -e 's/starttls_required: true/backlog: 128/' \\
                        -e 's/^    100: all/    100000: all/' \\
                        -e "/^listen:/a\\\\  - $1" \\
                        -e '/^api_permissions:/a\\  load: {from: mod_http_api, who: {ip: 10.77.0.0/24}, what: "*"}' \\
                        -e '/^modules:/a\\  mod_mam: {default: always}'
                    """, listener);
        }
    }

    /** Lists what keeps a node from being a full cluster member that runs this release. */
    List<String> problems(String node, String version) throws IOException, InterruptedException {
        List<String> problems = new ArrayList<>(runtime.problems(node));
        String status = runtime.control(node, "status").output();
        // ProcessOne's builds report 23.01 as 23.1.0.
        if (!status.matches("(?s).*ejabberd " + version.replace(".0", ".0?") + "([-.]\\S+)? is running.*")) {
            problems.add(node + ": expected release " + version + ", found: " + status);
        }
        List<String> members = runtime.control(node, "list_cluster")
                .output()
                .replace("'", "")
                .lines()
                .sorted()
                .toList();
        if (!members.equals(names.stream().map(name -> "ejabberd@" + name).toList())) {
            problems.add(node + ": the cluster members are " + members);
        }
        return problems;
    }
}
