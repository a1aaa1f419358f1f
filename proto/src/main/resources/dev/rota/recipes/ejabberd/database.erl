%% The part of database.sh that the running node evaluates. Bound: Say, Fail, Command, Apply and Backup ("yes" or "no"), Id (the
%% database for copy-sqlite), and Tables (patterns for the names of ejabberd's tables).
Option = fun(Key, Host) -> ejabberd_config:get_option({Key, Host}) end,
Type = fun(Host) -> case Option(sql_type, Host) of pgsql -> postgresql; Other -> Other end end,
%% The defaults lead to no database: for ODBC, sql_server must be a connection string.
NamesDatabase = fun(Host) -> {Type(Host), Option(sql_server, Host)} =/= {odbc, <<"localhost">>} end,
%% Read from the configuration, which is complete even while modules are starting. An SQL pool also counts: contributed modules
%% and session tables use one without a db_type. But a reload starts a pool for every new virtual host, even if it has no database.
Backends = fun(Host) ->
    [Method || Method <- Option(auth_method, Host), lists:member(Method, [mnesia, sql, ldap])]
        ++ [Backend || {_, #{db_type := Backend}, _} <- Option(modules, Host)]
        ++ [Option(oauth_db_type, global) || Host =:= ejabberd_config:get_myname()]
        ++ [sql || ejabberd_sql_sup:is_started(Host), NamesDatabase(Host)]
end,
Hosts = ejabberd_option:hosts(),
SqlHosts = [Host || Host <- Hosts, lists:member(sql, Backends(Host))],

%% Runs a query on all hosts in parallel. ejabberd itself would wait a minute for a database that is down.
QueryAll = fun(Targets, Sql, Millis) ->
    Deadline = erlang:monotonic_time(millisecond) + Millis,
    Queries = [{Host, spawn_monitor(fun() -> exit(catch ejabberd_sql:sql_query(Host, [Sql])) end)} || Host <- Targets],
    [receive {'DOWN', Monitor, _, _, Result} -> {Host, Result}
     after max(0, Deadline - erlang:monotonic_time(millisecond)) ->
         demonitor(Monitor, [flush]),
         exit(Pid, kill),
         {Host, timeout}
     end || {Host, {Pid, Monitor}} <- Queries]
end,

Text = fun(Key, Host, Default) -> case Option(Key, Host) of undefined -> Default; Value -> Value end end,
%% Database name, server, port and user. The sql_server of ODBC is left out because it may hold a password.
Address = fun(Host) ->
    case Type(Host) of
        sqlite -> [filename:absname(list_to_binary(ejabberd_sql:sqlite_file(Host))), "", "", ""];
        Server when Server =:= postgresql; Server =:= mysql ->
            [binary:replace(Text(sql_database, Host, <<"ejabberd">>), <<"@HOST@">>, Host, [global]),
             Option(sql_server, Host), integer_to_list(Option(sql_port, Host)), Option(sql_username, Host)];
        _ -> [Host, "", "", ""]
    end
end,
Credentials = fun(Host) ->
    Authority = Text(sql_ssl_cafile, Host, ""),
    Tls = case {Option(sql_ssl, Host), Option(sql_ssl_verify, Host) andalso Authority =/= ""} of
        {false, _} -> "off";
        {true, false} -> "on";
        {true, true} -> "verify"
    end,
    [Option(sql_password, Host), Tls, Authority, Text(sql_ssl_certfile, Host, "")]
end,
%% Names the dump file, so it must not change between releases of Rota.
Identify = fun(Host) ->
    <<Hash:64, _/binary>> = crypto:hash(sha256, lists:join(0, Address(Host))),
    lists:flatten(io_lib:format("~s-~16.16.0b", [Type(Host), Hash]))
end,
Databases = lists:ukeysort(1, [{Identify(Host), Host} || Host <- SqlHosts]),

%% Whether Mnesia, or the SQL database of one of these {Host, Backend}, has certain rows. Empty if a database does not answer.
Stored = fun(Places, Search, Sql) ->
    InMnesia = lists:keymember(mnesia, 2, Places) andalso mnesia:async_dirty(Search),
    InSql = [case Answer of {selected, _, Rows} -> Rows =/= []; _ -> unknown end
        || {_, Answer} <- QueryAll([Host || {_, Host} <- lists:ukeysort(1, [{Identify(H), H} || {H, sql} <- Places])], Sql, 5000)],
    case lists:member(true, [InMnesia | InSql]) of true -> [yes]; false -> [no || not lists:member(unknown, InSql)] end
end,
%% Whether a stored room has hats in the format that 25.10 converts.
OldHats = fun() ->
    Stored([{Host, Backend} || Host <- Hosts, {mod_muc, #{db_type := Backend}, _} <- Option(modules, Host)],
        fun() -> mnesia:foldl(fun({_, _, Options}, Found) -> Found orelse proplists:get_value(hats_users, Options, []) =/= [] end, false, muc_room) end,
        <<"SELECT name FROM muc_room WHERE opts LIKE '%{hats_users,[{%'">>)
end,
%% Whether an account has published with PEP: the host of such a node is the account. The virtual tree stores no nodes that could tell.
Pep = fun() ->
    Offers = [{Host, Backend, Tree} || Host <- Hosts,
        {mod_pubsub, #{db_type := Backend, nodetree := Tree, plugins := Plugins}, _} <- Option(modules, Host), lists:member(<<"pep">>, Plugins)],
    OfAccount = fun() -> setelement(2, mnesia:table_info(pubsub_node, wild_pattern), {{'_', '_', '_'}, '_'}) end,
    case lists:keymember(<<"virtual">>, 3, Offers) of
        true -> [yes];
        false -> Stored([{Host, Backend} || {Host, Backend, _} <- Offers],
            fun() -> mnesia:select(pubsub_node, [{OfAccount(), [], [true]}], 1, read) =/= '$end_of_table' end,
            <<"SELECT host FROM pubsub_node WHERE host LIKE '%@%' LIMIT 1">>)
    end
end,

Clustered = fun() -> length(mnesia:system_info(db_nodes)) > 1 end,

case Command of
    "facts" ->
        YesNo = fun(true) -> yes; (false) -> no end,
        Types = lists:usort(lists:map(Type, SqlHosts)),
        Unsupported = Types -- [postgresql, mysql, sqlite],
        Storage = lists:usort(Types ++ [Backend || Host <- Hosts, Backend <- Backends(Host), Backend =/= sql]),
        NotOwned = [Host || {Host, {selected, _, [_ | _]}} <- QueryAll(
            [H || {_, H} <- Databases, Type(H) =:= postgresql],
            iolist_to_binary(["SELECT 1 FROM pg_class WHERE relkind IN ('r', 'p') AND pg_table_is_visible(oid) AND NOT pg_has_role(relowner, 'USAGE')"
                " AND relname ~ '^(", lists:join("|", string:lexemes(Tables, " \n")), ")$'"]),
            1500)],
        Obstacles = ["the database type is not supported" || Unsupported =/= []]
            ++ ["the virtual hosts use different database types" || length(Types) > 1]
            ++ ["each node has its own SQLite file" || lists:member(sqlite, Types), Clustered()]
            ++ ["the database user does not own all tables" || NotOwned =/= []],
        Applies = Apply =:= "yes" andalso Obstacles =:= [],
        Say("storage=~s", [lists:join(",", lists:map(fun erlang:atom_to_list/1, Storage))]),
        Say("schema=~s", [case ejabberd_sql:use_new_schema() of true -> new; false -> default end]),
        %% As written in the file: the next release may have another default.
        Say("auto_schema=~s", [YesNo(not (lists:keymember(update_sql_schema, 1, Option(yaml_config, global))
            andalso Option(update_sql_schema, global) =:= false))]),
        Say("apply_sql=~s", [YesNo(Applies)]),
        %% Versions begin with a two-digit year and a month, which may lack its zero.
        {ok, Version} = application:get_key(ejabberd, vsn),
        Converted = re:run(Version, "^(25\\.1[0-2]|2[6-9]\\.|[3-9]\\d\\.)") =/= nomatch,
        [Say("old_hats=~s", [Found]) || Found <- case Converted of true -> [no]; false -> OldHats() end],
        [Say("pep=~s", [Found]) || Found <- Pep()],
        [Say("warning=apply_sql is ignored: ~s", [Obstacle]) || Apply =:= "yes", Obstacle <- Obstacles],
        [Say("warning=the PostgreSQL user of ~ts does not own all tables, so a rollback cannot restore the dump", [Host])
         || Backup =/= "no", Host <- NotOwned];
    %% The places other than the tables in SQL databases, which database.sh lists.
    "inventory" ->
        Modules = [Module || Host <- Hosts, Module <- Option(modules, Host)],
        Used = [Backend || Host <- Hosts, Backend <- [Option(sm_db_type, Host) | Backends(Host)]]
            ++ [Option(router_db_type, global) | [Backend || {_, #{ram_db_type := Backend}, _} <- Modules]]
            ++ [ldap || {mod_shared_roster_ldap, _, _} <- Modules],
        %% No table lists uploads, and a file never changes.
        Uploads = [case Options of
                       #{external_secret := <<>>, docroot := Directory} -> {left, Directory, "uploaded files, which never change"};
                       _ -> {left, "upload service", "uploaded files, which never change"}
                   end || {mod_http_upload, Options, _} <- Modules],
        Places = [{restored, "Mnesia", ""}] ++ Uploads
            ++ [{left, "Redis", "only sessions and routes"} || lists:member(redis, Used)]
            ++ [{foreign, "LDAP", "accounts and profiles"} || lists:member(ldap, Used)]
            ++ [{uncovered, "SQLite files", "all are backed up, but a rollback restores only one node's"}
                || {_, Host} <- Databases, Type(Host) =:= sqlite, Backup =/= "no", Clustered()],
        [Say("data=~s|~ts|~s", [State, Name, Detail]) || {State, Name, Detail} <- lists:usort(Places)];
    "health" ->
        [case Answer of
             {selected, _, [_]} -> ok;
             timeout -> Fail("the ~s database of ~ts does not answer", [Type(Host), Host]);
             _ -> Fail("the ~s database of ~ts does not answer: ~0P", [Type(Host), Host, Answer, 20])
         end || {Host, Answer} <- QueryAll(SqlHosts, <<"SELECT 1">>, 2500)];
    "connections" ->
        [Say("~s~s", [Key, [[":", base64:encode(iolist_to_binary(Field))] || Field <- Address(Host) ++ Credentials(Host)]])
         || {Key, Host} <- Databases];
    %% On ejabberd's own connection, so that its writes queue up. The read lock of another process would make them fail.
    "copy-sqlite" ->
        {_, Owner} = lists:keyfind(Id, 1, Databases),
        Copy = iolist_to_binary(["VACUUM INTO '", binary:replace(hd(Address(Owner)), <<"'">>, <<"''">>, [global]), ".rota-copy'"]),
        case ejabberd_sql:sql_bloc(Owner, fun() -> sqlite3:sql_exec_timeout(ejabberd_sql:sqlite_db(Owner), Copy, infinity) end) of
            {atomic, ok} -> ok;
            Failure -> Fail("cannot copy the SQLite database of ~ts: ~0P", [Owner, Failure, 20])
        end
end.
