package dev.rota.demo.ejabberd;

import dev.rota.demo.Processes;
import dev.rota.demo.SystemdHosts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** What runs ejabberd on the hosts: systemd or Docker Compose. */
interface NodeRuntime {
    /** Starts the nodes with their current configuration and joins them. */
    void start(List<String> nodes) throws IOException, InterruptedException;

    Processes.Outcome control(String node, String... arguments) throws IOException, InterruptedException;

    /** Evaluates Erlang expressions in a hidden VM that can reach the node. */
    Processes.Outcome erlang(String node, String expressions) throws IOException, InterruptedException;

    /** The state of the node's unit or container. */
    String state(String node) throws IOException, InterruptedException;

    /** Lists how the node differs from one that its operator has started. */
    List<String> problems(String node) throws IOException, InterruptedException;

    /** The unit {@code ejabberd.service}. */
    record Systemd(SystemdHosts hosts) implements NodeRuntime {
        @Override
        public void start(List<String> nodes) throws IOException, InterruptedException {
            hosts.provision("ejabberd-cluster.sh", nodes);
        }

        /** ProcessOne's installer does not put ejabberdctl on the PATH. */
        @Override
        public Processes.Outcome control(String node, String... arguments) throws IOException, InterruptedException {
            return hosts.run(node, """
                    exec "$(systemctl show -P ExecStart ejabberd | grep -o '/[^ =]*/ejabberdctl' | head -n 1)" "$@"
                    """, arguments);
        }

        @Override
        public Processes.Outcome erlang(String node, String expressions) throws IOException, InterruptedException {
            return hosts.run(
                    node, "runuser -u ejabberd -- erl -sname audit -hidden -noinput -eval \"$1\"", expressions);
        }

        @Override
        public String state(String node) throws IOException, InterruptedException {
            return hosts.sh(
                    node,
                    "echo \"$(systemctl show -P ActiveState ejabberd) ($(systemctl show -P SubState ejabberd))\"");
        }

        @Override
        public List<String> problems(String node) throws IOException, InterruptedException {
            List<String> problems = new ArrayList<>();
            String state = state(node);
            if (!state.equals("active (running)")) {
                problems.add(node + ": ejabberd.service is " + state);
            }
            String cgroups = hosts.sh(node, """
                    for pid in $(pgrep -f '^[^ ]*/beam.smp .* -s ejabberd( |$)'); do sed -n 's/^0:://p' /proc/$pid/cgroup; done
                    """);
            if (!cgroups.equals("/system.slice/ejabberd.service")) {
                problems.add(node + ": expected one Erlang VM in ejabberd.service, found it in '" + cgroups + "'");
            }
            return problems;
        }
    }

    /** The project that {@code ejabberd-images.sh} writes. */
    record Compose(SystemdHosts hosts) implements NodeRuntime {
        static final String SERVICE = "chat/ejabberd";
        private static final String EXEC = "docker exec chat-ejabberd-1 ";

        @Override
        public void start(List<String> nodes) throws IOException, InterruptedException {
            for (String node : nodes) {
                hosts.sh(node, "cd /srv/chat; docker compose --progress quiet up -d");
            }
            for (String node : nodes) {
                control(node, "started").orThrow(node + ": ejabberdctl started");
                if (!node.equals(nodes.get(0))) {
                    control(node, "--no-timeout", "join_cluster", "ejabberd@" + nodes.get(0))
                            .orThrow(node + ": ejabberdctl join_cluster");
                }
            }
        }

        @Override
        public Processes.Outcome control(String node, String... arguments) throws IOException, InterruptedException {
            return hosts.run(node, EXEC + "ejabberdctl \"$@\"", arguments);
        }

        @Override
        public Processes.Outcome erlang(String node, String expressions) throws IOException, InterruptedException {
            return hosts.run(
                    node,
                    EXEC
                            + "erl -sname audit -hidden -noinput -erl_epmd_port 5210 -start_epmd false -dist_listen false -eval \"$1\"",
                    expressions);
        }

        @Override
        public String state(String node) throws IOException, InterruptedException {
            return hosts.sh(
                    node,
                    "docker inspect -f '{{.State.Status}}, restart {{.HostConfig.RestartPolicy.Name}}' chat-ejabberd-1");
        }

        @Override
        public List<String> problems(String node) throws IOException, InterruptedException {
            String found = state(node) + ", "
                    + hosts.sh(node, "cd /srv/chat; docker compose --dry-run up -d 2>&1 | awk '{ print $NF }' | xargs");
            return found.equals("running, restart unless-stopped, Running")
                    ? List.of()
                    : List.of(node + ": the container and what 'docker compose up' would do: " + found);
        }
    }
}
