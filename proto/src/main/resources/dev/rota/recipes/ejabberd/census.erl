%% The census, from the configuration, counters and catalogues. Follows written.erl. Bound: Ignored (Mnesia tables whose copies may differ).
Hosts = lists:sort(ejabberd_option:hosts()),
Modules = [{Host, Module, Options} || Host <- Hosts, {Module, Options} <- gen_mod:loaded_modules_with_opts(Host)],
Methods = [{Host, Method} || Host <- Hosts, Method <- ejabberd_option:auth_method(Host)],
%% What the operator has taken out of the files is meant to go, so it is not compared. Files that cannot be read remove nothing.
Written = try ReadWritten() catch _:_ -> unknown end,
Named = fun(Host) -> lists:member(Host, [jid:nameprep(Text(Name)) || Name <- All(hosts, Written) ++ All(host, Written)]) end,
%% A virtual host's own value replaces the common one, and append_host_config adds to it.
Option = fun(Host, Key) ->
    Own = fun(Section) -> [Value || {Name, Options} <- All(Section, Written), jid:nameprep(Text(Name)) =:= Host, Value <- All(Key, Options)] end,
    case Own(host_config) of [] -> All(Key, Written); Replaced -> Replaced end ++ Own(append_host_config)
end,
Plain = fun Flat(List) when is_list(List) -> lists:map(Flat, List); Flat({Key, Value}) -> {Text(Key), Flat(Value)}; Flat(Value) -> Text(Value) end,
%% Releases translate what is written, so only a difference from what the node has read shows an edit.
Read = case catch ejabberd_config:get_option(yaml_config) of Loaded when is_list(Loaded) -> Loaded; _ -> unknown end,
Listen = fun(Options) -> [lists:sort(Plain(Listener)) || {listen, Listeners} <- Options, Listener <- Listeners] end,
Known = is_list(Written) andalso is_list(Read),
HostStays = fun(Host) -> not Known orelse Named(Host) end,
ModuleStays = fun(Host, Module) ->
    HostStays(Host) andalso (not Known orelse lists:keymember(Text(Module), 1, Plain(Option(Host, modules))))
end,
%% ejabberd accepts the old names of two methods.
CurrentName = fun(<<"internal">>) -> <<"mnesia">>; (<<"odbc">>) -> <<"sql">>; (Name) -> Name end,
MethodStays = fun(Host, Method) ->
    Listed = lists:map(CurrentName, Plain(Option(Host, auth_method))),
    HostStays(Host) andalso (not Known orelse Listed =:= [] orelse lists:member(Text(Method), Listed))
end,
ListenerStays = fun(Port) ->
    not Known orelse lists:all(fun(Listener) -> lists:member(Listener, Listen(Written)) end,
        [Listener || Listener <- Listen(Read), lists:member({<<"port">>, Port}, Listener)])
end,
%% A module's domain goes with the module, or with an edit of its options.
DomainStays = fun(Host, Module) ->
    Of = fun(Modules) -> [lists:sort([Pair || {Key, _} = Pair <- Own, lists:member(Key, [<<"host">>, <<"hosts">>])])
        || {Name, Own} <- Plain(Modules), Name =:= Text(Module), is_list(Own)] end,
    ModuleStays(Host, Module) andalso (not Known orelse Of(All(modules, Written)) =:= Of(All(modules, Read)))
end,
%% No other node is a control for such an item.
Unless = fun(Stays) -> ["node, volatile: " || not Stays] end,
Domains = [{Domain, DomainStays(Host, Module)} || {Host, Module, #{hosts := _, host := _} = Own} <- Modules, Domain <- gen_mod:get_opt_hosts(Own)],
%% The configured listeners, because a drain closes them. Releases move Unix sockets, and STUN's port, which clients discover.
Listeners = [{[[integer_to_list(Port), "/"] || is_integer(Port), Module =/= ejabberd_stun] ++ atom_to_list(Transport), Module, Options, ListenerStays(Port)}
    || {{Port, _, Transport}, Module, Options} <- ejabberd_option:listen()],

%% Queues, caches, tokens and sessions, which ordinary use empties.
Passing = string:lexemes("offline_msg spool caps_features roster_version motd motd_users oauth_token mod_auth_fast invite_token push_session"
    " mqtt_pub sm route bosh proxy65 carboncopy muc_online_room muc_online_users", " "),
Table = fun(Shared, Name, Place, Rows) ->
    [case {Name, Shared} of
        {"users", true} -> "accounts";
        {"muc_room", true} -> "rooms";
        _ -> [["node, " || not Shared], ["volatile, " || lists:member(Name, Passing)], "versioned: table ", Name]
    end, Place, "=", Rows]
end,
%% The smoke tests add a few rows for a moment. In a table that has no others, their removal would look like a loss.
Few = 200,
Size = fun(Name) ->
    case {lists:member(Name, [roster, archive_msg, archive_prefs, muc_room, privacy, vcard, vcard_search]), mnesia:table_info(Name, size)} of
        {true, Total} when Total < Few ->
            length([Row || Row <- mnesia:dirty_match_object(Name, mnesia:table_info(Name, wild_pattern)),
                binary:match(term_to_binary(element(2, Row)), <<"rota-test-">>) =:= nomatch]);
        {_, Total} -> Total
    end
end,
Mnesia = [Table(true, atom_to_list(Name), "", integer_to_list(Size(Name)))
    || Name <- mnesia:system_info(local_tables) -- [schema], mnesia:table_info(Name, storage_type) =/= ram_copies,
        not lists:member(atom_to_list(Name), string:lexemes(Ignored, " ,"))],

Select = fun(Host, Query) ->
    case ejabberd_sql:sql_query(Host, [iolist_to_binary(Query)]) of
        {selected, _, Rows} -> Rows;
        Failure -> Fail("cannot list the SQL tables of ~ts: ~0P", [Host, Failure, 12])
    end
end,
Estimates = fun
    (Host, pgsql) -> Select(Host, "SELECT relname::text, greatest(reltuples::bigint, pg_stat_get_live_tuples(oid))::text FROM pg_class"
        " WHERE relkind IN ('r', 'p') AND NOT relispartition AND relnamespace IN (SELECT oid FROM pg_namespace WHERE nspname = ANY (current_schemas(false)))");
    (Host, mysql) -> Select(Host, "SELECT table_name, CAST(COALESCE(table_rows, 0) AS CHAR) FROM information_schema.tables"
        " WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE'");
    %% SQLite keeps no estimate. The highest row id costs one look-up.
    (Host, sqlite) -> [[Name | hd(Select(Host, ["SELECT coalesce(max(rowid), 0) FROM \"", Name, "\""]))]
        || [Name] <- Select(Host, "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite%' AND sql NOT LIKE '%WITHOUT ROWID%'")];
    (_, _) -> []
end,
Tested = #{<<"rosterusers">> => "jid", <<"rostergroups">> => "jid", <<"archive">> => "username", <<"archive_prefs">> => "username", <<"muc_room">> => "name",
    <<"privacy_list">> => "username", <<"privacy_default_list">> => "username", <<"privacy_list_data">> => "value", <<"vcard">> => "username", <<"vcard_search">> => "username"},
WithoutTests = fun
    (Host, Name, Estimate) when is_map_key(Name, Tested) ->
        [[Counted]] = Select(Host, ["SELECT count(*) FROM (SELECT 1 AS one FROM ", Name, " WHERE ", maps:get(Name, Tested),
            " NOT LIKE 'rota-test-%' LIMIT ", integer_to_list(Few), ") AS few"]),
        case binary_to_integer(Counted) of Few -> integer_to_list(max(Few, binary_to_integer(Estimate))); _ -> Counted end;
    (_, _, Estimate) -> Estimate
end,
%% Each database is named after the first virtual host that uses it. A pool starts only with its first query, so the configuration decides.
Address = fun(Host) ->
    [case ejabberd_config:get_option({Key, Host}) of Value when is_binary(Value) -> binary:replace(Value, <<"@HOST@">>, Host); Other -> Other end
        || Key <- [sql_type, sql_server, sql_port, sql_username, sql_database]]
end,
SqlHosts = lists:usort([Host || {Host, sql} <- Methods] ++ [Host || {Host, _, #{db_type := sql}} <- Modules]),
Sql = [Table(Type =/= sqlite, binary_to_list(Name), [" in the database of ", Host], WithoutTests(Host, Name, Rows))
    || {[Type | _], Host} <- lists:ukeysort(1, [{Address(Host), Host} || Host <- SqlHosts]), [Name, Rows] <- Estimates(Host, Type)],

%% ejabberd does not start if a configured module fails, so one that is gone after an upgrade was dropped by the release.
Marks = fun(Mark, Stays) -> [["node, volatile, " || not Stays], Mark, ": "] end,
Lines = [[Unless(HostStays(Host)), "host ", Host] || Host <- Hosts]
    ++ [[Unless(MethodStays(Host, Method)), "authentication ", atom_to_list(Method), " on ", Host] || {Host, Method} <- Methods]
    ++ [[Marks("versioned", lists:any(fun(Host) -> ModuleStays(Host, Module) end, Hosts)), "module ", atom_to_list(Module)]
        || Module <- lists:usort([Name || {_, Name, _} <- Modules])]
    ++ if length(Modules) > 500 -> [[Unless(lists:all(HostStays, Hosts)), "host-module *=", integer_to_list(length(Modules))]];
        true -> [[Marks("versioned", ModuleStays(Host, Module)), "host-module ", atom_to_list(Module), " on ", Host]
            || length(Hosts) > 1, {Host, Module, _} <- Modules]
    end
    ++ [[Unless(Stays), "domain ", Domain] || {Domain, Stays} <- Domains, not lists:member(Domain, Hosts)]
    ++ [[Marks("node", Stays), "certificate ", Domain] || {Domain, Stays} <- [{Host, HostStays(Host)} || Host <- Hosts] ++ Domains,
        ejabberd_pkix:get_certfile_no_default(Domain) =/= error]
    ++ [[Marks("node", Stays), "listener ", atom_to_list(Module), " on ", Port] || {Port, Module, _, Stays} <- Listeners]
    ++ [[Marks("node", Stays), "handler /", lists:join("/", Path), " on ", Port]
        || {Port, _, #{request_handlers := Handlers}, Stays} <- Listeners, {Path, _} <- Handlers]
    %% Every turn removes a member for a while, and a full stop all but one.
    ++ [["volatile: member ", atom_to_list(Node)] || Node <- mnesia:system_info(db_nodes)]
    ++ [[Unless(MethodStays(Host, mnesia)), "accounts on ", Host, "=", integer_to_list(ejabberd_auth_mnesia:count_users(Host, []))] || {Host, mnesia} <- Methods]
    ++ Mnesia ++ Sql,
Say("~ts", [lists:join("\n", lists:usort(lists:map(fun unicode:characters_to_binary/1, Lines)))]).
