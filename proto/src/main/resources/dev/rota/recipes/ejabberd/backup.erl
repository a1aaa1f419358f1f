%% Reads back and restores Mnesia backups, and lists the node's other files. Bound: Command, File.
Rewrite = fun(Convert) ->
    case mnesia:traverse_backup(File, File ++ ".read", fun(Item, Count) -> {[Convert(Item)], Count + 1} end, 0) of
        {ok, _} -> File ++ ".read";
        {error, Why} -> Fail("cannot read the backup ~ts: ~0P", [File, Why, 12])
    end
end,
Types = [disc_only_copies, disc_copies, ram_copies],
%% A backup names all members. The restored node must start alone, with a copy of every table, so that the others can join it.
Alone = fun
    ({schema, db_nodes, _}) -> {schema, db_nodes, [node()]};
    ({schema, Table, Options}) when Table =/= version, Table =/= cookie ->
        Used = hd([Type || Type <- Types, proplists:get_value(Type, Options, []) =/= []]),
        {schema, Table, [case lists:member(Key, Types) of true -> {Key, [node() || Key =:= Used]}; false -> {Key, Value} end || {Key, Value} <- Options]};
    (Row) -> Row
end,
Includes = fun Read(Path) ->
    Named = case fast_yaml:decode_from_file(Path) of
        {ok, [Options]} when is_list(Options) -> lists:flatten([Value || {<<"include_config_file">>, Value} <- Options]);
        _ -> []
    end,
    [Path | lists:append([Read(case Entry of {Included, _} -> Included; _ -> Entry end) || Entry <- Named])]
end,
%% A node without a UTF-8 locale takes each character of a file name for one byte.
Native = fun(Name) -> unicode:characters_to_list(Name, file:native_name_encoding()) end,
case Command of
    "read" -> Rewrite(fun(Item) -> Item end);
    "files" ->
        {ok, [[Home] | _]} = init:get_argument(home),
        Certificates = [Match || [_ | _] = Patterns <- [ejabberd_option:certfiles()], Pattern <- Patterns,
            Match <- filelib:wildcard(Native(Pattern))],
        [Say("~ts", [Native(filename:absname(Path))]) || Path <- [filename:join(Home, ".erlang.cookie"), filename:join(Home, ".config/erlang/.erlang.cookie"),
            ext_mod:modules_dir(), ext_mod:config_dir(), filename:join(mnesia:system_info(directory), "acme")]
            ++ Includes(ejabberd_config:path()) ++ Certificates ++ [ejabberd_option:c2s_dhfile(), ejabberd_option:s2s_dhfile()],
            Path =/= undefined, filelib:is_file(Path)];
    %% Offline. Unlike ejabberdctl restore, a fallback replaces the whole database, schema included.
    "restore" ->
        Converted = Rewrite(Alone),
        %% The spool needs room for only two copies at a time.
        ok = file:delete(File),
        ok = mnesia:install_fallback(Converted, [{scope, local}]),
        ok = file:delete(Converted),
        ok = mnesia:start(),
        ok = mnesia:wait_for_tables(mnesia:system_info(tables), infinity),
        mnesia:system_info(db_nodes) =:= [node()] orelse Fail("the restored database has other members", []),
        Say("restored ~b tables", [length(mnesia:system_info(tables)) - 1]),
        stopped = mnesia:stop();
    %% Offline. File is a directory with the files of the node that stopped last, which can therefore start alone.
    "restore-files" ->
        Directory = mnesia:system_info(directory),
        [ok = file:delete(filename:join(Directory, Name)) || Name <- filelib:wildcard("*.{DAT,DCD,DCL,LOG,BUP}", Directory)],
        [ok = file:rename(filename:join(File, Name), filename:join(Directory, Name)) || Name <- filelib:wildcard("*", File)],
        Say("restored the files of the database", [])
end.
