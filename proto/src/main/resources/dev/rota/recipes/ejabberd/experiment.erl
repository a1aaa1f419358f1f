%% Uses a rehearsal's copy as clients do, or lists its rows. Bound: Command, Argument, Expected (the tests that pass without
%% the upgrade, separated by commas; empty in the control run). Says "passed=TEST", "failed=TEST: CAUSE" and "untested=MODULES".
Hosts = ejabberd_option:hosts(),
%% Other methods depend on a service outside the sandbox.
Host = case [Each || Each <- Hosts, lists:member(ejabberd_option:auth_method(Each) -- [anonymous], [[mnesia], [sql]])] of
    [First | _] -> First;
    [] -> Fail("no virtual host has its accounts only in Mnesia or only in SQL", [])
end,
Has = fun(Module) -> gen_mod:is_loaded(Host, Module) end,
Service = fun(Module) -> hd(gen_mod:get_module_opt_hosts(Host, Module)) end,
Bin = fun erlang:iolist_to_binary/1,
Call = fun(Node, Module, Function, Arguments) ->
    case rpc:call(Node, Module, Function, Arguments, 30000) of {badrpc, _} -> Fail("~s:~s fails", [Module, Function]); Result -> Result end
end,
Decode = fun(Node, Stanza) -> Call(Node, xmpp, decode, [fxml_stream:parse_element(Bin(Stanza))]) end,
Picture = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==",
Nodes = mnesia:system_info(running_db_nodes),
ejabberd_logger:set(warning),

%% Tests

%% Only the first failure that counts gets the full time, and three findings are enough. Other tests still run, because later ones need their data.
Counts = fun(Name) -> Expected =:= "" orelse lists:member(Name, string:split(Expected, ",", all)) end,
Failures = fun() -> lists:sort([{When, Name, Why} || {{failed, Name}, {When, Why}} <- get(), Counts(Name)]) end,
Test = fun(Name, Modules, Steps) ->
    lists:all(Has, Modules) andalso (Expected =:= "" orelse length(Failures()) < 3) andalso begin
        [put({tested, Module}, true) || Module <- Modules],
        put(patience, case Failures() =:= [] andalso Counts(Name) of true -> 10000; false -> 2000 end),
        try Steps(), put({passed, Name}, true)
        catch _:Reason ->
            get({failed, Name}) =:= undefined andalso put({failed, Name},
                {erlang:monotonic_time(), [case Reason of {rota, Why} -> Why; _ -> "an unexpected result" end, get(where)]})
        end
    end
end,
Must = fun(What, Condition) -> Eventually(get(patience), Condition) orelse Fail("~s", [What]) end,

%% The client. It has listeners of its own, without TLS and shapers, because both nodes have the same configuration.

Listeners = [begin
    {ok, Probe} = gen_tcp:listen(0, []), {ok, Port} = inet:port(Probe), gen_tcp:close(Probe),
    Call(Node, ejabberd_listener, add_listener, [{Port, {127, 0, 0, 1}, tcp}, Module, Options]),
    Call(Node, ejabberd_config, set_option, [{disable_sasl_mechanisms, Host}, []]),
    {{Node, Module}, Port}
end || Command =/= "rows", Node <- Nodes, {Module, Options} <- [{ejabberd_c2s, #{}}] ++ [{mod_mqtt, #{}} || Has(mod_mqtt)]
    ++ [{ejabberd_http, #{request_handlers => [{[<<"bosh">>], mod_bosh}]}} || Has(mod_bosh)]],
Connect = fun(Node, Module) ->
    {ok, Socket} = gen_tcp:connect({127, 0, 0, 1}, proplists:get_value({Node, Module}, Listeners), [binary, {active, false}, {nodelay, true}]),
    put(Socket, <<>>),
    Socket
end,
Unique = fun() -> integer_to_list(erlang:unique_integer([positive])) end,
Send = fun gen_tcp:send/2,
Matches = fun(Text, Patterns) -> lists:all(fun(Pattern) -> re:run(Text, Bin(Pattern), [dotall]) =/= nomatch end, Patterns) end,
%% Receives until Find returns something else than false.
Receive = fun(Socket, What, Find) ->
    Deadline = erlang:monotonic_time(millisecond) + get(patience),
    (fun Next() ->
        case Find(get(Socket)) of
            false -> case gen_tcp:recv(Socket, 0, max(0, Deadline - erlang:monotonic_time(millisecond))) of
                {ok, More} -> put(Socket, Bin([get(Socket), More])), Next();
                {error, timeout} -> Fail("~s does not arrive", [What]);
                {error, _} -> Fail("the connection is closed before ~s arrives", [What])
            end;
            Found -> Found
        end
    end)()
end,
{ok, TopLevel} = re:compile("<(message|presence|iq|stream:features|stream:error|success|failure|enabled|resumed|failed)"
    "(?:(?: [^>]*)?/>|[ >][^<]*+(?:(?:<forwarded.*?</forwarded>|<(?!/\\1>))[^<]*+)*+</\\1>)", [dotall]),
%% Removes and returns the first element that matches all patterns.
Await = fun(Socket, What, Patterns) ->
    Receive(Socket, What, fun(Text) ->
        Elements = case re:run(Text, TopLevel, [global, {capture, first, binary}]) of {match, All} -> lists:append(All); nomatch -> [] end,
        case [Element || Element <- Elements, Matches(Element, Patterns)] of
            [Found | _] -> put(Socket, binary:replace(Text, Found, <<>>)), Found;
            [] -> false
        end
    end)
end,
Attribute = fun(Element, Name) -> {match, [Value]} = re:run(Element, [" ", Name, "='([^']*)'"], [{capture, [1], binary}]), Value end,
Xml = fun(Name, Namespace, Content) -> ["<", Name, " xmlns='", Namespace, "'>", Content, "</", hd(string:split(Name, " ")), ">"] end,
Protocol = fun(Name) -> ["http://jabber.org/protocol/", Name] end,
Form = fun(Type, Fields) ->
    Xml("x type='submit'", "jabber:x:data", [["<field var='", Name, "'><value>", Value, "</value></field>"] || {Name, Value} <- [{"FORM_TYPE", Type} | Fields]])
end,
Request = fun(Socket, Type, To, Query) ->
    Id = Unique(),
    Send(Socket, ["<iq id='", Id, "' type='", Type, "'", [[" to='", To, "'"] || To =/= ""], ">", Query, "</iq>"]),
    Await(Socket, "the answer", [["^<iq[^>]* id='", Id, "'"]])
end,
%% In older releases, mod_pubsub gives this error when its transaction meets another node's lock. A real fault gives it every time.
Repeated = fun Again(Socket, Type, To, Query, Attempts) ->
    Answer = Request(Socket, Type, To, Query),
    case Attempts > 1 andalso Matches(Answer, ["<error[^>]*><internal-server-error"]) of
        true -> timer:sleep(200), Again(Socket, Type, To, Query, Attempts - 1);
        false -> Answer
    end
end,
Iq = fun(Socket, Type, To, Query, Patterns) ->
    Answer = Repeated(Socket, Type, To, Query, 3),
    case re:run(Answer, "^<iq[^>]* type='error'.*<error[^>]*><([a-z-]+)", [dotall, {capture, [1], list}]) of
        {match, [Condition]} -> Fail("the answer is the error ~s", [Condition]);
        nomatch -> Matches(Answer, Patterns) orelse Fail("the answer is not what was stored", [])
    end,
    Answer
end,
Set = fun(Socket, To, Query) -> Iq(Socket, "set", To, Query, []) end,
Get = fun(Socket, To, Query, Patterns) -> Iq(Socket, "get", To, Query, Patterns) end,
Reply = fun(Socket, Query, Content) -> Send(Socket, ["<iq type='result' id='", Attribute(Query, "id"), "' to='", Attribute(Query, "from"), "'>", Content, "</iq>"]) end,
%% Returns when the session has processed the stanza.
Tell = fun(Socket, Stanza) -> Send(Socket, Stanza), Request(Socket, "get", Host, Xml("ping", "urn:xmpp:ping", "")) end,
Message = fun(Type, To, Body) -> ["<message type='", Type, "' to='", To, "'><body>", Body, "</body></message>"] end,
Deliver = fun(From, Type, Address, To, Body) -> Send(From, Message(Type, Address, Body)), Await(To, "a message", [["^<message[^>]* type='", Type, "'"], Body]) end,
Credentials = fun(User, Password) -> Xml("auth mechanism='PLAIN'", "urn:ietf:params:xml:ns:xmpp-sasl", base64:encode(Bin([0, User, 0, Password]))) end,
Bind = fun(Resource) -> Xml("bind", "urn:ietf:params:xml:ns:xmpp-bind", ["<resource>", Resource, "</resource>"]) end,
Authenticate = fun(Node, User, Password) ->
    Socket = Connect(Node, ejabberd_c2s),
    Open = fun() ->
        Send(Socket, ["<stream:stream xmlns='jabber:client' xmlns:stream='http://etherx.jabber.org/streams' version='1.0' to='", Host, "'>"]),
        Await(Socket, "the stream", ["^<stream:features"])
    end,
    Open(),
    Send(Socket, Credentials(User, Password)),
    Matches(Await(Socket, "the answer", ["^<(success|failure)"]), ["^<success"]) orelse Fail("the password is refused", []),
    Open(),
    Socket
end,
Sessions = fun(User, Resource) -> lists:usort([Call(Node, ejabberd_sm, get_session_pid, [User, Host, Bin(Resource)]) || Node <- Nodes]) end,
Arrived = fun(Node, User, Resource) ->
    Must("not every node knows the session", fun() -> case Sessions(User, Resource) of [Pid] when is_pid(Pid) -> node(Pid) =:= Node; _ -> false end end)
end,
Login = fun(Node, User, Password, Resource) -> Socket = Authenticate(Node, User, Password), Set(Socket, "", Bind(Resource)), Arrived(Node, User, Resource), Socket end,
%% Two nodes can tell which of two sessions is newer only if they began in different seconds.
NextSecond = fun() -> length(Nodes) > 1 andalso timer:sleep(1050 - erlang:system_time(millisecond) rem 1000) end,
Logout = fun(Socket, User, Resource) ->
    Pids = [Pid || Pid <- Sessions(User, Resource), is_pid(Pid)],
    Send(Socket, "</stream:stream>"),
    Must("the session does not end", fun() ->
        not lists:any(fun(Pid) -> Call(node(Pid), erlang, is_process_alive, [Pid]) end, Pids) andalso Sessions(User, Resource) =:= [none]
    end),
    gen_tcp:close(Socket)
end,
%% MQTT 3.1.1, for packets of less than 16 KiB.
Text = fun(Value) -> [<<(iolist_size(Value)):16>>, Value] end,
Packet = fun(Socket, Type, Body, Awaited) ->
    Size = iolist_size(Body),
    Send(Socket, [Type, case Size < 128 of true -> Size; false -> [128 + Size rem 128, Size div 128] end, Body]),
    Receive(Socket, "the MQTT packet", fun(Received) -> binary:match(Received, Bin(Awaited)) =/= nomatch end)
end,
Mqtt = fun(Node, User, Password, Client) ->
    Socket = Connect(Node, mod_mqtt),
    Packet(Socket, 16#10, [Text("MQTT"), 4, 16#C0, <<60:16>>, Text(Client), Text([User, "@", Host]), Text(Password)], [16#20, 2]),
    Socket
end,
Publish = fun(Socket, Topic, Value) -> Packet(Socket, 16#33, [Text(Topic), 0, 1, Value], [16#40, 2, 0, 1]) end,
Subscribe = fun(Socket, Topic, Awaited) -> Packet(Socket, 16#82, [0, 2, Text(Topic), 0], Awaited) end,

%% Two accounts and their data. Write stores Value through a node, Read expects it, and Talk has sessions on two nodes.
Scene = fun(Name, Value) ->
    [User, Peer] = [Bin(["rota-rehearsal-", Name, Suffix]) || Suffix <- ["", "-peer"]],
    [UserJid, PeerJid] = [Bin([Each, "@", Host]) || Each <- [User, Peer]],
    Password = Bin(["Rehearsal-Only-", Value]),
    Room = [[User, "@", Service(mod_muc)] || Has(mod_muc)],
    Now = ["stamp='", lists:sublist(calendar:system_time_to_rfc3339(erlang:system_time(second)), 3)],
    Roster = fun(Content) -> Xml("query", "jabber:iq:roster", Content) end,
    Private = fun(Element, Namespace, Content) -> Xml("query", "jabber:iq:private", Xml(Element, Namespace, Content)) end,
    Pubsub = fun(Part, Content) -> Xml("pubsub", Protocol(["pubsub", Part]), Content) end,
    Item = fun(Node, Content) -> Pubsub("", ["<publish node='", Node, "'><item id='current'>", Xml("note", "urn:rota", Content), "</item></publish>"]) end,
    Muc = fun(Part, Content) -> Xml("query", Protocol(["muc#", Part]), Content) end,
    Join = fun(Socket, Address, Nick) ->
        Send(Socket, ["<presence to='", Address, "/", Nick, "'>", Xml("x", Protocol("muc"), "<password>secret</password>"), "</presence>"]),
        Await(Socket, "the room's presence", ["^<presence", [" from='", Address, "/", Nick, "'"], "code='110'"])
    end,
    Newest = fun(Socket, To, Fields) ->
        Set(Socket, To, Xml("query", "urn:xmpp:mam:2", [Form("urn:xmpp:mam:2", [{"start", "2020-01-01T00:00:00Z"} | Fields]), Xml("set", Protocol("rsm"), "<max>1</max><before/>")])),
        Await(Socket, "the archived message", ["<result", Now, Value])
    end,
    Features = ["urn:rota:pep+notify", ["urn:rota:set:", Name]],
    Capable = ["<presence><c xmlns='", Protocol("caps"), "' hash='sha-1' node='urn:rota' ver='",
        base64:encode(crypto:hash(sha, ["client/pc//<", [[Feature, "<"] || Feature <- Features]])), "'/></presence>"],
    %% A node asks for the client's capabilities unless it has stored them, and uses them from the next time that the client comes online.
    Notified = fun(Socket) ->
        Must("the notification does not arrive", fun() ->
            Tell(Socket, ["<presence type='unavailable'/>", Capable]),
            timer:sleep(50),
            Tell(Socket, ""),
            [begin
                Query = Await(Socket, "the query", ["^<iq.*disco#info"]),
                Reply(Socket, Query, Xml(["query node='", Attribute(Query, "node"), "'"], Protocol("disco#info"),
                    ["<identity category='client' type='pc'/>", [["<feature var='", Feature, "'/>"] || Feature <- Features]]))
            end || Matches(get(Socket), ["node='urn:rota#"])],
            Matches(get(Socket), [["<items node='urn:rota:pep'><item[^>]*><note[^>]*>", Value]])
        end)
    end,
    Token = Bin([User, Value]),
    %% Nothing else can be tested without sessions.
    With = fun(Logins, Steps) ->
        Test("logins", [], fun() -> put(sockets, Logins()) end),
        case erase(sockets) of undefined -> ok; Sockets -> Steps(Sockets) end
    end,
    %% Leaves a last activity, an offline message and a message of the day for the next reader.
    Leave = fun(Node, A, B) ->
        Test("logouts", [], fun() ->
            Tell(A, ["<presence/><presence type='unavailable'><status>", Value, "</status></presence>"]),
            Logout(A, User, "rota"),
            Tell(B, Message("chat", UserJid, Value))
        end),
        Test("push notifications", [mod_push, mod_offline], fun() -> Reply(B, Await(B, "the notification", ["urn:xmpp:push:0", ["secret.*", Value]]), "") end),
        Test("logouts", [], fun() -> Logout(B, Peer, "rota") end),
        Test("the message of the day", [mod_announce], fun() ->
            Today = Decode(Node, ["<message xmlns='jabber:client' from='", Host, "' to='", Host, "'><body>today ", Value, "</body></message>"]),
            [Call(Node, mod_announce, Function, [Today]) || Function <- [announce_motd_delete, announce_motd_update]]
        end)
    end,

    Write = fun(Node) ->
        Fresh = not ejabberd_auth:user_exists(User, Host),
        With(fun() ->
            [Call(Node, ejabberd_auth, case Fresh of true -> try_register; false -> set_password end, [Each, Host, Password]) =:= ok
                orelse Fail("the account cannot be stored", []) || Each <- [User, Peer]],
            [Login(Node, Each, Password, "rota") || Each <- [User, Peer]]
        end, fun([A, B]) ->
            Test("rosters", [mod_roster], fun() ->
                Set(A, "", Roster(["<item jid='contact@rehearsal.invalid' name='", Value, "'><group>", Value, "</group></item>"])),
                [begin
                    Tell(From, ["<presence type='subscribe' to='", ToJid, "'/>"]),
                    Tell(To, ["<presence type='subscribed' to='", FromJid, "'/>"])
                end || Fresh, {From, FromJid, To, ToJid} <- [{A, UserJid, B, PeerJid}, {B, PeerJid, A, UserJid}]]
            end),
            Test("subscription requests", [mod_roster], fun() ->
                Fresh andalso Call(Node, ejabberd_router, route, [Decode(Node,
                    ["<presence xmlns='jabber:client' type='subscribe' from='stranger@", Host, "' to='", UserJid, "'><status>please</status></presence>"])])
            end),
            Test("shared rosters", [mod_shared_roster, mod_roster], fun() ->
                Call(Node, mod_shared_roster, case Fresh of true -> create_group; false -> set_group_opts end, [Host, User, [{label, Value}, {displayed_groups, [User]}]]),
                [Call(Node, mod_shared_roster, add_user_to_group, [Host, {Each, Host}, User]) || Fresh, Each <- [User, <<"rota-colleague">>]]
            end),
            Test("vCards", [mod_vcard], fun() ->
                Set(A, "", Xml("vCard", "vcard-temp", ["<FN>", Value, "</FN><PHOTO><TYPE>image/png</TYPE><BINVAL>", Picture, "</BINVAL></PHOTO>"]))
            end),
            Test("private storage", [mod_private], fun() -> Set(A, "", Private("note", "urn:rota", Value)) end),
            Test("bookmarks", [mod_private], fun() ->
                Set(A, "", Private("storage", "storage:bookmarks", ["<conference jid='room@rehearsal.invalid' autojoin='true' name='", Value, "'/>"]))
            end),
            Test("block lists", [mod_blocking], fun() -> Set(A, "", Xml("block", "urn:xmpp:blocking", ["<item jid='", Value, "@rehearsal.invalid'/>"])) end),
            Test("privacy lists", [mod_privacy], fun() ->
                Set(A, "", Xml("query", "jabber:iq:privacy", ["<list name='rota'><item type='jid' value='", Value, "@rehearsal.invalid' action='deny' order='1'>"
                    "<message/></item><item type='subscription' value='both' action='allow' order='2'/></list>"]))
            end),
            Test("the archive's preferences", [mod_mam], fun() ->
                Set(A, "", Xml("prefs default='always'", "urn:xmpp:mam:2", ["<always/><never><jid>", Value, "@rehearsal.invalid</jid></never>"]))
            end),
            Test("push notifications", [mod_push, mod_offline], fun() ->
                Request(A, "set", "", Xml(["disable jid='", PeerJid, "/rota'"], "urn:xmpp:push:0", "")),
                Set(A, "", Xml(["enable node='rota' jid='", PeerJid, "/rota'"], "urn:xmpp:push:0", Form(Protocol("pubsub#publish-options"), [{"secret", Value}])))
            end),
            Test("PEP", [mod_pubsub], fun() -> Set(A, "", Item("urn:rota:pep", Value)) end),
            Test("PEP notifications", [mod_pubsub, mod_caps, mod_roster], fun() -> Tell(A, "<presence/>"), Notified(B) end),
            Test("PubSub", [mod_pubsub], fun() ->
                [Set(Socket, Service(mod_pubsub), Query) || {Socket, Query} <- [{A, Pubsub("", ["<create node='", User, "'/>"])} || Fresh] ++ [
                    {A, Pubsub("#owner", ["<configure node='", User, "'>", Form(Protocol("pubsub#node_config"), [{"pubsub#title", Value}]), "</configure>"])},
                    {A, Pubsub("#owner", ["<affiliations node='", User, "'><affiliation jid='", PeerJid, "' affiliation='publisher'/></affiliations>"])},
                    {B, Pubsub("", ["<subscribe node='", User, "' jid='", PeerJid, "'/>"])},
                    {A, Item(User, Value)}]]
            end),
            %% Users may not be allowed to create rooms.
            Test("rooms", [mod_muc], fun() ->
                Fresh andalso begin
                    Call(Node, mod_muc_admin, create_room_with_opts, [User, Service(mod_muc), Host, [{<<"persistent">>, <<"true">>}]]),
                    Call(Node, mod_muc_admin, set_room_affiliation, [User, Service(mod_muc), UserJid, <<"owner">>])
                end,
                Join(A, Room, User),
                Set(A, Room, Muc("owner", Form(Protocol("muc#roomconfig"), [{"muc#roomconfig_roomname", Value}, {"muc#roomconfig_passwordprotectedroom", "1"},
                    {"muc#roomconfig_roomsecret", "secret"}, {"allow_subscription", "1"}] ++ [{"mam", "1"} || Has(mod_mam)]))),
                [Set(A, Room, Muc("admin", ["<item jid='", Jid, "' affiliation='", Kind, "'><reason>", Value, "</reason></item>"]))
                    || {Jid, Kind} <- [{PeerJid, "member"}, {[Value, "@rehearsal.invalid"], "outcast"}]],
                Send(A, ["<message type='groupchat' to='", Room, "'><subject>", Value, "</subject></message>"]),
                Deliver(A, "groupchat", Room, A, ["said ", Value])
            end),
            Test("room subscriptions", [mod_muc], fun() ->
                Set(B, Room, Xml(["subscribe password='secret' nick='", Peer, "'"], "urn:xmpp:mucsub:0", "<event node='urn:xmpp:mucsub:nodes:messages'/>"))
            end),
            Test("registered nicknames", [mod_muc], fun() -> Set(A, Service(mod_muc), Xml("query", "jabber:iq:register", Form(Protocol("muc#register"), [{"muc#register_roomnick", User}]))) end),
            Test("OAuth tokens", [], fun() ->
                Call(Node, ejabberd_oauth, associate_access_token, [Token, [{<<"resource_owner">>, {user, User, Host}}, {<<"scope">>, [<<"sasl_auth">>]},
                    {<<"expiry_time">>, erlang:system_time(second) + 864000}], []])
            end),
            Test("retained MQTT messages", [mod_mqtt], fun() -> Publish(Mqtt(Node, User, Password, Unique()), User, Value) end),
            Leave(Node, A, B)
        end)
    end,

    Read = fun(Node) ->
        With(fun() ->
            Asker = Login(Node, Peer, Password, "rota"),
            Test("last activity", [mod_last, mod_roster], fun() -> Get(Asker, UserJid, Xml("query", "jabber:iq:last", ""), ["seconds='\\d{1,5}'", Value]) end),
            [Login(Node, User, Password, "rota"), Asker]
        end, fun([A, B]) ->
            Test("the archive", [mod_mam], fun() -> Newest(A, "", [{"with", PeerJid}]) end),
            Test("offline messages", [mod_offline], fun() -> Tell(A, "<presence/>"), Await(A, "the message", ["^<message[^>]* type='chat'", Now, Value]) end),
            Test("subscription requests", [mod_roster], fun() -> Tell(A, "<presence/>"), Await(A, "the request", ["type='subscribe'", "stranger@", "please"]) end),
            [Test(What, Modules, fun() -> [Get(Socket, case is_atom(To) of true -> Service(To); false -> To end, Query, Patterns) || {Socket, To, Query, Patterns} <- Queries] end)
                || {What, Modules, Queries} <- [
                {"rosters", [mod_roster], [{A, "", Xml("query ver=''", "jabber:iq:roster", ""),
                    [["name='", Value, "'[^>]*><group>", Value], ["<item(?=[^>]*subscription='both')[^>]*", PeerJid]]}]},
                {"shared rosters", [mod_shared_roster, mod_roster], [{A, "", Roster(""), [["rota-colleague@[^>]*><group>", Value]]}]},
                {"vCards", [mod_vcard], [{B, UserJid, Xml("vCard", "vcard-temp", ""), [["<FN>", Value], "<BINVAL>iVBOR"]}]},
                {"avatars", [mod_avatar, mod_vcard_xupdate], [{B, UserJid, Pubsub("", "<items node='urn:xmpp:avatar:data'/>"), ["iVBOR"]}]},
                {"private storage", [mod_private], [{A, "", Private("note", "urn:rota", ""), [[">", Value, "</note>"]]}]},
                {"bookmarks", [mod_private], [{A, "", Private("storage", "storage:bookmarks", ""), [["<conference[^>]*", Value]]}]},
                {"block lists", [mod_blocking], [{A, "", Xml("blocklist", "urn:xmpp:blocking", ""), [Value]}]},
                {"privacy lists", [mod_privacy], [{A, "", Xml("query", "jabber:iq:privacy", "<list name='rota'/>"), [[Value, "[^>]*><message/>"], "'deny'", "'both'"]}]},
                {"the archive's preferences", [mod_mam], [{A, "", Xml("prefs", "urn:xmpp:mam:2", ""), ["default='always'", ["<never><jid>", Value]]}]},
                {"PEP", [mod_pubsub], [{B, UserJid, Pubsub("", "<items node='urn:rota:pep'/>"), [[">", Value, "</note>"]]}]},
                {"PubSub", [mod_pubsub], [{B, mod_pubsub, Pubsub("", ["<items node='", User, "'/>"]), [[">", Value, "</note>"]]},
                    {A, mod_pubsub, Pubsub("#owner", ["<configure node='", User, "'/>"]), [Value]},
                    {A, mod_pubsub, Pubsub("#owner", ["<affiliations node='", User, "'/>"]), [Peer, "'publisher'"]},
                    {B, mod_pubsub, Pubsub("", ["<subscriptions node='", User, "'/>"]), ["'subscribed'"]}]},
                {"rooms", [mod_muc], [{A, Room, Muc("owner", ""), [Value, "<value>secret<"]},
                    {A, Room, Xml("query", Protocol("disco#info"), ""), [Value, "muc_persistent", "muc_passwordprotected"]},
                    {A, Room, Muc("admin", "<item affiliation='member'/>"), [Peer]}, {A, Room, Muc("admin", "<item affiliation='outcast'/>"), [[Value, "@"]]}]},
                {"room subscriptions", [mod_muc], [{B, mod_muc, Xml("subscriptions", "urn:xmpp:mucsub:0", ""), [Room, "nodes:messages"]}]},
                {"registered nicknames", [mod_muc], [{A, mod_muc, Xml("query", "jabber:iq:register", ""), [["<value>", User]]}]}]],
            Test("stored rooms", [mod_muc], fun() ->
                Must("the room is not stored", fun() ->
                    case Call(Node, mod_muc, restore_room, [Host, Service(mod_muc), User]) of error -> false; Options -> lists:member({title, Value}, Options) end
                end)
            end),
            Test("rooms", [mod_muc], fun() -> Join(A, Room, User), Await(A, "the subject", [["<subject[^>]*>", Value]]) end),
            Test("the archive of rooms", [mod_muc, mod_mam], fun() -> Newest(A, Room, []) end),
            Test("PEP notifications", [mod_pubsub, mod_caps, mod_roster], fun() -> Notified(B) end),
            Test("the message of the day", [mod_announce], fun() -> Await(A, "the message", ["<body>today"]) end),
            Test("OAuth tokens", [], fun() ->
                Must("the token is refused", fun() -> Call(Node, ejabberd_oauth, check_token, [Token]) =:= {ok, {User, Host}, [<<"sasl_auth">>]} end)
            end),
            %% A node finds another node's retained messages only after a restart.
            length(Nodes) =:= 1 andalso Test("retained MQTT messages", [mod_mqtt], fun() -> Subscribe(Mqtt(Node, Peer, Password, Unique()), User, Value) end),
            Leave(Node, A, B)
        end)
    end,

    %% A is on the node Here. B and the user's second device are on the node There. It ends with the removal of the account.
    Talk = fun(Here, There) ->
        With(fun() -> [Login(Here, User, Password, "one"), Login(There, Peer, Password, "rota"), Login(There, User, Password, "two")] end, fun([A, B, Second]) ->
            One = [UserJid, "/one"],
            Test("messages", [], fun() -> Deliver(B, "chat", One, A, "to a device"), Deliver(A, "chat", [PeerJid, "/rota"], B, "and back") end),
            Test("presence", [mod_roster], fun() ->
                Tell(B, "<presence><status>first</status></presence>"),
                Tell(A, "<presence><status>second</status><priority>5</priority></presence>"),
                Await(B, "a contact's presence", ["<status>second"]),
                Await(A, "the answer to a probe", ["<status>first"])
            end),
            Test("messages", [], fun() -> Tell(A, "<presence><priority>5</priority></presence>"), Deliver(B, "chat", UserJid, A, "to the account") end),
            Test("queries to clients", [], fun() ->
                Send(B, ["<iq type='get' id='asked' to='", One, "'><query xmlns='urn:rota'/></iq>"]),
                Reply(A, Await(A, "the query", ["id='asked'"]), ""),
                Await(B, "the answer", ["id='asked'", "type='result'"]),
                Call(There, ejabberd_router, route_iq, [Decode(There, ["<iq xmlns='jabber:client' type='get' from='", Host, "' to='", One, "' id='x'><query xmlns='urn:rota:server'/></iq>"]), rota, self()]),
                Reply(A, Await(A, "the server's query", ["urn:rota:server"]), ""),
                receive {iq_reply, Answer, rota} when Answer =/= timeout -> ok after get(patience) -> Fail("the answer does not reach the server", []) end
            end),
            [Test(What, [Module], fun() -> Get(A, case To of service -> Service(Module); _ -> To end, Query, []) end) || {What, Module, To, Query} <- [
                {"service discovery", mod_disco, Host, Xml("query", Protocol("disco#items"), "")},
                {"ad-hoc commands", mod_adhoc, Host, Xml(["query node='", Protocol("commands"), "'"], Protocol("disco#items"), "")},
                {"pings", mod_ping, Host, Xml("ping", "urn:xmpp:ping", "")},
                {"version queries", mod_version, Host, Xml("query", "jabber:iq:version", "")},
                {"address queries", mod_sic, "", Xml("address", "urn:xmpp:sic:1", "")},
                {"STUN discovery", mod_stun_disco, Host, Xml("services", "urn:xmpp:extdisco:2", "")},
                {"registration forms", mod_register, Host, Xml("query", "jabber:iq:register", "")},
                {"upload slots", mod_http_upload, service, Xml("request filename='rota' size='1'", "urn:xmpp:http:upload:0", "")},
                {"proxy addresses", mod_proxy65, service, Xml("query", Protocol("bytestreams"), "")}]],
            Test("carbons", [mod_carboncopy], fun() ->
                Tell(Second, "<presence/>"),
                Set(Second, "", Xml("enable", "urn:xmpp:carbons:2", "")),
                Must("the copy of a message does not arrive", fun() -> Tell(B, Message("chat", One, "copied")), Tell(Second, ""), Matches(get(Second), ["<received.*copied"]) end),
                Deliver(A, "chat", PeerJid, B, "copied too"),
                Await(Second, "the copy of a sent message", ["<sent", "copied too"])
            end),
            Test("roster pushes", [mod_roster], fun() ->
                Get(Second, "", Roster(""), []),
                Set(A, "", Roster("<item jid='pushed@rehearsal.invalid'/>")),
                Await(Second, "the push", ["pushed@"])
            end),
            Test("PEP notifications", [mod_pubsub, mod_caps, mod_roster], fun() ->
                Notified(B),
                Set(A, "", Item("urn:rota:pep", "news")),
                Await(B, "the notification", [">news</note>"])
            end),
            Test("PubSub notifications", [mod_pubsub], fun() -> Set(A, Service(mod_pubsub), Item(User, "event")), Await(B, "the notification", [">event</note>"]) end),
            Test("room messages", [mod_muc], fun() ->
                Join(A, Room, User),
                Deliver(A, "groupchat", Room, A, "earlier"),
                Join(B, Room, Peer),
                Await(B, "the history", ["^<message[^>]* type='groupchat'", "earlier"]),
                Await(A, "an occupant's presence", [["^<presence[^>]*", Room, "/", Peer]]),
                Deliver(A, "groupchat", Room, B, "to all"),
                Deliver(B, "groupchat", Room, A, "from all"),
                Deliver(B, "chat", [Room, "/", User], A, "in private"),
                Get(B, Room, Xml("query", Protocol("disco#items"), ""), []),
                Set(A, Room, Muc("admin", ["<item role='none' nick='", Peer, "'/>"])),
                Await(B, "the kick", ["code='307'"])
            end),
            Test("the list of rooms", [mod_muc], fun() -> Get(B, Service(mod_muc), Xml("query", Protocol("disco#items"), ""), [Room]) end),
            Test("temporary rooms", [mod_muc], fun() ->
                Temporary = [Peer, "@", Service(mod_muc)],
                Join(B, Temporary, Peer),
                Set(B, Temporary, Muc("owner", Xml("x type='submit'", "jabber:x:data", ""))),
                Join(A, Temporary, User),
                Deliver(A, "groupchat", Temporary, B, "for now"),
                Set(B, Temporary, Muc("owner", "<destroy/>")),
                Await(A, "the room's end", ["<destroy"])
            end),
            Test("resumed sessions", [mod_stream_mgmt], fun() ->
                Lost = Login(Here, User, Password, "mobile"),
                Send(Lost, "<enable xmlns='urn:xmpp:sm:3' resume='true'/>"),
                Id = Attribute(Await(Lost, "the confirmation", ["^<enabled"]), "id"),
                Tell(Lost, ["<presence/>", ["<inactive xmlns='urn:xmpp:csi:0'/>" || Has(mod_client_state)]]),
                Deliver(B, "chat", [UserJid, "/mobile"], Lost, "unacknowledged"),
                Tell(B, ["<presence to='", UserJid, "/mobile'><status>held back</status></presence>"]),
                gen_tcp:close(Lost),
                NextSecond(),
                Resumed = Authenticate(There, User, Password),
                Send(Resumed, ["<resume xmlns='urn:xmpp:sm:3' h='0' previd='", Id, "'/>"]),
                Matches(Await(Resumed, "the answer", ["^<(resumed|failed)"]), ["^<resumed"]) orelse Fail("the session is not resumed", []),
                Await(Resumed, "an unacknowledged message", ["unacknowledged"]),
                Arrived(There, User, "mobile"),
                Tell(Resumed, [["<active xmlns='urn:xmpp:csi:0'/>" || Has(mod_client_state)], "<presence/>"]),
                Deliver(A, "chat", [UserJid, "/mobile"], Resumed, "resumed"),
                Deliver(Resumed, "chat", [PeerJid, "/rota"], B, "resumed too"),
                Logout(Resumed, User, "mobile"),
                [put({tested, Module}, true) || Module <- [mod_client_state, mod_push_keepalive]]
            end),
            Test("replaced sessions", [], fun() ->
                Replaced = Login(Here, User, Password, "twice"),
                NextSecond(),
                Login(There, User, Password, "twice"),
                Await(Replaced, "the conflict", ["<conflict"])
            end),
            Test("BOSH sessions", [mod_bosh], fun() ->
                Post = fun(Node, Attributes, Content, Awaited) ->
                    Socket = Connect(Node, ejabberd_http),
                    Body = Xml(["body xmlns:xmpp='urn:xmpp:xbosh' to='", Host, "' ", Attributes], Protocol("httpbind"), Content),
                    Send(Socket, ["POST /bosh HTTP/1.1\r\nHost: ", Host, "\r\nContent-Length: ", integer_to_list(iolist_size(Body)), "\r\n\r\n", Body]),
                    Receive(Socket, "the answer", fun(Received) -> Matches(Received, [Awaited]) andalso Received end)
                end,
                Sid = Attribute(Post(Here, "rid='1' wait='30' hold='1' ver='1.11' xmpp:version='1.0'", "", " sid='.*</body>"), "sid"),
                Post(There, ["rid='2' sid='", Sid, "'"], Credentials(User, Password), "<success"),
                Post(There, ["rid='3' type='terminate' sid='", Sid, "'"], "", "<body")
            end),
            Test("MQTT messages", [mod_mqtt], fun() ->
                Subscribe(Mqtt(Here, Peer, Password, "mover"), Peer, [16#90, 3, 0, 2, 0]),
                NextSecond(),
                Moved = Mqtt(There, Peer, Password, "mover"),
                Publish(Mqtt(Here, User, Password, "sender"), Peer, "published"),
                Receive(Moved, "the message", fun(Received) -> Matches(Received, ["published"]) end)
            end),
            Test("blocked contacts", [mod_blocking], fun() ->
                Get(Second, "", Xml("blocklist", "urn:xmpp:blocking", ""), []),
                Set(A, "", Xml("block", "urn:xmpp:blocking", ["<item jid='", PeerJid, "'/>"])),
                Await(Second, "the push", ["<block ", Peer]),
                Send(B, Message("chat", [UserJid, "/two"], "blocked")),
                Await(B, "the refusal", ["^<message[^>]* type='error'", "/two"])
            end),
            Test("administration of sessions", [mod_admin_extra], fun() ->
                Must("a session is not listed", fun() -> length(Call(There, mod_admin_extra, user_sessions_info, [User, Host])) >= 2 end),
                Call(There, mod_admin_extra, get_presence, [User, Host]),
                Call(Here, mod_admin_extra, kick_session, [Peer, Host, <<"rota">>, <<"kicked">>]),
                Await(B, "the end of the session", ["^<stream:error"])
            end),
            Test("removal of accounts", [], fun() ->
                Call(There, ejabberd_auth, remove_user, [User, Host]),
                Await(A, "the end of the session", ["^<stream:error"]),
                Must("the account remains", fun() -> not Call(Here, ejabberd_auth, user_exists, [User, Host]) end)
            end)
        end)
    end,
    #{write => Write, read => Read, talk => Talk}
end,
Play = fun(Part, Name, Version, Where) -> apply(maps:get(Part, Scene(Name, Bin(["value", integer_to_list(Version), "x"]))), Where) end,

%% Reads what the last round has left. The accounts "common" are changed in each round, and the others are created in one.
Round = fun(Number) ->
    put(where, ""),
    [Play(write, Name, 0, [node()]) || Number =:= 1, Name <- ["0", "common"]],
    Last = integer_to_list(Number - 1),
    [Play(read, Name, Number - 1, [node()]) || Name <- [Last, "common"]],
    [Play(Part, Name, Number, [node()]) || {Part, Name} <- [{write, "common"}, {read, "common"}, {write, integer_to_list(Number)}]],
    Play(talk, Last, Number - 1, [node(), node()]),
    %% Some conversions happen only when a row is next stored. This room's other options must stay as they are.
    Test("stored rooms", [mod_muc], fun() ->
        Number =:= 1 andalso mod_muc_admin:create_room_with_opts(<<"rota-rehearsal">>, Service(mod_muc), Host, [{<<"persistent">>, <<"true">>}]),
        mod_muc_admin:change_room_option(<<"rota-rehearsal">>, Service(mod_muc), <<"title">>, integer_to_binary(Number))
    end)
end,

%% Each node reads before the other one writes again, so that its caches must be invalidated.
Pair = fun() ->
    [Old] = Nodes -- [node()],
    Label = fun(Node) -> case Node of Old -> "old"; _ -> "new" end end,
    [begin
        Name = [Argument, Label(Here)],
        [begin
            put(where, io_lib:format(Format, [Label(Node) || Node <- Named])),
            Play(Part, Name, Version, Where)
        end || {Part, Version, Where, Format, Named} <- [
            {write, 1, [Here], " (writing on the ~s node)", [Here]},
            {read, 1, [There], " (written on the ~s node, read on the ~s one)", [Here, There]},
            {read, 1, [Here], " (reading on the ~s node)", [Here]},
            {write, 2, [There], " (written on the ~s node, changed on the ~s one)", [Here, There]},
            {read, 2, [Here], " (changed on the ~s node, read on the ~s one)", [There, Here]},
            {talk, 2, [Here, There], " (between the nodes)", []}]]
    end || {Here, There} <- [{node(), Old}, {Old, node()}]]
end,

%% Each option of a room is a row, because releases add options that older ones ignore.
Rows = fun() ->
    {ok, File} = file:open(Argument, [write, raw, delayed_write]),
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
    "round" -> Round(list_to_integer(Argument));
    "pair" -> Pair();
    "rows" -> Rows()
end,
[Call(Node, ejabberd_listener, delete_listener, [{Port, {127, 0, 0, 1}, tcp}, Module]) || {{Node, Module}, Port} <- Listeners],
[Call(Node, logger_std_h, filesync, [default]) || Node <- Nodes],
mnesia:sync_log(),
[Say("failed=~s: ~ts", [Name, Why]) || {_, Name, Why} <- Failures()],
[Say("passed=~s", [Name]) || {{passed, Name}, _} <- get(), get({failed, Name}) =:= undefined],
Command =:= "round" andalso Say("untested=~s", [lists:join(", ", lists:usort([atom_to_list(Module)
    || Each <- Hosts, Module <- gen_mod:loaded_modules(Each), get({tested, Module}) =:= undefined]))]).
