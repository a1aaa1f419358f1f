package dev.rota.demo.ejabberd;

import dev.rota.demo.Processes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks by id that every node can read the offline and archived messages that the cluster accepted. */
final class MessageAudit {
    private final NodeRuntime runtime;
    private final List<String> nodes;
    private final boolean sql;

    /** The ids of the messages that each store must hold for their recipients. */
    record Expected(Set<String> offline, Set<String> archived) {}

    MessageAudit(NodeRuntime runtime, List<String> nodes, boolean sql) {
        this.runtime = runtime;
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
        // Mnesia is read by key: a traversal of a disc-only table skips the users whose rows are being written.
        String users = expected.stream()
                .map(id -> "<<\"" + recipient(id) + "\">>")
                .distinct()
                .collect(Collectors.joining(","));
        String rows = sql
                ? "element(3, Call(ejabberd_sql, sql_query, [<<\"localhost\">>, [<<\"SELECT username, xml FROM %s\">>]]))"
                        .formatted(table)
                : "[[U, term_to_binary(R)] || U <- [%s], R <- Call(mnesia, dirty_read, [%s, {U, <<\"localhost\">>}])]"
                        .formatted(users, table);
        Processes.Outcome stored = runtime.erlang(node, """
                Call = fun(Module, Function, Arguments) ->
                    case rpc:call(ejabberd@%s, Module, Function, Arguments, 60000) of
                        {Failure, _} = Error when Failure =:= badrpc; Failure =:= error -> io:format("~0P", [Error, 10]), halt(1);
                        Result -> Result
                    end
                end,
                io:put_chars([[Owner, " ", Id, "\\n"] || [Owner, Text] <- %s,
                    {match, [Id]} <- [re:run(Text, "(?:u[0-9]+|away)-[0-9]+(?= hello)", [{capture, first, binary}])]]),
                halt(0).
                """.formatted(node, rows));
        Set<String> ids = stored.output().lines().collect(Collectors.toSet());
        String cause = stored.exit() == 0 ? "" : ": " + stored.output();
        return expected.stream()
                .filter(id -> !ids.contains(recipient(id) + " " + id))
                .sorted()
                .map(id -> "message " + id + " in " + table + " on " + node + cause)
                .toList();
    }

    /** {@code away-7} goes to the user {@code away}, and {@code u2-7} from {@code u2} to its partner {@code u3}. */
    private static String recipient(String id) {
        String user = id.substring(0, id.indexOf('-'));
        return user.equals("away") ? user : "u" + (Integer.parseInt(user.substring(1)) ^ 1);
    }
}
