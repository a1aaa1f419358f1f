%% Changes and proves membership by Mnesia's db_nodes. Bound: Command, Member (the other node), Spool (offline only).
Other = list_to_atom(Member),
Info = fun(Node, Item) -> case rpc:call(Node, mnesia, system_info, [Item], 10000) of Value when is_list(Value) -> Value; _ -> [] end end,
Lists = fun(Node, Item, Listed) -> lists:member(Listed, Info(Node, Item)) end,
%% This file marks a database that is no longer, or not yet, the cluster's.
Marker = fun(Node) -> filename:join(Info(Node, directory), "rota.left") end,
Mark = fun(Node) -> ok = rpc:call(Node, file, write_file, [Marker(Node), "", [sync]]) end,
Remove = fun(Survivor, Node) ->
    %% Without a closed connection, Erlang takes up to 75 seconds to notice a dead host.
    Eventually(90000, fun() -> not Lists(Survivor, running_db_nodes, Node) end) orelse Fail("Mnesia still runs on ~s", [Node]),
    Result = Lists(Survivor, db_nodes, Node) andalso rpc:call(Survivor, mnesia, del_table_copy, [schema, Node]),
    [_ | _] = Survivors = Info(Survivor, running_db_nodes),
    [Eventually(5000, fun() -> Lists(Each, db_nodes, Each) andalso not Lists(Each, db_nodes, Node) end) orelse
        Fail("~s still has ~s in db_nodes: ~0p", [Each, Node, Result]) || Each <- Survivors]
end,
SameSpool = fun() ->
    {{ok, Used}, {ok, Expected}} = {file:read_file_info(mnesia:system_info(directory)), file:read_file_info(Spool)},
    Used =:= Expected orelse Fail("ejabberdctl now uses the spool ~ts instead of ~ts", [mnesia:system_info(directory), Spool])
end,
RefuseOwnData = fun() ->
    ok = mnesia:start(),
    ok = mnesia:wait_for_tables(mnesia:system_info(local_tables), infinity),
    [Fail("this node has a database of its own, with rows in ~s that joining would erase; export them, stop the node and remove its Mnesia files", [Table])
        || Table <- mnesia:system_info(local_tables) -- [schema, caps_features, pubsub_index],
        mnesia:table_info(Table, storage_type) =/= ram_copies, mnesia:table_info(Table, size) > 0],
    stopped = mnesia:stop()
end,
Change = fun(Function, Table, Type) ->
    %% Another node that joins at the same time is stopped for a moment.
    Eventually(60000, fun() -> Info(Other, db_nodes) -- Info(Other, running_db_nodes) =:= [] end),
    case mnesia:Function(Table, node(), Type) of
        {atomic, ok} -> ok;
        {aborted, Why} -> Fail("cannot copy table ~s: ~0p", [Table, Why])
    end
end,
Join = fun() ->
    Mark(node()),
    Remove(Other, node()),
    ok = mnesia:delete_schema([node()]),
    ok = mnesia:start(),
    {ok, [_ | _]} = mnesia:change_config(extra_db_nodes, [Other]),
    Change(change_table_copy_type, schema, disc_copies),
    Tables = mnesia:system_info(tables) -- [schema],
    [Change(add_table_copy, Table, hd([Type || Type <- [disc_only_copies, disc_copies, ram_copies], mnesia:table_info(Table, Type) =/= []]))
        || Table <- Tables],
    ok = mnesia:wait_for_tables(Tables, infinity),
    stopped = mnesia:stop(),
    Say("copied ~b tables from the cluster of ~s", [length(Tables), Other])
end,
RequirePeer = fun() ->
    Other =/= node() andalso Serves(Other) andalso Lists(Other, running_db_nodes, Other) orelse
        Fail("the peer ~s does not serve, or cannot be reached; check the network, and that both nodes have the same Erlang cookie", [Other])
end,
JoinUnlessMember = fun() ->
    global:sync(),
    Known = mnesia:system_info(db_nodes),
    mnesia:system_info(use_dir) andalso Known =:= [node()] andalso RefuseOwnData(),
    lists:member(Other, Known) andalso Lists(Other, db_nodes, node()) andalso not filelib:is_file(Marker(node())) orelse Join()
end,
%% Mnesia gives each new schema a cookie, which all its nodes share. Starting Mnesia to ask for it would connect to them.
StoredCookie = fun() ->
    case dets:open_file(make_ref(), [{file, filename:join(Spool, "schema.DAT")}, {keypos, 2}, {access, read}, {repair, false}]) of
        {ok, Schema} ->
            Rows = dets:lookup(Schema, schema),
            ok = dets:close(Schema),
            [Cookie || is_list(Rows), {schema, schema, Definition} <- Rows, {cookie, Cookie} <- Definition];
        {error, _} -> []
    end
end,
case Command of
    %% A hidden connection does not make the two sides of a partition notice each other.
    "reaches" ->
        Connected = lists:member(Other, nodes(connected)),
        Connected orelse net_kernel:hidden_connect_node(Other) orelse
            Fail("cannot connect to ~s; check the network, and that both nodes have the same Erlang cookie", [Other]),
        Connected orelse erlang:disconnect_node(Other);
    %% Offline: like join, but the operator has accepted that the node's own rows are replaced.
    "rejoin" ->
        SameSpool(),
        RequirePeer(),
        global:sync(),
        Join();
    %% On a peer. leave_cluster is not used: since 26.04 it ends the node without storing undelivered messages, and may leave it in db_nodes.
    "leave" ->
        Serves(node()) orelse Fail("ejabberd is not started on ~s", [node()]),
        Lists(node(), running_db_nodes, Other) andalso begin catch Mark(Other), rpc:cast(Other, init, stop, []) end,
        Remove(node(), Other);
    %% Offline: whether the node may start on its own database.
    "standing" ->
        SameSpool(),
        Peers = [Node || Node <- mnesia:system_info(db_nodes) -- [node()], net_kernel:hidden_connect_node(Node), Lists(Node, running_db_nodes, Node)],
        Belongs = mnesia:system_info(use_dir) andalso case Peers of
            [] -> not filelib:is_file(Marker(node()));
            _ -> lists:all(fun(Node) -> Lists(Node, db_nodes, node()) end, Peers)
        end,
        Say("~s", [case Belongs of true -> member; false -> left end]);
    %% Offline: the Mnesia steps of join_cluster. A copy that was interrupted is repeated from the start.
    "join" ->
        SameSpool(),
        RequirePeer(),
        JoinUnlessMember();
    %% Offline: like join, but it changes nothing unless the peer still has the database that this node left. An interrupted copy leaves no cookie.
    "return" ->
        SameSpool(),
        RequirePeer(),
        Cookie = rpc:call(Other, mnesia, table_info, [schema, cookie], 10000),
        case StoredCookie() of
            [Cookie] -> JoinUnlessMember();
            [] -> Say("unproven", []);
            _ -> Fail("~s no longer has the database that this node left, and joining it would erase this node's tables; restore ~s, or abort and see rota recover", [Other, Other])
        end;
    "joined" ->
        Serves(node()) orelse Fail("ejabberd is not started on ~s", [node()]),
        [Lists(Node, Item, Listed) orelse Fail("~s does not have ~s in ~s", [Node, Listed, Item])
            || Item <- [db_nodes, running_db_nodes], {Node, Listed} <- [{node(), Other} | [{Each, node()} || Each <- Info(Other, running_db_nodes)]]],
        mnesia:table_info(schema, storage_type) =:= disc_copies orelse Fail("the schema of ~s is not on disk", [node()]),
        mnesia:wait_for_tables(mnesia:system_info(local_tables), 5000) =:= ok orelse Fail("~s has not loaded all tables", [node()]),
        file:delete(Marker(node()))
end.
