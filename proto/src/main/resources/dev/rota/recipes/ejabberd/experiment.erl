%% Writes, reads and lists data on a rehearsal's copy, to compare two releases. Bound: Command, Name (of the writes, or the file for the rows).
Hosts = ejabberd_option:hosts(),
%% Other methods depend on a service outside the sandbox.
Host = case [Each || Each <- Hosts, lists:member(ejabberd_option:auth_method(Each) -- [anonymous], [[mnesia], [sql]])] of
    [First | _] -> First;
    [] -> Fail("no virtual host has its accounts only in Mnesia or only in SQL", [])
end,
User = unicode:characters_to_binary(["rota-rehearsal-", Name]),
Password = <<"Rehearsal-Only-4711">>,
Has = fun(Module) -> gen_mod:is_loaded(Host, Module) end,
Services = [hd(gen_mod:get_module_opt_hosts(Host, mod_muc)) || Has(mod_muc)],
Stanza = fun(Kind, Type, From, To, Content) ->
    xmpp:decode(fxml_stream:parse_element(iolist_to_binary(["<", Kind, " xmlns='jabber:client' id='rota' type='", Type, "' from='", From, "' to='", To, "'>",
        Content, "</", Kind, ">"])))
end,
Bare = [User, "@", Host],
ejabberd_logger:set(warning),

%% Creates the room unless it exists, and has it stored again.
StoreRoom = fun(Room, Service) ->
    is_list(mod_muc:restore_room(Host, Service, Room)) orelse mod_muc_admin:create_room_with_opts(Room, Service, Host, [{<<"persistent">>, <<"true">>}]),
    mod_muc_admin:change_room_option(Room, Service, <<"title">>, User)
end,
Write = fun() ->
    case ejabberd_auth:try_register(User, Host, Password) of
        ok -> ok;
        Error -> Fail("cannot register an account on ~ts: ~0p", [Host, Error])
    end,
    [ejabberd_router:route(Stanza("iq", "set", [Bare, "/rota"], Bare, Query)) || Query <- [
        "<query xmlns='jabber:iq:roster'><item jid='contact@rehearsal.invalid'/></query>",
        "<prefs xmlns='urn:xmpp:mam:2' default='always'><always/><never/></prefs>",
        "<vCard xmlns='vcard-temp'><FN>Rehearsal</FN></vCard>"]],
    ejabberd_router:route(Stanza("message", "chat", ["sender@", Host, "/rota"], Bare, "<body>rehearsal</body>")),
    %% Administrative commands pass internal records, so the common room is changed only while one node runs.
    [StoreRoom(Room, Service) || Service <- Services, Room <- [User | [<<"rota-rehearsal">> || mnesia:system_info(db_nodes) =:= [node()]]]],
    mnesia:sync_log()
end,

Read = fun() ->
    ejabberd_admin:clear_cache(),
    Jid = jid:make(User, Host),
    Show = fun(What, Query) -> Say("~s: ~0P", [What, try Query() catch _:Reason -> Fail("~s: the query fails: ~0P", [What, Reason, 6]) end, 6]) end,
    ejabberd_auth:check_password(User, <<>>, Host, Password) orelse Fail("~s refuses the password of the account ~ts", [node(), User]),
    [Show("roster items", fun() -> length([mod_roster:encode_item(Item) || Item <- mod_roster:get_roster(User, Host)]) end) || Has(mod_roster)],
    [Show("vCards", fun() -> length(mod_vcard:get_vcard(User, Host)) end) || Has(mod_vcard)],
    [Show("offline messages", fun() -> length(mod_offline:get_offline_els(User, Host)) end) || Has(mod_offline)],
    [Show("archived messages", fun() -> length(element(1, mod_mam:select(Host, Jid, Jid, [], undefined, chat, all))) end) || Has(mod_mam)],
    [begin
        Show("the room is stored", fun() -> proplists:get_value(title, mod_muc:restore_room(Host, Service, User)) =:= User end),
        Self = self(),
        ejabberd_router:route_iq(Stanza("iq", "get", Host, [User, "@", Service], "<query xmlns='http://jabber.org/protocol/disco#info'/>"),
            fun(Reply) -> Self ! {reply, Reply} end),
        Show("the room's answer", fun() -> receive {reply, Iq} -> xmpp:get_type(Iq) after 20000 -> none end end)
    end || Service <- Services],
    logger_std_h:filesync(default)
end,

%% Each option of a room is a row, because releases add options that older ones ignore.
Rows = fun() ->
    {ok, File} = file:open(Name, [write, raw, delayed_write]),
    Row = fun(Table, Term) -> ok = file:write(File, [Table, $\t, integer_to_list(erlang:phash2(Term, 1 bsl 32)), $\n]) end,
    Room = fun(Key, Options) -> [Row(["muc_room.", atom_to_list(Option)], {Key, Value}) || {Option, Value} <- Options, Option =/= hibernation_time] end,
    [mnesia:async_dirty(fun() -> mnesia:foldl(fun
        ({muc_room, Key, Options}, _) -> Room(Key, Options);
        (Record, _) -> Row(atom_to_list(Table), Record)
    end, ok, Table) end) || Table <- mnesia:system_info(tables) -- [schema, caps_features, pubsub_index], mnesia:table_info(Table, storage_type) =/= ram_copies],
    [begin
        {selected, _, Stored} = ejabberd_sql:sql_query(Each, [<<"SELECT name, host, opts FROM muc_room">>]),
        [Room({RoomName, Service}, ejabberd_sql:decode_term(Options)) || [RoomName, Service, Options] <- Stored]
    end || Each <- Hosts, gen_mod:is_loaded(Each, mod_muc), gen_mod:db_mod(Each, mod_muc) =:= mod_muc_sql],
    ok = file:close(File)
end,

case Command of
    "write" -> Write();
    "read" -> Read();
    "rows" -> Rows()
end.
