package dev.rota.demo.ejabberd;

import dev.rota.demo.Processes;
import dev.rota.demo.SystemdHosts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks by id that every node can read the offline and archived messages that the cluster accepted. */
final class MessageAudit {
    private final SystemdHosts hosts;
    private final List<String> nodes;
    private final boolean sql;

    /** The ids of the messages that each store must hold. */
    record Expected(Set<String> offline, Set<String> archived) {}

    MessageAudit(SystemdHosts hosts, List<String> nodes, boolean sql) {
        this.hosts = hosts;
        this.nodes = nodes;
        this.sql = sql;
    }

    /** Returns one line for each message and node that lacks it. */
    List<String> missing(Expected expected) throws IOException, InterruptedException {
        List<String> missing = new ArrayList<>();
        for (String node : nodes) {
            missing.addAll(missing(node, sql ? "spool" : "offline_msg", expected.offline()));
            missing.addAll(missing(node, sql ? "archive" : "archive_msg", expected.archived()));
        }
        return missing;
    }

    private List<String> missing(String node, String table, Set<String> expected)
            throws IOException, InterruptedException {
        String read = sql
                ? "ejabberd_sql, sql_query, [<<\"localhost\">>, [<<\"SELECT xml FROM " + table + "\">>]]"
                : "mnesia, dirty_select, [" + table + ", [{'_', [], ['$_']}]]";
        Processes.Outcome stored =
                hosts.run(node, "runuser -u ejabberd -- erl -sname audit -hidden -noinput -eval \"$1\"", """
                Rows = rpc:call(ejabberd@%s, %s, 60000),
                case re:run(term_to_binary(Rows), "(?:u[0-9]+|away)-[0-9]+(?= hello)", [global, {capture, first, binary}]) of
                    {match, Ids} -> io:put_chars(lists:join("\\n", Ids)), halt(0);
                    nomatch -> io:format("~0P", [Rows, 10]), halt(1)
                end.
                """.formatted(
                                node, read));
        Set<String> ids = stored.output().lines().collect(Collectors.toSet());
        String cause = stored.exit() == 0 ? "" : ": " + stored.output();
        return expected.stream()
                .filter(id -> !ids.contains(id))
                .sorted()
                .map(id -> "message " + id + " in " + table + " on " + node + cause)
                .toList();
    }
}
