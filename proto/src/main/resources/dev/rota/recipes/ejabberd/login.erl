%% Does what users do on this node, and says each part that fails: logs in with each password mechanism, exchanges messages through this
%% node and up to three others, and uses the modules that are on, as far as the access rules allow. Follows partner.erl.
%% Everything that it stores is removed again, and has "rota-test-" in its key, which the census leaves out.
Began = erlang:monotonic_time(millisecond),

Item = fun(Title, Test) ->
    try
        case get(failed) =:= true andalso erlang:monotonic_time(millisecond) - Began > 6000 of
            true -> Say("failed: time limit: no time was left after the other failures", []), false;
            false -> Test()
        end
    catch Class:Reason ->
        put(failed, true),
        Say("failed: ~s: ~ts", [Title, case {Class, Reason} of {throw, {rota, Why}} -> Why; _ -> io_lib:format("~0P", [Reason, 3]) end]),
        false
    end
end,

FromPeers = fun(Client, Address, Type, To) ->
    {Before, After} = lists:splitwith(fun(Node) -> Node < node() end, lists:sort(mnesia:system_info(running_db_nodes) -- [node()])),
    [begin
        %% An error is logged on the node of the group leader, and must stay on the peer.
        Call = fun(Module, Function, Arguments) ->
            Leader = group_leader(),
            [group_leader(Theirs, self()) || Theirs <- [rpc:call(Peer, erlang, whereis, [init], 2000)], is_pid(Theirs)],
            try rpc:call(Peer, Module, Function, Arguments, 2000) after group_leader(Leader, self()) end
        end,
        {_, _, Resource} = jid:tolower(jid:decode(Address)),
        Eventually(2000, fun() ->
            case To of
                Address -> is_pid(Call(ejabberd_sm, get_session_pid, [User, Host, Resource]));
                _ -> (catch lists:keymember(Resource, 2, Call(ejabberd_sm, get_user_present_resources, [User, Host]))) =:= true
            end
        end),
        %% The peer may run a release with other records, so it makes them itself.
        Xml = string:replace(iolist_to_binary(Message(Type, To, "peer")), " to=", [" from='", Address, "' to="]),
        Call(ejabberd_router, route, [Call(xmpp, decode, [fxml_stream:parse_element(iolist_to_binary(Xml))])]),
        Expect(Client, [Body("peer")], ["a message from ", atom_to_list(Peer)])
    end || Peer <- lists:sublist(After ++ Before, 3), Serves(Peer)]
end,

Absent = fun() -> ejabberd_sm:get_user_present_resources(User, Host) =:= [] end,
Offline = fun(Client, Address) ->
    Route(fun erlang:apply/3, Message("chat", Bare, "first")),
    Send(Client, Message("chat", Bare, "second")),
    Settle(Client, Address),
    Send(Client, "<presence/>"),
    Require(Expect(Client, [Nonce], "the messages that were sent while it was offline"), [Body("first"), "<delay"],
        "the first of two offline messages was lost, changed or overtaken"),
    Expect(Client, [Body("second")], "the second of two offline messages"),
    true
end,

Roster = fun(Client) ->
    Query = fun(Type, Content, What) -> Ask(Client, Type, "", ["<query xmlns='jabber:iq:roster'>", Content, "</query>"], What) end,
    Contact = ["jid='rota-test-contact@", Host, "'"],
    Listed = fun() -> Query("get", "", "its roster") end,
    Listed(),
    Allows(Setting(mod_roster, access, all)) andalso begin
        try
            Query("set", ["<item ", Contact, " name='", Nonce, "'><group>rota-test-group</group></item>"], "a contact added"),
            Expect(Client, ["<iq", "type='set'", Contact, Nonce], "the roster push for a new contact"),
            Added = Listed(),
            lists:all(fun(Part) -> Contains(Added, Part) end, [Contact, Nonce, "rota-test-group"])
                orelse Fail("the roster lacks a new contact, its name or its group", [])
        after Query("set", ["<item ", Contact, " subscription='remove'/>"], "a contact removed")
        end,
        Contains(Listed(), Contact) andalso Fail("the roster still has a removed contact", [])
    end
end,

Page = fun(Client, Archive, Filter, Range) ->
    Ask(Client, "set", Archive, ["<query xmlns='urn:xmpp:mam:2'>", Filter, "<set xmlns='http://jabber.org/protocol/rsm'>", Range, "</set></query>"],
        "an answer from the archive")
end,
Search = fun(Client, Archive) -> Page(Client, Archive, "", "<max>30</max><before/>") end,
Archived = fun(Client, Tag, What) -> Expect(Client, ["<result", Body(Tag)], [What, " from the archive"]) end,
SearchActivates = Setting(mod_mam, request_activates_archiving, false),
%% Whether the account's messages are archived from now on.
StartArchive = fun(Client) ->
    Own andalso case {Setting(mod_mam, default, never), Allows(Setting(mod_mam, access_preferences, all))} of
        {always, _} -> SearchActivates andalso is_binary(Search(Client, "")), true;
        {_, true} -> is_binary(Ask(Client, "set", "", "<prefs xmlns='urn:xmpp:mam:2' default='always'/>", "its archive turned on"));
        _ -> false
    end
end,
Archive = fun(Client, Address, Expected) ->
    Expected =/= [] andalso begin
        Send(Client, Message("chat", Host, "sent")),
        Settle(Client, Address),
        Route(fun erlang:apply/3, Message("chat", Address, "received")),
        Settle(Client, Address)
    end,
    Search(Client, ""),
    Found = [Archived(Client, Tag, What) || {Tag, What} <- Expected],
    %% A client catches up from the last message that it knows, and shows one conversation at a time.
    Found =/= [] andalso begin
        put(Client, {[], element(2, get(Client))}),
        Page(Client, "", "", ["<max>30</max><after>", hd(Capture(hd(Found), "<result[^>]* id='([^']*)")), "</after>"]),
        Archived(Client, "received", "the messages after a known one"),
        Stanza(Client, ["<result", Body("sent")], 0) =:= none orelse Fail("the archive repeats a message that the client knows", []),
        Page(Client, "", ["<x xmlns='jabber:x:data' type='submit'><field var='FORM_TYPE'><value>urn:xmpp:mam:2</value></field><field var='with'><value>",
            Host, "</value></field></x>"], "<max>30</max>"),
        Archived(Client, "sent", "one conversation")
    end
end,

%% The name is the same in every run, which therefore destroys what an interrupted one has left. A room runs on the node that creates it.
RoomName = iolist_to_binary(["rota-test-", Hex(binary:part(erlang:md5([atom_to_list(node()), Bare]), 0, 5))]),
Service = case catch gen_mod:get_module_opt_hosts(Host, mod_muc) of [Main | _] -> Main; _ -> none end,
%% Newer releases let each service have its own settings.
RoomSetting = fun(Key, Default) ->
    try gen_mod:get_module_option_append(Host, Service, mod_muc_opt, Key) catch _:_ -> Setting(mod_muc, Key, Default) end
end,
RoomDefaults = RoomSetting(default_room_options, []),
RoomDefault = fun(Key) -> proplists:get_value(Key, RoomDefaults) =:= true end,
MayCreateRoom = fun() ->
    On(mod_muc) andalso Allows(RoomSetting(access, all)) andalso Allows(RoomSetting(access_create, all))
        andalso byte_size(RoomName) =< RoomSetting(max_room_id, infinity)
        andalso re:run(RoomName, RoomSetting(regexp_room_id, <<>>)) =/= nomatch
        %% Its log files would stay.
        andalso not (On(mod_muc_log) andalso RoomDefault(logging))
end,
%% Other defaults may keep a stranger out, or restrict what it may do.
OpenToAll = lists:all(fun({Key, _}) -> lists:member(Key, [mam, persistent, public, public_list, anonymous, allow_subscription, lang, title]) end, RoomDefaults)
    andalso RoomSetting(min_message_interval, 0) + RoomSetting(min_presence_interval, 0) == 0
    andalso lists:all(fun(Shaper) -> RoomSetting(Shaper, none) =:= none end, [user_message_shaper, user_presence_shaper, room_shaper]),
Room = fun({Client, _} = Mine, Other, Guest) ->
    Address = [RoomName, "@", Service],
    Join = fun(Session, Nick) ->
        Send(Session, ["<presence to='", Address, "/", Nick, Nonce, "'><x xmlns='http://jabber.org/protocol/muc'><password>",
            fxml:crypt(proplists:get_value(password, RoomDefaults, <<>>)), "</password></x></presence>"]),
        Expect(Session, ["<presence", ["from='", Address, "/", Nick, Nonce, "'"]], "into a room")
    end,
    try
        Join(Client, "a"),
        Other =:= Client orelse Join(Other, "b"),
        Send(Client, Message("groupchat", Address, "room")),
        [Expect(Session, [Body("room")], "a message in a room") || Session <- lists:usort([Client, Other])],
        On(mod_mam) andalso RoomDefault(mam) andalso begin Search(Client, Address), Archived(Client, "room", "a room's message") end,
        Guest =/= none andalso OpenToAll andalso Participant(Address, Mine, Guest, Join)
    after
        Destroyed = catch Ask(Client, "set", Address, "<query xmlns='http://jabber.org/protocol/muc#owner'><destroy/></query>", "its room destroyed"),
        put(destroyed, Destroyed),
        %% Only an owner can destroy a room, so the archive is not that of a user's room.
        is_binary(Destroyed) andalso On(mod_mam) andalso (catch mod_mam:remove_room(Host, RoomName, Service))
    end,
    is_binary(get(destroyed)) orelse throw(get(destroyed))
end,

%% What clients ask for after a login. None of it stores anything.
Requests = [
    {mod_blocking, "get", "", "<blocklist xmlns='urn:xmpp:blocking'/>"},
    {mod_disco, "get", Host, "<query xmlns='http://jabber.org/protocol/disco#info'/>"},
    {mod_ping, "get", Host, "<ping xmlns='urn:xmpp:ping'/>"},
    {mod_private, "get", "", "<query xmlns='jabber:iq:private'><storage xmlns='storage:bookmarks'/></query>"},
    {mod_vcard, "get", "", "<vCard xmlns='vcard-temp'/>"}],

%% A slow traffic shaper would use up the time limit.
{_, Delay} = ejabberd_shaper:update(ejabberd_shaper:new(ejabberd_shaper:match(Host, maps:get(shaper, Options, none), Me)), 8000),
HasPartner = Own andalso ejabberd_auth:check_password(Partner, <<>>, Host, Secret) =:= true
    andalso not (On(mod_block_strangers) andalso not Setting(mod_block_strangers, allow_local_users, true)),
WithPartner = fun(Mechanism, Mine, Second, {Other, OtherAddress} = Theirs) ->
    Send(Other, "<presence/>"),
    Settle(Other, OtherAddress),
    MaySubscribe = On(mod_roster) andalso Allows(Setting(mod_roster, access, all)) andalso Setting(mod_pres_counter, count, 5) >= 5,
    [Item(Title, Test) || {Title, true, Test} <- [
        {"contacts", MaySubscribe, fun() -> Contacts(Mine, Theirs) end},
        {"two users", true, fun() -> Chat(Mine, Theirs) end},
        {"carbons", On(mod_carboncopy) andalso Second =/= Mine, fun() -> Carbons(Mine, Second, Theirs) end},
        {"profile", On(mod_vcard) andalso lists:member(Setting(mod_vcard, db_type, none), [mnesia, sql]), fun() -> Profile(Theirs) end},
        {"blocking", On(mod_blocking), fun() -> Blocking(Mine, Theirs) end},
        {"resumption", On(mod_stream_mgmt) andalso Second =/= Mine, fun() -> Resumption(Mechanism, Mine) end}]]
end,
%% With a second session, or the same one if the account may have only one.
Together = fun(Mechanism, {Client, _} = Mine, {Other, OtherAddress} = Second, WasOffline) ->
    Other =:= Client orelse Item("presence", fun() ->
        Send(Other, "<presence/>"),
        Expect(Client, ["<presence", ["from='", OtherAddress, "'"]], "the presence of its second session"),
        Settle(Other, OtherAddress),
        WasOffline andalso Stanza(Other, [Body("first")], 0) =/= none andalso Fail("an offline message was delivered again", [])
    end),
    Item("chat", fun() -> Send(Client, Message("chat", OtherAddress, "chat")), Expect(Other, [Body("chat")], "a chat message") end),
    InRoom = fun(Guest) -> MayCreateRoom() andalso Item("room", fun() -> Room(Mine, Other, Guest) end) end,
    case HasPartner andalso Delay < 2000 of
        true -> InSession(Partner, Mechanism, fun(Guest, Address) -> WithPartner(Mechanism, Mine, Second, {Guest, Address}), InRoom({Guest, Address}) end);
        false -> InRoom(none)
    end
end,
Use = fun(Mechanism, Client, Address) ->
    Settle(Client, Address),
    FromPeers(Client, Address, "headline", Address),
    Archives = On(mod_mam) andalso Item("archive", fun() -> StartArchive(Client) end),
    %% Another client of the account would get the messages at once.
    TestsOffline = On(mod_offline) andalso Eventually(300, Absent),
    WasOffline = TestsOffline andalso Item("offline messages", fun() -> Offline(Client, Address) end),
    WasOffline orelse Send(Client, "<presence/>"),
    Own andalso Item("chat", fun() -> Settle(Client, Address), FromPeers(Client, Address, "chat", Bare) end),
    On(mod_roster) andalso Item("roster", fun() -> Roster(Client) end),
    case ejabberd_shaper:match(Host, max_user_sessions, Me) of
        1 -> Together(Mechanism, {Client, Address}, {Client, Address}, WasOffline);
        _ -> InSession(User, Mechanism, fun(Other, OtherAddress) -> Together(Mechanism, {Client, Address}, {Other, OtherAddress}, WasOffline) end)
    end,
    Expected = [{"sent", "a sent message"}, {"received", "a received message"} | [{"first", "an offline message"} || WasOffline]],
    On(mod_mam) andalso (Own orelse not SearchActivates) andalso Item("archive", fun() -> Archive(Client, Address, [Each || Archives, Each <- Expected]) end),
    [Item(Module, fun() -> Ask(Client, Type, To, Payload, "an answer") end) || {Module, Type, To, Payload} <- Requests, On(Module)]
end,
%% Also removes what a crash of the node, or a faulty module, has left.
Purge = fun() ->
    [catch Module:remove_user(Login, Host) || Own, Login <- [User | [Partner || HasPartner]],
        Module <- [mod_roster, mod_privacy, mod_vcard, mod_offline, mod_mam], On(Module)]
end,
%% Two runs with one account would take each other's offline messages. The lock ends with its process.
Alone = fun(Test) ->
    Lock = {{rota_smoke_test, User, Host}, self()},
    Nodes = [node() | [Node || not Own, Node <- mnesia:system_info(running_db_nodes), Node =/= node()]],
    case Eventually(6000, fun() -> global:set_lock(Lock, Nodes, 0) end) of
        true -> try Purge(), Test() after Purge(), global:del_lock(Lock, Nodes) end;
        false -> Say("failed: time limit: other tests are using the account", [])
    end
end,

Mechanisms = Connected(User, fun(_, Features) ->
    [{Framing, Name} || {Framing, Element} <- [{sasl, "mechanisms"}, {sasl2, "authentication"}],
        List <- Capture(Features, ["<", Element, " (.*?)</", Element, ">"]), Name <- Capture(List, "<mechanism>([^<]*)"), Usable(Name, Features)]
end),
Attempts = [{Mechanism, spawn_monitor(fun() ->
    exit(try Connected(User, fun(Client, _) -> Authenticate(User, Client, Framing, Name) end) of _ -> passed
    catch throw:{rota, Why} -> {failed, Why}; _:Reason -> {failed, io_lib:format("~0P", [Reason, 3])} end)
end)} || {Framing, Name} = Mechanism <- Mechanisms],
Results = [receive {'DOWN', Monitor, _, _, Result} -> {Mechanism, Result} end || {Mechanism, {_, Monitor}} <- Attempts],
Title = fun({sasl, Name}) -> Name; ({sasl2, Name}) -> [Name, " over SASL2"] end,
try
    case {[Name || {{sasl, Name}, passed} <- Results], Results} of
        {[Working | _], _} -> Alone(fun() -> InSession(User, Working, fun(Client, Address) -> Use(Working, Client, Address) end) end);
        {[], []} -> Fail("port ~b offers no mechanism for a password", [Port]);
        {[], [{Mechanism, {failed, Why}} | _]} -> Fail("no login works; with ~s, ~ts", [Title(Mechanism), Why])
    end,
    [Say("failed: ~s: ~ts", [Title(Mechanism), Why]) || {Mechanism, {failed, Why}} <- Results]
after Unban(), FlushLog()
end.
