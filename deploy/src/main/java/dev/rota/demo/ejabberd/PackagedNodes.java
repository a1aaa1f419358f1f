package dev.rota.demo.ejabberd;

import dev.rota.demo.Processes;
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

    PackagedNodes(SystemdHosts hosts, List<String> names) {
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

    /** Runs ejabberdctl, which ProcessOne's installer does not put on the PATH. */
    Processes.Outcome control(String node, String... arguments) throws IOException, InterruptedException {
        return hosts.run(node, """
                exec "$(systemctl show -P ExecStart ejabberd | grep -o '/[^ =]*/ejabberdctl' | head -n 1)" "$@"
                """, arguments);
    }

    /** The unit's state as {@code systemctl status} prints it, such as {@code active (running)}. */
    String unitState(String node) throws IOException, InterruptedException {
        return hosts.sh(
                node, "echo \"$(systemctl show -P ActiveState ejabberd) ($(systemctl show -P SubState ejabberd))\"");
    }

    /** Lists what keeps a node from being a full cluster member that runs this release in its unit. */
    List<String> problems(String node, String version) throws IOException, InterruptedException {
        List<String> problems = new ArrayList<>();
        String state = unitState(node);
        if (!state.equals("active (running)")) {
            problems.add(node + ": ejabberd.service is " + state);
        }
        String cgroups = hosts.sh(node, """
                for pid in $(pgrep -f '^[^ ]*/beam.smp .* -s ejabberd( |$)'); do sed -n 's/^0:://p' /proc/$pid/cgroup; done
                """);
        if (!cgroups.equals("/system.slice/ejabberd.service")) {
            problems.add(node + ": expected one Erlang VM in ejabberd.service, found it in '" + cgroups + "'");
        }
        String status = control(node, "status").output();
        // ProcessOne's builds report 23.01 as 23.1.0.
        if (!status.matches("(?s).*ejabberd " + version.replace(".0", ".0?") + "([-.]\\S+)? is running.*")) {
            problems.add(node + ": expected release " + version + ", found: " + status);
        }
        List<String> members = control(node, "list_cluster")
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
