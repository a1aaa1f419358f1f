%% Questions to the running node. Bound: Command, C2s (host:port that must accept connections, or "").
MnesiaState = fun() ->
    case mnesia:system_info(is_running) of
        yes ->
            case [Table || Table <- mnesia:system_info(local_tables), mnesia:table_info(Table, where_to_read) =:= nowhere] of
                [] -> "has loaded its tables";
                Tables -> io_lib:format("waits for ~b tables; members that are not connected: ~0p",
                    [length(Tables), mnesia:system_info(db_nodes) -- [node() | nodes()]])
            end;
        no -> "is stopped";
        Changing -> ["is ", atom_to_list(Changing)]
    end
end,
Serves(node()) orelse Fail("the Erlang VM ~s runs, but ejabberd is not started in it; Mnesia ~s", [node(), MnesiaState()]),
%% A reload overwrites even the options that only a restart activates, so configuration.erl needs them as they were first seen.
StartedWith = {rota_started_with, ejabberd_config:get_node_start()},
catch persistent_term:get(StartedWith, none) =:= none andalso persistent_term:put(StartedWith, ejabberd_config:get_option(yaml_config)),
Drained = persistent_term:get(rota_drained, false),
Listening = fun() ->
    Open = [Endpoint || {Endpoint, Pid, _, _} <- supervisor:which_children(ejabberd_listener), is_pid(Pid)],
    [Fail("the listener ~s on port ~0p is closed", [Module, element(1, Endpoint)])
        || {Endpoint, Module, _} <- ejabberd_option:listen(), not lists:member(Endpoint, Open)],
    C2s =:= "" orelse begin
        [Name, Port] = string:split(C2s, ":", trailing),
        Host = case inet:parse_address(string:trim(Name, both, "[]")) of {ok, Address} -> Address; _ -> Name end,
        case gen_tcp:connect(Host, list_to_integer(Port), [], 2000) of
            {ok, Socket} -> gen_tcp:close(Socket);
            {error, Why} -> Fail("~ts does not accept connections: ~ts", [C2s, inet:format_error(Why)])
        end
    end
end,
%% Opens an XMPP stream as a client does before it logs in.
OpenStream = fun(Port, Bound) ->
    Addresses = case Bound of {0, 0, 0, 0} -> [{127, 0, 0, 1}]; {0, 0, 0, 0, 0, 0, 0, 0} -> [{127, 0, 0, 1}, {0, 0, 0, 0, 0, 0, 0, 1}]; _ -> [Bound] end,
    lists:any(fun(Ip) ->
        case gen_tcp:connect(Ip, Port, [binary, {active, false}], 5000) of
            {ok, Client} ->
                gen_tcp:send(Client, ["<stream:stream xmlns='jabber:client' xmlns:stream='http://etherx.jabber.org/streams' version='1.0' to='",
                    hd(ejabberd_option:hosts()), "'>"]),
                Offered = (fun Read(Received) ->
                    binary:match(Received, <<"<stream:features">>) =/= nomatch orelse
                        case gen_tcp:recv(Client, 0, 10000) of {ok, More} -> Read(iolist_to_binary([Received, More])); _ -> false end
                end)(<<>>),
                gen_tcp:close(Client),
                Offered;
            {error, _} -> false
        end
    end, Addresses) orelse Fail("a client cannot open an XMPP stream on port ~b; see ejabberd's log", [Port])
end,
OccupiedRooms = fun() ->
    [[Room, "@", Service] || Host <- ejabberd_option:hosts(), gen_mod:is_loaded(Host, mod_muc),
        Service <- gen_mod:get_module_opt_hosts(Host, mod_muc), {Room, _, Pid} <- mod_muc:get_online_rooms(Service), node(Pid) =:= node(),
        (catch mod_muc_room:get_info(Pid)) =/= {ok, #{occupants_number => 0}}]
end,
case Command of
    "version" -> Say("~ts", [element(2, application:get_key(ejabberd, vsn))]);
    %% Both at once, because an observation runs a command only once for all queries that have it.
    "cluster" -> [Say("~ts", [Line]) || Line <- [element(2, application:get_key(ejabberd, vsn)) | mnesia:system_info(running_db_nodes)]];
    %% What ejabberdctl stop does, without the VM that it would start first. If it returned earlier, a unit's ExecStop would poll for seconds.
    "stop" ->
        {module, _} = code:ensure_loaded(ejabberd_admin),
        Stop = case erlang:function_exported(ejabberd_admin, stop, 0) of true -> fun ejabberd_admin:stop/0; false -> fun init:stop/0 end,
        Stop();
    "health" -> Drained orelse Listening();
    "listening" -> Listening();
    "stream" ->
        [OpenStream(Port, Ip) || {{Port, Ip, tcp}, ejabberd_c2s, Options} <- ejabberd_option:listen(), is_integer(Port),
            not maps:get(tls, Options, false), not maps:get(use_proxy_protocol, Options, false)];
    "installation" ->
        Say("erlang_node=~s~nspool=~ts~nconfig_file=~ts~nlog=~ts~ncode=~ts", [node(), mnesia:system_info(directory),
            filename:absname(ejabberd_config:path()), ejabberd_logger:get_log_path(), filename:dirname(filename:dirname(code:which(ejabberd)))]);
    "warnings" ->
        [Say("warning=~s is in the Mnesia schema but is stopped or not connected; no other node can leave or join until it is back or removed", [Node])
            || Node <- mnesia:system_info(db_nodes) -- mnesia:system_info(running_db_nodes)],
        [Say("warning=the occupants of ~b chat room(s), such as ~ts, must rejoin when this node stops",
            [length(Rooms), lists:join(", ", lists:sublist(Rooms, 3))]) || [_ | _] = Rooms <- [OccupiedRooms()]]
end.
