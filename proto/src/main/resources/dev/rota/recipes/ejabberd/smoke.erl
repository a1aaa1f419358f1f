%% Reads a few stored accounts, rosters and rooms through this node's backends, which bypasses the caches. Says each kind that fails.
%% The keys come from the tables themselves: a release does not list rows whose format it does not know.
Keys = fun(Table) ->
    (fun Walk(Key, Left) when Key =:= '$end_of_table'; Left =:= 0 -> [];
        %% A key that was just deleted has no successor.
        Walk(Key, Left) -> [Key | Walk(try mnesia:dirty_next(Table, Key) catch exit:{aborted, _} -> '$end_of_table' end, Left - 1)]
    end)(mnesia:dirty_first(Table), 5)
end,
Select = fun(Host, Columns, Table) ->
    Query = case ejabberd_option:sql_type(Host) of
        mssql -> ["SELECT TOP 5 ", Columns, " FROM ", Table];
        _ -> ["SELECT ", Columns, " FROM ", Table, " LIMIT 5"]
    end,
    {selected, _, Rows} = ejabberd_sql:sql_query(Host, [iolist_to_binary(Query)]),
    Rows
end,
Backends = fun(Host, Module) -> [gen_mod:db_mod(Host, Module) || gen_mod:is_loaded(Host, Module)] end,

%% Clients delete rows meanwhile, so only one that is listed again counts.
Each = fun(List, Readable, Message) ->
    [Fail(Message, [Name, Domain]) || {_, Name, Domain} = Row <- List(), not Readable(Row), lists:member(Row, List())]
end,
%% The login tests of all nodes add and remove theirs at any time.
WithoutTests = fun(Rows) -> [Row || {_, Name, _} = Row <- Rows, string:prefix(Name, "rota-test-") =:= nomatch] end,

Accounts = fun(Host) ->
    Each(fun() -> lists:flatmap(fun
        (mnesia) -> [{ejabberd_auth_mnesia, element(1, Key), element(2, Key)} || Key <- Keys(passwd)];
        (sql) ->
            Select(Host, "username", "users"),
            [{ejabberd_auth_sql, Name, Host} || {Name, _} <- ejabberd_auth_sql:get_users(Host, [{limit, 5}, {offset, 0}])];
        (_) -> []
    end, ejabberd_option:auth_method(Host)) end,
    fun({Backend, User, Server}) ->
        case Backend:get_password(User, Server) of
            {ok, _} -> true;
            {_, {ok, Passwords}} -> Passwords =/= [];
            _ -> false
        end
    end, "the stored account ~ts@~ts cannot be read, so it cannot log in")
end,
Rosters = fun(Host) ->
    Each(fun() -> WithoutTests([{Backend, User, Server} || Backend <- Backends(Host, mod_roster), {User, Server} <- case Backend of
        mod_roster_mnesia -> [{element(1, Key), element(2, Key)} || Key <- Keys(roster)];
        mod_roster_sql -> [{Name, Host} || [Name] <- Select(Host, "username", "rosterusers")];
        _ -> []
    end]) end,
    fun({Backend, User, Server}) ->
        case Backend:get_roster(User, Server) of
            {ok, Items} when Items =/= []; Backend =:= mod_roster_sql -> is_list([mod_roster:encode_item(Item) || Item <- lists:sublist(Items, 5)]);
            _ -> false
        end
    end, "the stored roster of ~ts@~ts cannot be read")
end,
Rooms = fun(Host) ->
    Each(fun() -> WithoutTests([{Backend, Room, Service} || Backend <- Backends(Host, mod_muc), {Room, Service} <- case Backend of
        mod_muc_mnesia -> Keys(muc_room);
        mod_muc_sql -> lists:map(fun erlang:list_to_tuple/1, Select(Host, "name, host", "muc_room"));
        _ -> []
    end]) end,
    fun({Backend, Room, Service}) -> is_list(Backend:restore_room(Host, Service, Room)) end,
    "the stored room ~ts@~ts cannot be read")
end,
%% An error's term may contain a row, so only its tag is shown.
[try lists:foreach(Read, lists:sublist(ejabberd_option:hosts(), 10))
catch
    throw:{rota, Message} -> Say("failed: ~s: ~ts", [Kind, Message]);
    _:Reason -> Say("failed: ~s: they cannot be read (~0P); see ejabberd's log", [Kind, Reason, 2])
end || {Kind, Read} <- [{accounts, Accounts}, {rosters, Rosters}, {rooms, Rooms}]],
FlushLog().
