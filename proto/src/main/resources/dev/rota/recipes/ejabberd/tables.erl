%% Compares the copies of Mnesia's persistent tables while they are written to.
%% Bound: Command, Member (the node that is to leave), Ignored (table names).
Leaving = list_to_atom(Member),
Running = mnesia:system_info(running_db_nodes),
Remaining = Running -- [Leaving],
OnDisk = fun(Table) -> mnesia:table_info(Table, disc_copies) ++ mnesia:table_info(Table, disc_only_copies) end,
Holders = fun(Table) -> [Node || Node <- OnDisk(Table), lists:member(Node, mnesia:table_info(Table, active_replicas))] end,
%% caps_features is a cache that each node fills again.
{Local, Shared} = lists:partition(fun(Table) -> mnesia:table_info(Table, local_content) end,
    [Table || Table <- lists:sort(mnesia:system_info(tables)) -- [schema, caps_features], OnDisk(Table) =/= []]),
Compared = fun(Table) -> not lists:member(atom_to_list(Table), string:lexemes(Ignored, " ,")) end,
Call = fun(Node, Module, Function, Arguments) ->
    case rpc:call(Node, Module, Function, Arguments) of
        {badrpc, Why} -> Fail("cannot read the tables of ~s: ~0P", [Node, Why, 12]);
        Result -> Result
    end
end,
Size = fun(Node, Table) -> Call(Node, mnesia, table_info, [Table, size]) end,

%% The tables whose row counts stay apart. Under traffic, the ranges that the counts pass through overlap.
Uneven = fun Sample(Seen, Rounds) ->
    Counts = [{Table, [{Node, [Size(Node, Table) | Sizes]} || {Node, Sizes} <- Copies]} || {Table, Copies} <- Seen],
    case [Apart || {_, [_ | _] = Copies} = Apart <- Counts,
            lists:max([lists:min(Sizes) || {_, Sizes} <- Copies]) > lists:min([lists:max(Sizes) || {_, Sizes} <- Copies])] of
        Left when Left =:= []; Rounds =:= 0 -> [Table || {Table, _} <- Left];
        Left -> timer:sleep(50), Sample(Left, Rounds - 1)
    end
end,

%% A hash for each key, computed where the copy is. It is sent as source: a fun does not run on another Erlang release.
{ok, Tokens, _} = erl_scan:string("Store = case mnesia:table_info(T, storage_type) of disc_only_copies -> dets; _ -> ets end,
    #{} = Store:foldl(fun(R, M) -> K = element(2, R), M#{K => maps:get(K, M, 0) + erlang:phash2(R, 4294967296)} end, #{}, T)."),
{ok, Hashing} = erl_parse:parse_exprs(Tokens),
Hashes = fun(Node, Table) -> element(2, Call(Node, erl_eval, exprs, [Hashing, [{'T', Table}]])) end,
%% Two nodes write a user's last activity without a lock when a session moves, so only its key is compared.
Rows = fun
    (Node, last_activity, Key) -> [Key || _ <- Call(Node, mnesia, dirty_read, [last_activity, Key])];
    (Node, Table, Key) -> Call(Node, mnesia, dirty_read, [Table, Key])
end,
Lacking = fun(Node, Table, Key) -> Rows(Leaving, Table, Key) -- Rows(Node, Table, Key) end,
%% A row in transit arrives or changes. One that is still missing after three seconds would be lost.
Lasting = fun Recheck(Node, Table, Missing, Rounds) ->
    case [{Key, Still} || {Key, Was} <- Missing, [_ | _] = Still <- [Was -- (Was -- Lacking(Node, Table, Key))]] of
        Left when Left =:= []; Rounds =:= 0 -> lists:sum([length(Still) || {_, Still} <- Left]);
        Left -> timer:sleep(200), Recheck(Node, Table, Left, Rounds - 1)
    end
end,
Compare = fun(Table) ->
    Own = maps:to_list(Hashes(Leaving, Table)),
    [begin
        Other = Hashes(Node, Table),
        Lost = Lasting(Node, Table, [{Key, Lacking(Node, Table, Key)} || {Key, Hash} <- Own, maps:get(Key, Other, none) =/= Hash], 15),
        Lost =:= 0 orelse Fail("table ~s: ~b row(s) of ~s are missing or different on ~s, and would be lost", [Table, Lost, Leaving, Node])
    end || Own =/= [], Node <- Holders(Table) -- [Leaving]]
end,
Copy = fun(Table) ->
    lists:member(Leaving, Running) orelse Fail("the only copy of table ~s is on ~s, which does not run", [Table, Leaving]),
    Target = hd(Remaining),
    Change = case lists:member(Target, mnesia:table_info(Table, ram_copies)) of true -> change_table_copy_type; false -> add_table_copy end,
    case mnesia:Change(Table, Target, Call(Leaving, mnesia, table_info, [Table, storage_type])) of
        {atomic, ok} -> Say("copied table ~s to ~s: its only copy was on ~s", [Table, Target, Leaving]);
        {aborted, Why} -> Fail("cannot copy table ~s to ~s: ~0p", [Table, Target, Why])
    end,
    ok = Call(Target, mnesia, wait_for_tables, [[Table], infinity])
end,
RefuseLocal = fun() ->
    [Fail("table ~s has local content, which is lost when ~s leaves; export it, then add it to the parameter ignored_tables", [Table, Leaving])
        || Remaining =/= [], Table <- Local, Compared(Table), lists:member(Leaving, Holders(Table)), Size(Leaving, Table) > 0]
end,
Stopped = fun() -> mnesia:system_info(db_nodes) -- [Leaving | mnesia:system_info(running_db_nodes)] end,
Secure = fun() ->
    RefuseLocal(),
    Own = [Table || Remaining =/= [], Table <- Shared, lists:member(Leaving, OnDisk(Table))],
    [Copy(Table) || Table <- Own, Holders(Table) -- [Leaving] =:= []],
    [Compare(Table) || lists:member(Leaving, Running), Table <- Own, Compared(Table)]
end,
case Command of
    "sizes" ->
        Apart = Uneven([{Table, [{Node, []} || Node <- Holders(Table)]} || Table <- Shared, Compared(Table)], 20),
        [case lists:member(Table, Apart) of
            true -> Say("~s=~b rows", [Table, mnesia:table_info(Table, size)]);
            false -> Say("~s=as many rows as the others", [Table])
        end || Table <- Shared];
    "check" -> RefuseLocal();
    "drain" ->
        %% Mnesia changes its schema only while all nodes run, so this node could not join again.
        Remaining =:= [] orelse Eventually(10000, fun() -> Stopped() =:= [] end) orelse
            Fail("~s is in the Mnesia schema but does not run; start it, or remove it with ejabberdctl leave_cluster", [hd(Stopped())]),
        Secure();
    "leave" -> Secure();
    %% A release that failed to start may have created tables of its own. All older ones were secured in the turn's drain.
    "rollback" -> Serves(Leaving) andalso Secure()
end.
