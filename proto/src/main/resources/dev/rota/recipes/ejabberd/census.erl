%% The census, from the configuration, counters and catalogues. Bound: Ignored (Mnesia tables whose copies may differ).
Hosts = lists:sort(ejabberd_option:hosts()),
Modules = [{Host, Module, Options} || Host <- Hosts, {Module, Options} <- gen_mod:loaded_modules_with_opts(Host)],
Methods = [{Host, Method} || Host <- Hosts, Method <- ejabberd_option:auth_method(Host)],
Domains = Hosts ++ [Domain || {_, _, #{hosts := _, host := _} = Options} <- Modules, Domain <- gen_mod:get_opt_hosts(Options)],
%% The configured listeners, because a drain closes them. Releases move Unix sockets, and STUN's port, which clients discover.
Listeners = [{[[integer_to_list(Port), "/"] || is_integer(Port), Module =/= ejabberd_stun] ++ atom_to_list(Transport), Module, Options}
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
Mnesia = [Table(true, atom_to_list(Name), "", integer_to_list(mnesia:table_info(Name, size)))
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
%% Each database is named after the first virtual host that uses it. A pool starts only with its first query, so the configuration decides.
Address = fun(Host) ->
    [case ejabberd_config:get_option({Key, Host}) of Text when is_binary(Text) -> binary:replace(Text, <<"@HOST@">>, Host); Other -> Other end
        || Key <- [sql_type, sql_server, sql_port, sql_username, sql_database]]
end,
SqlHosts = lists:usort([Host || {Host, sql} <- Methods] ++ [Host || {Host, _, #{db_type := sql}} <- Modules]),
Sql = [Table(Type =/= sqlite, binary_to_list(Name), [" in the database of ", Host], Rows)
    || {[Type | _], Host} <- lists:ukeysort(1, [{Address(Host), Host} || Host <- SqlHosts]), [Name, Rows] <- Estimates(Host, Type)],

Lines = [["host ", Host] || Host <- Hosts]
    ++ [["authentication ", atom_to_list(Method), " on ", Host] || {Host, Method} <- Methods]
    ++ [["module ", atom_to_list(Module)] || {_, Module, _} <- Modules]
    ++ if length(Modules) > 500 -> [["host-module *=", integer_to_list(length(Modules))]];
        true -> [["host-module ", atom_to_list(Module), " on ", Host] || length(Hosts) > 1, {Host, Module, _} <- Modules]
    end
    ++ [["domain ", Domain] || Domain <- Domains -- Hosts]
    ++ [["node: certificate ", Domain] || Domain <- Domains, ejabberd_pkix:get_certfile_no_default(Domain) =/= error]
    ++ [["node: listener ", atom_to_list(Module), " on ", Port] || {Port, Module, _} <- Listeners]
    ++ [["node: handler /", lists:join("/", Path), " on ", Port] || {Port, _, #{request_handlers := Handlers}} <- Listeners, {Path, _} <- Handlers]
    %% Every turn removes a member for a while, and a full stop all but one.
    ++ [["volatile: member ", atom_to_list(Node)] || Node <- mnesia:system_info(db_nodes)]
    ++ [["accounts on ", Host, "=", integer_to_list(ejabberd_auth_mnesia:count_users(Host, []))] || {Host, mnesia} <- Methods]
    ++ Mnesia ++ Sql,
Say("~ts", [lists:join("\n", lists:usort(lists:map(fun unicode:characters_to_binary/1, Lines)))]).
