%% Lists the configuration, compares it with the running node, and reloads it. Follows written.erl.
%% Bound: Command, Changed (one path on each line), Spool.
%% In the form in which the agent names it.
Absolute = fun(Name) ->
    filename:join(lists:reverse(lists:foldl(fun("..", [_, _ | _] = Parts) -> tl(Parts); (Part, Parts) -> [Part | Parts] end, [],
        filename:split(filename:absname(unicode:characters_to_list(Text(Name), file:native_name_encoding()))))))
end,
Expand = fun(Patterns) -> lists:flatmap(fun filelib:wildcard/1, Patterns) end,
Edited = string:lexemes(Changed, "\n"),

Written = ReadWritten(),
Includes = fun Read(Path) ->
    [Absolute(Path) | [File || {ok, [Options]} <- [fast_yaml:decode_from_file(Path)], Entry <- All(<<"include_config_file">>, Options),
        File <- Read(case Entry of {Included, _} -> Included; _ -> Entry end)]]
end,
Files = lists:flatmap(Includes, Roots) ++ [Absolute(Directory ++ Pattern)
    || Directory <- [ext_mod:config_dir(), ext_mod:modules_dir() ++ "/*/conf"], Pattern <- ["/*.yml", "/*.yaml"]],
Keywords = All(define_keyword, Written)
    ++ [{'CONFIG_PATH', filename:dirname(hd(Roots))}, {'DATABASE_PATH', Spool}, {'HOME', os:getenv("HOME", "")}],
Resolve = fun(Path) ->
    Absolute(lists:foldl(fun({Key, Value}, Name) -> string:replace(Name, ["@", Text(Key), "@"], Text(Value), all) end, Text(Path), Keywords))
end,
%% The certfile of these listeners joins the common store. Other listeners read theirs directly.
{Common, Separate} = lists:partition(fun({Module, _}) -> lists:member(Module, [<<"ejabberd_c2s">>, <<"ejabberd_s2s_in">>, <<"ejabberd_http">>]) end,
    [{Text(Module), Resolve(Path)} || {listen, [_ | _] = Listeners} <- Written, Listener <- Listeners,
        Module <- All(module, Listener), Path <- All(certfile, Listener)]),
Certfiles = [Path || {_, Path} <- Common] ++ [Resolve(Path) || Options <- [Written | [Own || {_, Own} <- All(host_config, Written)]],
    Key <- [certfiles, domain_certfile, c2s_certfile, s2s_certfile], Path <- All(Key, Options)],

%% The certificates and keys in these files. pkix cannot decode its own store, where keys have the wrong label.
Content = fun(Paths) ->
    lists:usort(lists:flatmap(fun(Path) ->
        try {ok, Pem} = file:read_file(Path), [_ | _] = [Der || {Type, Der, _} <- public_key:pem_decode(Pem), Type =/= 'EcpkParameters', Type =/= 'DHParameter']
        catch error:_ -> [{unreadable, Path}]
        end
    end, Paths))
end,
Stored = fun() -> Content(lists:usort([Path || {_, Paths} <- pkix:get_certfiles(), Path <- tuple_to_list(Paths), Path =/= undefined])) end,
Acme = fun() -> Expand([Absolute(filename:join(mnesia:system_info(directory), "acme/live/*"))]) end,
Listening = fun() -> [Listener || not persistent_term:get(rota_drained, false), Listener <- ejabberd_option:listen()] end,
%% A reload reports success even if a module or a listener has failed.
Failed = fun() ->
    Open = [Endpoint || {Endpoint, Pid, _, _} <- supervisor:which_children(ejabberd_listener), is_pid(Pid)],
    lists:usort([["module ", Text(Module)] || Host <- ejabberd_option:hosts(), Running <- [gen_mod:loaded_modules_with_opts(Host)],
        {Module, Options, _} <- ejabberd_option:modules(Host), not lists:member({Module, Options}, Running)])
        ++ [io_lib:format("the listener on port ~0p", [Port]) || {{Port, _, _} = Endpoint, _, _} <- Listening(), not lists:member(Endpoint, Open)]
end,

%% Rooms keep these from their own start, and a module does not move its data to another backend.
KeptByProcesses = fun(Module, Option) ->
    lists:member(Option, [<<"db_type">>, <<"ram_db_type">>]) orelse
        (Module =:= <<"mod_muc">> andalso re:run(Option, "^(access(_admin|_create|_persistent|_mam|_register)?|history_size|room_shaper|queue_type)$") =/= nomatch)
end,
%% Each option as {Name, Place, Value}.
Settings = fun Flatten(Place, Options) ->
    lists:flatmap(fun
        ({Key, Hosts}) when Key =:= host_config; Key =:= append_host_config -> lists:append([Flatten({Key, Host}, Own) || {Host, Own} <- Hosts]);
        ({modules, Modules}) -> [{["module ", Text(Module)], Place, Own} || {Module, Own} <- Modules]
            ++ [{["module ", Text(Module), " option ", Text(Option)], Place, Value} || {Module, Own} <- Modules, is_list(Own), {Option, Value} <- Own,
                KeptByProcesses(Text(Module), Text(Option))];
        ({Key, Value}) -> [{Text(Key), Place, Value}]
    end, Options)
end,
Unquoted = fun Plain([_ | _] = List) -> lists:map(Plain, List); Plain({Key, Value}) -> {Text(Key), Plain(Value)}; Plain(Value) -> Text(Value) end,
Differing = fun(Same, Same) -> []; (One, Other) ->
    [Left, Right] = [[{Name, Place, Unquoted(Value)} || {Name, Place, Value} <- Settings(global, Options)] || Options <- [One, Other]],
    lists:usort([Name || {Name, _, _} <- (Left -- Right) ++ (Right -- Left)])
end,
%% A reload stores these options, but keeps the connections, programs, tables and log handlers that they configure.
NeedsRestart = fun(Name) ->
    re:run(Name, ["^((sql|redis)_(?!pool_size|query_timeout)|new_sql_schema|default_(ram_)?db|(sm|router|oauth)_db_type|cluster_|queue_dir",
        "|module .* option |extauth_program|extauth_pool_name|ext_api_http_pool_size|rest_proxy",
        ["|log_rotate_|log_burst_" || not erlang:function_exported(ejabberd_logger, config_reloaded, 0)], ")"]) =/= nomatch
end,
%% A reload can start or stop a whole module, whatever its options are.
Stays = fun(["module ", Module | _], Options) -> lists:keymember(["module ", Module], 1, Settings(global, Options)); (_, _) -> true end,

Close = fun(Module, {ok, Socket}) -> Module:close(Socket); (_, Error) -> Error end,
%% The node tries the ports itself, because only it has the capabilities and the network of its unit.
UnusablePorts = fun() ->
    Held = [{Port, Transport} || {{Port, _, Transport}, _, _} <- ejabberd_option:listen(), persistent_term:get(rota_drained, false)]
        ++ [{Port, Transport} || {{Port, _, Transport}, Pid, _, _} <- supervisor:which_children(ejabberd_listener), is_pid(Pid)],
    [io_lib:format("port ~b (~s)", [Port, inet:format_error(Why)])
        || {listen, [_ | _] = Listeners} <- Written, Listener <- Listeners, Port <- All(port, Listener), is_integer(Port),
            Transport <- [binary_to_atom(Text(proplists:get_value(transport, Listener, tcp)), utf8)], not lists:member({Port, Transport}, Held),
            {ok, Ip} <- [inet:parse_address(unicode:characters_to_list(Text(proplists:get_value(ip, Listener, <<"0.0.0.0">>))))],
            {error, Why} <- [case Transport of
                udp -> Close(gen_udp, gen_udp:open(Port, [{ip, Ip}]));
                _ -> Close(gen_tcp, gen_tcp:listen(Port, [{ip, Ip}, {reuseaddr, true}]))
            end]]
end,

%% The certificate that a client gets for a name. The connection does not leave the host.
Served = fun(Port, Ip, Direct, Name) ->
    Host = hd(ejabberd_option:hosts()),
    {ok, Tcp} = lists:foldl(fun(_, {ok, _} = Opened) -> Opened; (Address, _) -> gen_tcp:connect(Address, Port, [binary, {active, false}], 2000) end,
        none, case lists:sum(tuple_to_list(Ip)) of 0 -> [{127, 0, 0, 1}, {0, 0, 0, 0, 0, 0, 0, 1}]; _ -> [Ip] end),
    Await = fun Read(Expected, Received) ->
        re:run(Received, Expected) =/= nomatch orelse begin {ok, More} = gen_tcp:recv(Tcp, 0, 3000), Read(Expected, [Received, More]) end
    end,
    try
        [begin ok = gen_tcp:send(Tcp, Request), Await(Expected, []) end || not Direct, {Request, Expected} <- [
            {["<stream:stream xmlns='jabber:client' xmlns:stream='http://etherx.jabber.org/streams' version='1.0' to='", Host, "'>"], "</stream:features>"},
            {"<starttls xmlns='urn:ietf:params:xml:ns:xmpp-tls'/>", "<proceed[^>]*>"}]],
        {ok, Tls} = ssl:connect(Tcp, [{verify, verify_none}, {reuse_sessions, false}, {server_name_indication, binary_to_list(Name)}], 4000),
        {ok, Der} = ssl:peercert(Tls),
        ssl:close(Tls),
        Der
    after gen_tcp:close(Tcp)
    end
end,

%% The first virtual host, and other names that have a certificate.
Names = fun() ->
    [First | _] = Hosts = ejabberd_option:hosts(),
    [First | lists:sublist([Name || Name <- lists:usort(Hosts ++ ejabberd_router:get_all_routes()) -- [First],
        re:run(Name, "^[a-z0-9.-]+$") =/= nomatch, ejabberd_pkix:get_certfile_no_default(Name) =/= error], 10)]
end,

case Command of
    "list" ->
        [Say("file=~ts", [Path]) || Path <- Files],
        [Say("certificate=~ts", [lists:join("|", Group)]) || [_ | _] = Group <- [Certfiles | [[Path] || {_, Path} <- Separate]]];
    %% One unusable file or port keeps ejabberd from starting. Prints the changed files that are not certificates.
    "usable" ->
        [Fail("ejabberd cannot listen on ~ts", [lists:join(", ", Ports)]) || whereis(ejabberd_listener) =/= undefined, [_ | _] = Ports <- [UnusablePorts()]],
        Pems = Expand(Certfiles) ++ [Path || {_, Path} <- Separate],
        %% Only the node itself has the groups and mounts of its unit.
        [Fail("ejabberd cannot use ~ts: ~ts", [Path, pkix:format_error(Why)])
            || Path <- Pems, whereis(ejabberd_pkix) =/= undefined orelse lists:member(Path, Edited), {false, Why} <- [pkix:is_pem_file(Path)]],
        [Say("~ts", [Path]) || Path <- Edited -- Pems];
    "files" -> [Say("~ts", [Path]) || Path <- Expand(Files ++ Certfiles) ++ [Path || {_, Path} <- Separate]];
    "status" ->
        Types = maps:from_list([{'_', econf:any()} | [{Key, ejabberd_options:opt_type(Key)} || Key <- [hosts, loglevel, version]]]),
        Wanted = Accepted(ejabberd_config_transformer:map_reduce(econf:group_dups(Accepted(econf:validate(econf:options(Types, []), Written))))),
        Loaded = ejabberd_config:get_option(yaml_config),
        Started = persistent_term:get({rota_started_with, ejabberd_config:get_node_start()}, Loaded),
        Restart = [Name || Name <- Differing(Wanted, Started), NeedsRestart(Name), Stays(Name, Wanted), Stays(Name, Started)],
        Reload = (Differing(Wanted, Loaded) -- Restart) ++ Failed(),
        InUse = Stored(),
        Offered = Content(Expand(Certfiles) ++ Acme()),
        Outdated = ["certfiles" || not ordsets:is_subset(InUse, Offered)] ++ [["the certificate on port ", integer_to_list(Port)]
            || Edited =/= [], InUse =/= [], ordsets:is_subset(InUse, Offered), {{Port, Ip, tcp}, ejabberd_c2s, Options} <- Listening(), is_integer(Port),
                not maps:get(use_proxy_protocol, Options, false), lists:member(true, maps:values(maps:with([tls, starttls, starttls_required], Options))),
                lists:any(fun(Name) -> not lists:member(catch Served(Port, Ip, maps:get(tls, Options, false), Name), InUse) end, Names())],
        [Say("restart=~ts", [Name]) || Name <- Restart],
        [Say("reload=~ts", [Name]) || Name <- Reload ++ Outdated],
        Removed = [Path || Path <- Edited, not filelib:is_file(Path), lists:member(filename:extension(Path), [".yml", ".yaml", ".pem"])],
        [Say("active=~ts", [Path]) || Path <- Edited, not lists:keymember(Path, 2, Separate), case lists:member(Path, Expand(Certfiles)) of
            true -> Outdated =:= [] andalso ordsets:is_subset(Content([Path]), InUse);
            false -> Restart ++ Reload ++ Outdated =:= [] andalso lists:member(Path, Files ++ Removed)
        end];
    %% The store never drops a file that is no longer configured, and reads one again only if its time is later, which a restored link's is not.
    "reload" ->
        Known = [Path || Der <- Stored(), {ok, #{files := Places}} <- [catch pkix:get_cert_info(public_key:pkix_decode_cert(Der, otp))], {Path, _} <- Places],
        Automatic = Acme(),
        Domains = fun() -> [Domain || {Domain, _} <- pkix:get_certfiles()] end,
        Earlier = Domains() ++ ejabberd_router:get_all_routes(),
        [pkix:del_file(Path) || Path <- Known ++ Expand(Certfiles), not lists:member(Absolute(Path), Automatic)],
        case ejabberd_config:reload() of ok -> ok; Error -> Accepted(Error) end,
        %% The TLS driver keeps a name that only the old certificate had, with a file that is gone, and prefers it to a wildcard.
        [fast_tls:delete_certfile(Domain) || Domain <- lists:usort(Earlier) -- Domains()],
        fast_tls:clear_cache(),
        [Fail("ejabberd could not activate ~ts", [lists:join(", ", Parts)]) || [_ | _] = Parts <- [Failed()]]
end.
