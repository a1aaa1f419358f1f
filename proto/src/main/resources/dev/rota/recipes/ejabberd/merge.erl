%% Finds and returns the accounts, roster entries and offline messages that a restore has removed. Bound: Command, Work.
%% An item is {{Table, {User, Host}, Id}, Rows}. Each row is a map of its fields, because the copy is of another release.
Nouns = [{passwd, "account", "accounts"}, {roster, "roster entry", "roster entries"}, {offline_msg, "offline message", "offline messages"}],
Tables = [Table || {Table, _, _} <- Nouns],
Path = fun(Name) -> filename:join(Work, Name) end,
Count = fun(1, One, _) -> ["1 ", One]; (Number, _, Many) -> [integer_to_list(Number), " ", Many] end,
Counts = fun(Items) ->
    lists:join(", ", [Count(length([Key || {{Of, _, _} = Key, _} <- Items, Of =:= Table]), One, Many) || {Table, One, Many} <- Nouns])
end,
Save = fun(Changed, Items) ->
    ok = filelib:ensure_dir(Path("summary")),
    ok = file:write_file(Path("summary"), [Counts(Items),
        [[", and ", Count(Changed, "changed password or roster entry", "changed passwords or roster entries")] || Changed > 0]], [sync]),
    ok = file:write_file(Path("partial"), [term_to_binary({Changed, Items}) || Items =/= []], [sync]),
    ok = file:rename(Path("partial"), Path("remaining"))
end,
%% Since 25.03, an account has a row for each kind of password. Before 20.12, SCRAM was always SHA-1.
Identify = fun(Table, Fields, Record) ->
    case {Table, maps:from_list(lists:zip(Fields, tl(tuple_to_list(Record))))} of
        {passwd, #{us := Key, password := Stored}} ->
            Password = case Stored of {scram, StoredKey, ServerKey, Salt, Rounds} -> {scram, StoredKey, ServerKey, Salt, sha, Rounds}; _ -> Stored end,
            {{passwd, {element(1, Key), element(2, Key)}, account}, #{password => Password}};
        {roster, #{us := Account, jid := Contact} = Row} -> {{roster, Account, Contact}, Row};
        {offline_msg, #{us := Account, timestamp := Time, from := From} = Row} -> {{offline_msg, Account, {Time, From}}, Row};
        _ -> Fail("the table ~s has a record that Rota does not know: ~0p", [Table, Fields])
    end
end,

%% In a VM of its own. Mnesia opens a database only under its node's name, and would then look for the other members, so the files are read directly.
ReadLog = fun(File, Visit) ->
    filelib:is_file(File) andalso begin
        Log = make_ref(),
        element(1, disk_log:open([{name, Log}, {file, File}])) =/= error orelse Fail("cannot read ~ts", [filename:basename(File)]),
        (fun Read(Position) ->
            case disk_log:chunk(Log, Position) of
                eof -> disk_log:close(Log);
                {Next, [_ | _] = Terms} -> [Visit(Term) || Term <- Terms, element(1, Term) =/= log_header], Read(Next)
            end
        end)(start)
    end
end,
%% A table is a dets file, or a dump with its changes. The latest transactions are only in the database's log.
ReadTable = fun(Directory, Table, Options, Visit) ->
    File = fun(Name) -> filename:join(Directory, lists:concat(Name)) end,
    Rows = ets:new(rows, [proplists:get_value(type, Options), {keypos, 2}, public]),
    case {filelib:is_file(File([Table, ".DAT"])), filelib:is_file(File([Table, ".DCD"]))} of
        {true, _} -> {ok, Dets} = dets:open_file(File([Table, ".DAT"])), Rows = dets:to_ets(Dets, Rows), dets:close(Dets);
        {_, true} -> ReadLog(File([Table, ".DCD"]), fun(Record) -> ets:insert(Rows, Record) end);
        _ -> Fail("the node did not store the table ~s on its disk", [Table])
    end,
    Apply = fun
        ({{Of, _}, _, _}) when Of =/= Table -> true;
        ({_, Record, write}) -> ets:insert(Rows, Record);
        ({{_, Key}, _, delete}) -> ets:delete(Rows, Key);
        ({_, Record, delete_object}) -> ets:delete_object(Rows, Record);
        ({_, _, clear_table}) -> ets:delete_all_objects(Rows)
    end,
    ReadLog(File([Table, ".DCL"]), Apply),
    %% The record commit lists the changes of disc_copies and of disc_only_copies.
    Replay = fun(Entry) -> element(1, Entry) =:= commit andalso lists:foreach(Apply, element(5, Entry) ++ element(6, Entry)) end,
    [ReadLog(File([Log]), Replay) || Log <- ["PREVIOUS.LOG", "LATEST.LOG"]],
    Fields = proplists:get_value(attributes, Options),
    ets:foldl(fun(Record, _) -> Visit(Identify(Table, Fields, Record)) end, true, Rows),
    ets:delete(Rows)
end,
ReadFiles = fun(Directory, Visit) ->
    {ok, Schema} = dets:open_file(filename:join(Directory, "schema.DAT")),
    [ReadTable(Directory, Table, Options, Visit) || Table <- Tables, {schema, _, Options} <- dets:lookup(Schema, Table)],
    dets:close(Schema)
end,
ReadDump = fun(File, Visit) ->
    Next = fun
        ({schema, Table, [_ | _] = Options}, Fields) ->
            {[], maps:with(Tables, Fields#{Table => proplists:get_value(attributes, Options)})};
        (Record, Fields) ->
            Table = element(1, Record),
            tuple_size(Record) > 2 andalso maps:is_key(Table, Fields) andalso Visit(Identify(Table, maps:get(Table, Fields), Record)),
            {[], Fields}
    end,
    case mnesia:traverse_backup(File, mnesia_backup, none, read_only, Next, #{}) of
        {ok, _} -> ok;
        {error, Why} -> Fail("cannot read the restored backup: ~0P", [Why, 4])
    end
end,
Compare = fun() ->
    Missing = ets:new(missing, [duplicate_bag, public]),
    Changes = ets:new(changes, [public]),
    Continued = ets:new(continued, [public]),
    ReadFiles(Path("replaced"), fun(Row) -> ets:insert(Missing, Row) end),
    Subtract = fun({{Table, Owner, _} = Key, Old}) ->
        Rows = [maps:with(maps:keys(Old), Row) || {_, Row} <- ets:take(Missing, Key)],
        Table =/= passwd andalso lists:member(Old, Rows) andalso ets:insert(Continued, {Owner}),
        Rows =:= [] orelse lists:member(Old, Rows) orelse ets:insert(Changes, {Key})
    end,
    Dump = Path("restored/rota.backup"),
    case filelib:is_file(Dump) of true -> ReadDump(Dump, Subtract); false -> ReadFiles(Path("restored"), Subtract) end,
    Keys = lists:usort(ets:select(Missing, [{{'$1', '_'}, [], ['$1']}])),
    %% Unregistering deletes an account's rows. Without one from before, a new password may be a new owner's.
    MayHavePassed = fun(Account) -> ets:member(Changes, {passwd, Account, account}) andalso not ets:member(Continued, Account) end,
    Doubtful = fun
        ({roster, Account, {User, Host, _}}) -> MayHavePassed(Account) orelse MayHavePassed({User, Host});
        ({_, Account, _}) -> MayHavePassed(Account)
    end,
    Save(ets:info(Changes, size), [{Key, case Doubtful(Key) of true -> doubtful; false -> ets:lookup_element(Missing, Key, 2) end} || Key <- Keys])
end,

%% The rest runs on the serving node.
InMnesia = fun(Table, Host) ->
    lists:member(Host, ejabberd_option:hosts()) andalso case Table of
        passwd -> lists:member(mnesia, ejabberd_option:auth_method(Host));
        roster -> gen_mod:is_loaded(Host, mod_roster) andalso gen_mod:db_mod(Host, mod_roster) =:= mod_roster_mnesia;
        offline_msg -> gen_mod:is_loaded(Host, mod_offline) andalso gen_mod:db_mod(Host, mod_offline) =:= mod_offline_mnesia
    end
end,
KeyedByKind = fun() -> erlang:function_exported(ejabberd_auth_mnesia, try_register_multiple, 3) end,
Kind = fun({scram, _, _, _, Hash, _}) -> Hash; (Plain) when is_binary(Plain) -> plain; (_) -> unknown end,
%% An older release has room for one password. With a hash of another kind than its own, SCRAM logins fail.
ConvertAccount = fun({User, Host}, Passwords) ->
    Wanted = case ejabberd_auth:password_format(Host) of plain -> plain; scram -> ejabberd_option:auth_scram_hash(Host) end,
    OfKind = fun(Sought) -> [Password || Password <- Passwords, Kind(Password) =:= Sought] end,
    case {OfKind(unknown), KeyedByKind(), OfKind(Wanted), OfKind(plain)} of
        {[_ | _], _, _, _} -> "the password has an unknown format";
        {_, true, _, _} -> {ok, [{passwd, {User, Host, Kind(Password)}, Password} || Password <- Passwords]};
        {_, _, [Password | _], _} -> {ok, [{passwd, {User, Host}, Password}]};
        {_, _, _, [Plain | _]} -> {ok, [{passwd, {User, Host}, ejabberd_auth:password_to_scram(Host, Plain)}]};
        _ -> {ok, [{passwd, {User, Host}, hd(Passwords)}]}
    end
end,
%% 26.03 adds the field approved. Without it, the user is asked when the contact subscribes.
ConvertRow = fun(Table, Row) ->
    Fields = mnesia:table_info(Table, attributes),
    case (maps:keys(Row) -- [approved | Fields]) ++ (Fields -- maps:keys(Row)) of
        [] -> {ok, [list_to_tuple([Table | [maps:get(Field, Row) || Field <- Fields]])]};
        Others -> lists:flatten(io_lib:format("the releases differ in the fields ~0p of the table ~s", [Others, Table]))
    end
end,
Readable = fun(Packet) -> try xmpp:decode(Packet, <<"jabber:client">>, [ignore_els]), element(1, Packet) =:= xmlel catch _:_ -> false end end,
%% The records to write, or why there are none.
Convert = fun({{Table, {_, Host} = Account, _}, Rows}) ->
    case {InMnesia(Table, Host), Table} of
        _ when Rows =:= doubtful -> "the account's name may have passed to another person under the new release";
        {false, _} -> lists:flatten(io_lib:format("~ts does not use the Mnesia table ~s", [Host, Table]));
        {true, passwd} -> ConvertAccount(Account, [Password || #{password := Password} <- Rows]);
        {true, roster} -> ConvertRow(roster, hd(Rows));
        {true, offline_msg} ->
            case Readable(maps:get(packet, hd(Rows))) of true -> ConvertRow(offline_msg, hd(Rows)); false -> "this release cannot read the message" end
    end
end,
%% Whoever has registered a name since may be another person, and must get neither the messages nor the contacts of the first.
Taken = "the account's name has been registered again",
ReturnAccount = fun({User, Host}, Records, Exists) ->
    Keys = [{User, Host} | [{User, Host, Each} || Each <- [plain, sha, sha256, sha512]]],
    case [Record || Key <- Keys, Record <- mnesia:read(passwd, Key)] of
        [] when not Exists -> [mnesia:write(Record) || Record <- Records], returned;
        Current -> case Current -- Records of Current -> Taken; _ -> present end
    end
end,
ReturnRow = fun({Table, Account, Id} = Key, Record, Accounts) ->
    ContactTaken = Table =:= roster andalso maps:get({element(1, Id), element(2, Id)}, Accounts, other) =:= Taken,
    Fields = mnesia:table_info(Table, attributes),
    case maps:get(Account, Accounts) of
        [_ | _] = Why -> Why;
        _ when ContactTaken -> Taken;
        _ ->
            case [Row || Row <- mnesia:read(Table, element(2, Record)), element(1, Identify(Table, Fields, Row)) =:= Key] of
                [_ | _] -> present;
                [] ->
                    mnesia:write(Record),
                    %% A client that knows the current version would not fetch the roster again.
                    Table =:= roster andalso mnesia:delete({roster_version, Account}),
                    returned
            end
    end
end,
Merge = fun() ->
    Serves(node()) orelse Fail("ejabberd is not started on ~s", [node()]),
    erlang:function_exported(ejabberd_option, auth_scram_hash, 1) orelse Fail("cannot convert rows for a release before 20.12", []),
    {ok, Stored} = file:read_file(Path("mergeable")),
    {Changed, Items} = binary_to_term(Stored),
    Converted = [{Item, Convert(Item)} || Item <- Items],
    Exists = maps:from_list([{Account, lists:member(Host, ejabberd_option:hosts()) andalso ejabberd_auth:user_exists(User, Host) =:= true}
        || {User, Host} = Account <- lists:usort([Of || {{_, Of, _}, _} <- Items])]),
    Return = fun() ->
        [mnesia:write_lock_table(Table) || Table <- lists:usort([Of || {{{Of, _, _}, _}, {ok, _}} <- Converted])],
        New = [{Item, case Result of {ok, Records} -> ReturnAccount(Account, Records, maps:get(Account, Exists)); Why -> Why end}
            || {{{passwd, Account, _}, _} = Item, Result} <- Converted],
        Accounts = maps:merge(maps:map(fun(_, true) -> present; (_, false) -> "the account no longer exists" end, Exists),
            maps:from_list([{Account, Outcome} || {{{_, Account, _}, _}, Outcome} <- New])),
        New ++ [{Item, case Result of {ok, [Record]} -> ReturnRow(Key, Record, Accounts); Why -> Why end}
            || {{{Table, _, _} = Key, _} = Item, Result} <- Converted, Table =/= passwd]
    end,
    Outcomes = case mnesia:sync_transaction(Return) of
        {atomic, All} -> All;
        {aborted, Cause} -> Fail("Mnesia has refused the rows, so none was returned: ~0P", [Cause, 3])
    end,
    With = fun(Wanted) -> [Item || {Item, Outcome} <- Outcomes, Outcome =:= Wanted] end,
    [mnesia:dirty_update_counter(reg_users_counter, Host, 1) || {{passwd, {_, Host}, _}, _} <- With(returned)],
    ok = mnesia:sync_log(),
    Save(Changed, [Item || {Item, [_ | _]} <- Outcomes]),
    %% The nodes also cache that an account or a roster entry does not exist.
    With(returned) =:= [] orelse ejabberd_admin:clear_cache(),
    Left = [begin
        [{{_, {User, Host}, _}, _} | _] = Those = With(Why),
        io_lib:format("; left out ~ts, such as of ~ts@~ts, because ~ts", [Counts(Those), User, Host, Why])
    end || Why <- lists:usort([Outcome || {_, [_ | _] = Outcome} <- Outcomes])],
    Say("returned ~ts~ts~ts", [Counts(With(returned)), [["; the cluster already had ", Counts(With(present))] || With(present) =/= []], Left])
end,
case Command of "compare" -> Compare(); "merge" -> Merge() end.
