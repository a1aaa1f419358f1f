%% The part of rehearsal.sh that the node or its copy evaluates. Bound: Command, Argument.
Option = fun(Key, Host) -> ejabberd_config:get_option({Key, Host}) end,
Hosts = fun() -> ejabberd_option:hosts() end,
Modules = fun() -> [{Host, Module, Options} || Host <- Hosts(), {Module, Options, _} <- Option(modules, Host)] end,
Native = fun(Name) -> unicode:characters_to_list(Name, file:native_name_encoding()) end,
Absolute = fun(Name) -> filename:absname(Native(Name)) end,
Below = fun(Directory, Path) -> lists:prefix(filename:split(Directory), filename:split(Path)) end,
Strings = fun
    Walk({Key, _}) when Key =:= sql_database; Key =:= accesslog -> [];
    Walk({_, Value}) -> Walk(Value);
    Walk(Values) when is_list(Values) -> lists:flatmap(Walk, Values);
    Walk(Value) when is_atom(Value) -> Walk(atom_to_binary(Value, utf8));
    Walk(Value) -> [Value || is_binary(Value), Value =/= <<>>]
end,

%% The directories that ejabberd writes to, and the files in them that the configuration names.
Files = fun() ->
    Spool = mnesia:system_info(directory),
    Log = Absolute(ejabberd_logger:get_log_path()),
    Written = lists:usort([filename:dirname(Absolute(File)) || File <- [Log]
        ++ [ejabberd_sql:sqlite_file(Host) || Host <- Hosts(), ejabberd_sql_sup:is_started(Host), Option(sql_type, Host) =:= sqlite]
        ++ [Access || {_, _, #{accesslog := Access}} <- Modules(), is_binary(Access)]]),
    Others = [Directory || Directory <- Written, not Below(Spool, Directory)],
    Say("log=~ts~ncode=~ts~nlibraries=~ts", [Log, filename:dirname(filename:dirname(code:which(ejabberd))), os:getenv("ERL_LIBS", "")]),
    Say("fact: rehearsal.host.node=~s", [lists:last(string:split(atom_to_list(node()), "@"))]),
    [Say("fact: rehearsal.mount.written-~b=~ts", [Number, Directory]) || {Number, Directory} <- lists:zip(lists:seq(1, length(Others)), Others)],
    [Say("replaced=~ts", [Directory]) || Directory <- [Spool | Others]],
    [Say("named=~ts", [Path]) || Path <- lists:usort(Written ++ [Absolute(Value) || Value <- Strings(Option(yaml_config, global)), is_list(Native(Value))]),
        lists:any(fun(Directory) -> Below(Directory, Path) end, [Spool | Others]), filelib:is_file(Path)]
end,

Services = fun() ->
    Methods = lists:usort([Method || Host <- Hosts(), Method <- Option(auth_method, Host)]),
    Ldap = lists:member(ldap, Methods) orelse
        lists:any(fun({_, Module, Options}) -> Module =:= mod_shared_roster_ldap orelse maps:get(db_type, Options, none) =:= ldap end, Modules()),
    Verifies = [Host || Host <- Hosts(), ejabberd_sql_sup:is_started(Host), Option(sql_ssl, Host), Option(sql_ssl_verify, Host)],
    [Say("redis=yes~nfact: rehearsal.left_out.redis=Redis: the copy kept its sessions and routes in Mnesia", []) || whereis(ejabberd_redis_sup) =/= undefined],
    [Say("sql_verify=yes~nfact: rehearsal.left_out.sql_verify=The database server's certificate: the copy did not verify it", []) || Verifies =/= []],
    [Say("fact: rehearsal.left_out.ldap=LDAP, which the copy cannot reach", []) || Ldap],
    Bound = [inet:ntoa(Ip) || {{Port, Ip, _}, _, _} <- ejabberd_option:listen(), is_integer(Port), lists:sum(tuple_to_list(Ip)) > 1, element(1, Ip) =/= 127],
    [Say("fact: rehearsal.host.listeners=~s", [lists:join(" ", lists:usort(Bound))]) || Bound =/= []]
end,

%% Answers the requests of ask_copy until the VM stops.
Serve = fun Loop() ->
    [Request, Part, Answer] = [filename:join(Argument, Name) || Name <- ["request", "answer.part", "answer"]],
    case file:read_file(Request) of
        {ok, Text} ->
            ok = file:delete(Request),
            {ok, Tokens, _} = erl_scan:string(unicode:characters_to_list(Text)),
            {ok, Expressions} = erl_parse:parse_exprs(Tokens),
            {ok, Output} = file:open(Part, [write]),
            {_, Monitor} = spawn_monitor(fun() -> group_leader(Output, self()), erl_eval:exprs(Expressions, []) end),
            receive {'DOWN', Monitor, _, _, _} -> ok end,
            ok = file:close(Output),
            ok = file:rename(Part, Answer);
        {error, enoent} -> timer:sleep(50)
    end,
    Loop()
end,

%% Tables in memory count too: all nodes share their records.
Schema = fun() ->
    Offline = mnesia:system_info(is_running) =:= no,
    ok = mnesia:start(),
    mnesia:system_info(use_dir) orelse Fail("the copy has no Mnesia database in ~ts", [mnesia:system_info(directory)]),
    [Say("table\tmnesia\t~s~nrecord\tmnesia\t~s\t~s", [Table, Table, lists:join(",",
        [io_lib:format("~w", [Name]) || Name <- [mnesia:table_info(Table, record_name) | mnesia:table_info(Table, attributes)]])])
        || Table <- lists:sort(mnesia:system_info(tables)) -- [schema]],
    Offline andalso mnesia:stop()
end,

%% Uses a new account as a client would, so that the roster, the archive and the offline store are written to.
RoundTrip = fun(Host) ->
    User = <<"rota-rehearsal-", (integer_to_binary(erlang:system_time(millisecond)))/binary>>,
    Password = base64:encode(crypto:strong_rand_bytes(18)),
    Route = fun(Name, Type, Content) ->
        ejabberd_router:route(xmpp:decode(fxml_stream:parse_element(iolist_to_binary(["<", Name, " xmlns='jabber:client' id='rota' type='", Type,
            "' from='", User, "@", Host, "/rota' to='", User, "@", Host, "'>", Content, "</", Name, ">"]))))
    end,
    case ejabberd_auth:try_register(User, Host, Password) of
        ok -> ok;
        Error -> Fail("cannot register an account on ~ts: ~0p", [Host, Error])
    end,
    ejabberd_admin:clear_cache(),
    ejabberd_auth:check_password(User, <<>>, Host, Password) orelse Fail("the password of a new account on ~ts is refused", [Host]),
    Route("iq", "set", "<query xmlns='jabber:iq:roster'><item jid='contact@rehearsal.invalid'/></query>"),
    Route("iq", "set", "<prefs xmlns='urn:xmpp:mam:2' default='always'><always/><never/></prefs>"),
    Route("message", "chat", "<body>rehearsal</body>"),
    ejabberd_auth:remove_user(User, Host),
    Say("registered an account on ~ts, checked its password and sent it a message", [Host])
end,

case Command of
    "describe" -> Services(), Files();
    "touch" -> file:write_file(Argument, "");
    "serve" -> Serve();
    "schema" -> Schema();
    %% The schema's comparison covers the tables.
    "census" ->
        [Say("host ~ts", [Host]) || Host <- Hosts()],
        [Say("~s on ~ts", [Module, Host]) || Host <- Hosts(), Module <- gen_mod:loaded_modules(Host)],
        [Say("listener on port ~b", [Port]) || {{Port, _, _}, Pid, _, _} <- supervisor:which_children(ejabberd_listener), is_integer(Port), is_pid(Pid)],
        [Say("accounts of ~ts=~b", [Host, ejabberd_auth:count_users(Host)]) || Host <- Hosts(), Option(auth_method, Host) -- [mnesia, sql] =:= []];
    "started" ->
        case mnesia:wait_for_tables(mnesia:system_info(tables), 60000) of
            ok -> ok;
            Missing -> Fail("not all Mnesia tables are loaded: ~0p", [Missing])
        end,
        [Fail("the module ~s is not started on ~ts", [Module, Host]) || {Host, Module, _} <- Modules(), not gen_mod:is_loaded(Host, Module)],
        Say("~b tables are loaded and ~b modules are started", [length(mnesia:system_info(tables)) - 1, length(Modules())]);
    "round-trip" ->
        ejabberd_logger:set(warning),
        %% Other methods depend on a service outside the sandbox, or have no accounts.
        {Own, Other} = lists:partition(fun(Host) -> lists:member(Option(auth_method, Host) -- [anonymous], [[mnesia], [sql]]) end, Hosts()),
        lists:foreach(RoundTrip, Own),
        [Say("fact: rehearsal.left_out.accounts=Logins on ~ts, whose accounts are not only in Mnesia or only in SQL", [lists:join(", ", lists:sublist(Other, 5))])
            || Other =/= []],
        logger_std_h:filesync(default);
    "stop" -> init:stop()
end.
