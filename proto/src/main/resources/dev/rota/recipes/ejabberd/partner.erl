%% What two users do with each other. Rota's account has a partner for that, with the same password. Follows client.erl.
%% A session is its connection and its address.
Partner = <<User/binary, "-2">>,
PartnerBare = [Partner, "@", Host],
Attribute = fun(Name, Value) -> [Name, "='", Value, "'"] end,
Lacks = fun(Xml, Parts) -> not lists:all(fun(Part) -> Contains(Xml, Part) end, Parts) end,
Require = fun(Xml, Parts, What) -> Lacks(Xml, Parts) andalso Fail("~ts", [What]) end,
%% Fails if such a stanza has arrived by the time that both sessions have handled all that was sent.
Never = fun({Sender, From}, {Client, Address}, Parts, What) ->
    Settle(Sender, From),
    Settle(Client, Address),
    Stanza(Client, Parts, 0) =:= none orelse Fail("~ts", [What])
end,
Presence = fun(Client, Type, To) -> Send(Client, ["<presence type='", Type, "' to='", To, "'/>"]) end,
RosterQuery = fun(Client, Type, Content, What) -> Ask(Client, Type, "", ["<query xmlns='jabber:iq:roster'>", Content, "</query>"], What) end,

Typing = "<composing xmlns='http://jabber.org/protocol/chatstates'/>",

%% Many messages in a row, the last of them long, must all arrive, and in order. They are routed past the session's traffic shaper.
Burst = fun(Type, From, To, Client, What) ->
    Texts = [["<body>", integer_to_list(Number), binary:copy(Letters, case Number of 30 -> 1000; _ -> 1 end), " ", Nonce, "</body>"] || Number <- lists:seq(1, 30)],
    [ejabberd_router:route(xmpp:decode(fxml_stream:parse_element(iolist_to_binary(["<message xmlns='jabber:client' type='", Type, "' from='", From,
        "' to='", To, "'>", Text, "<no-permanent-store xmlns='urn:xmpp:hints'/></message>"])))) || Text <- Texts],
    [Require(Expect(Client, [[" ", Nonce, "</body>"]], What), [Text], "messages were lost or overtaken") || Text <- Texts]
end,

Subscribe = fun({Client, _}, Address, {Other, _}, OtherAddress) ->
    Presence(Client, "subscribe", OtherAddress),
    Expect(Other, ["<presence", "type='subscribe'", Attribute("from", Address)], "a request to see its presence"),
    Presence(Other, "subscribed", Address),
    Expect(Client, ["<presence", ["from='", OtherAddress, "/"]], "the presence of a new contact")
end,
Contacts = fun({Client, _} = Mine, {Other, OtherAddress} = Theirs) ->
    Entry = Attribute("jid", PartnerBare),
    RosterQuery(Other, "get", "", "its roster"),
    %% A shared roster has made them contacts already.
    Lacks(RosterQuery(Client, "get", "", "its roster"), [Entry]) andalso begin
        Subscribe(Mine, Bare, Theirs, PartnerBare),
        Subscribe(Theirs, PartnerBare, Mine, Bare),
        Renamed = ["<item ", Entry, " name='", Letters, Nonce, "'><group>rota-test-a</group><group>rota-test-b</group></item>"],
        RosterQuery(Client, "set", Renamed, "a contact renamed"),
        Require(RosterQuery(Client, "get", "", "its roster"), [Entry, [Letters, Nonce], "subscription='both'", "rota-test-a", "rota-test-b"],
            "a renamed contact has lost its subscription, its name or a group")
    end,
    Send(Other, ["<presence><show>away</show><status>", Letters, Nonce, "</status><priority>1</priority></presence>"]),
    Expect(Client, ["<presence", Attribute("from", OtherAddress), "<show>away", [Letters, Nonce]], "a contact's status"),
    On(mod_last) andalso Ask(Client, "get", PartnerBare, "<query xmlns='jabber:iq:last'/>", "a contact's last activity"),
    Send(Other, "<presence type='unavailable'/>"),
    Expect(Client, ["<presence", "type='unavailable'", Attribute("from", OtherAddress)], "notice that a contact has left"),
    Send(Other, "<presence/>"),
    Settle(Other, OtherAddress)
end,

%% Encryption, receipts and calls are elements that the server does not know, or that come without a body.
Chat = fun({Client, Address} = Mine, {Other, OtherAddress} = Theirs) ->
    Unknown = ["<x xmlns='urn:rota:test'>", Nonce, "</x>"],
    Send(Other, string:replace(iolist_to_binary(Message("chat", Bare, "bare")), "</message>", [Unknown, "</message>"])),
    Require(Expect(Client, [Body("bare")], "another user's message"), [Unknown, Attribute("from", OtherAddress), "id='bare'"], "a message was changed on its way"),
    Send(Client, Message("chat", OtherAddress, "reply")),
    Expect(Other, [Body("reply")], "a reply"),
    Send(Client, Message("chat", [PartnerBare, "/gone"], "rerouted")),
    Expect(Other, [Body("rerouted")], "a reply to an earlier session"),
    Send(Client, ["<message type='chat' to='", OtherAddress, "'><received xmlns='urn:xmpp:receipts' id='bare'/></message>"]),
    Expect(Other, ["<received", "urn:xmpp:receipts"], "a delivery receipt"),
    Send(Other, ["<iq type='get' id='call' to='", Address, "'>", Unknown, "</iq>"]),
    Expect(Client, ["<iq", "id='call'", Unknown], "another user's request"),
    Send(Client, ["<iq type='result' id='call' to='", OtherAddress, "'/>"]),
    Expect(Other, ["<iq", "id='call'"], "another user's answer"),
    Send(Other, ["<message type='chat' to='", Bare, "'>", Typing, "</message>"]),
    Expect(Client, [Typing], "notice that another user is typing"),
    Long = [Body("long"), "<thread>", binary:copy(Nonce, 500), "&amp;&lt;</thread>"],
    Route(fun erlang:apply/3, ["<message xmlns='jabber:client' to='", PartnerBare, "'>", Long, "</message>"]),
    Expect(Other, [Body("long"), tl(Long)], "a long message"),
    Burst("chat", OtherAddress, Address, Client, "a series of messages"),
    Never(Theirs, Mine, [Body("bare")], "a message was delivered twice")
end,

Carbons = fun({Client, Address}, {Second, _}, {Other, OtherAddress}) ->
    Ask(Second, "set", "", "<enable xmlns='urn:xmpp:carbons:2'/>", "copies of its messages turned on"),
    Send(Client, Message("chat", OtherAddress, "out")),
    Expect(Second, ["<sent", Body("out")], "the copy of a sent message"),
    Send(Other, Message("chat", Address, "in")),
    Expect(Second, ["<received", Body("in")], "the copy of a received message")
end,

Blocking = fun({Client, Address} = Mine, {Other, _} = Theirs) ->
    Item = fun(Jid) -> ["<item jid='", Jid, "'/>"] end,
    Stranger = ["rota-test-stranger@", Host],
    Change = fun(Verb, Jid) -> Ask(Client, "set", "", ["<", Verb, " xmlns='urn:xmpp:blocking'>", Item(Jid), "</", Verb, ">"], "its block list changed") end,
    Listed = fun() -> Ask(Client, "get", "", "<blocklist xmlns='urn:xmpp:blocking'/>", "its block list") end,
    Change("block", Stranger),
    try
        Change("block", PartnerBare),
        Require(Listed(), [Item(Stranger), Item(PartnerBare)], "the block list lacks a blocked user"),
        Settle(Client, Address),
        Send(Other, Message("chat", Address, "blocked")),
        Never(Theirs, Mine, [Body("blocked")], "a blocked user's message was delivered")
    after Change("unblock", PartnerBare)
    end,
    Require(Listed(), [Item(Stranger)], "unblocking one user has unblocked another"),
    Settle(Client, Address),
    Send(Other, Message("chat", Address, "unblocked")),
    Expect(Client, [Body("unblocked")], "the message of a user who is no longer blocked")
end,

%% The request is handed to the module directly: mod_avatar would add a PEP node, which changes how the cluster can be upgraded.
Profile = fun({Other, _}) ->
    Photo = base64:encode(<<137, "PNG", 13, 10, 26, 10, (binary:copy(Nonce, 1000))/binary>>),
    Fields = [["<FN>", Letters, Nonce, "</FN>"], ["<NICKNAME>", Letters, "</NICKNAME>"], ["<DESC>", Letters, "</DESC>"], ["<BINVAL>", Photo, "</BINVAL>"]],
    Request = ["<iq xmlns='jabber:client' type='set' id='profile' from='", Bare, "' to='", Bare, "'><vCard xmlns='vcard-temp'>",
        lists:droplast(Fields), "<PHOTO><TYPE>image/png</TYPE>", lists:last(Fields), "</PHOTO></vCard></iq>"],
    Store = fun() -> mod_vcard:vcard_iq_set(xmpp:decode_els(xmpp:decode(fxml_stream:parse_element(iolist_to_binary(Request))))) end,
    Shows = fun(Peer) -> Contains(term_to_binary(rpc:call(Peer, mod_vcard, get_vcard, [User, Host], 1000)), Nonce) end,
    %% This also makes the peers cache the old profile.
    Peers = [Peer || Peer <- lists:sublist(mnesia:system_info(running_db_nodes) -- [node()], 3), Serves(Peer), not Shows(Peer)],
    Store(),
    Require(Ask(Other, "get", Bare, "<vCard xmlns='vcard-temp'/>", "another user's profile"), Fields, "a profile with a photo was not stored whole"),
    %% A peer can cache the old row again before the new one has arrived, so only a repeated change proves a fault.
    [Eventually(1000, fun() -> Shows(Peer) orelse begin Store(), false end end) orelse Fail("~s still shows the old profile", [Peer]) || Peer <- Peers]
end,

%% A phone loses its connection after it has acknowledged one of two messages, and resumes its session.
Resumption = fun(Mechanism, {Client, _}) ->
    Sm = "xmlns='urn:xmpp:sm:3'",
    Interrupted = InSession(Partner, Mechanism, fun({Transport, Socket} = Phone, Address) ->
        Send(Phone, ["<enable ", Sm, " resume='true'/>"]),
        Enabled = Expect(Phone, [Sm], "stream management"),
        %% A session lasts for many stanzas. Messages without a body are stored nowhere.
        Filler = xmpp:decode(fxml_stream:parse_element(iolist_to_binary(["<message xmlns='jabber:client' type='headline' from='", Bare, "' to='", Address, "'/>"]))),
        Setting(mod_stream_mgmt, max_ack_queue, 0) >= 1000 andalso lists:foreach(fun ejabberd_router:route/1, lists:duplicate(300, Filler)),
        [Send(Client, Message("headline", Address, Tag)) || Tag <- ["acknowledged", "pending"]],
        Received = Exchange(Phone, "", "pending</body>.*</message>", "a message with stream management"),
        Handled = integer_to_list(length(binary:matches(Received, [<<"<message">>, <<"<presence">>, <<"<iq">>])) - 1),
        Acknowledgement = Exchange(Phone, ["<a ", Sm, " h='", Handled, "'/><iq type='result' id='counted' to='", Host, "'/><r ", Sm, "/>"], "<a [^>]*>", "an acknowledgement"),
        Require(Acknowledgement, ["h='1'"], "the server has miscounted what it received"),
        Ids = [Id || Contains(Enabled, "resume='true'"), Id <- Capture(Enabled, " id='([^']*)")],
        Ids =:= [] orelse Transport:close(Socket),
        [{Id, Handled, Address} || Id <- Ids]
    end),
    [Connected(Partner, fun(Phone, _) ->
        Authenticate(Partner, Phone, sasl, Mechanism),
        Open(Partner, Phone),
        Send(Phone, ["<resume ", Sm, " previd='", Id, "' h='", Handled, "'/>"]),
        Require(Expect(Phone, [Sm, " h='"], "its session resumed"), ["<resumed"], "a session was not resumed"),
        Expect(Phone, [Body("pending")], "the message that it had not acknowledged"),
        Never({Phone, Address}, {Phone, Address}, [Body("acknowledged")], "an acknowledged message was delivered again")
    end) || {Id, Handled, Address} <- Interrupted]
end,

%% An ordinary participant, who joins after the owner's first message.
Participant = fun(Room, {Owner, _}, {Other, OtherAddress}, Join) ->
    Send(Owner, ["<message type='groupchat' to='", Room, "'><subject>", Nonce, Letters, "</subject></message>"]),
    Expect(Owner, ["<subject>", Nonce], "the room's new subject"),
    Join(Other, "c"),
    Expect(Other, [["<subject>", Nonce, Letters]], "the room's subject"),
    Expect(Owner, ["<presence", ["/c", Nonce]], "notice that a user has joined"),
    Setting(mod_muc, history_size, 0) > 0 andalso Expect(Other, [Body("room"), "<delay"], "the room's history"),
    Send(Other, Message("groupchat", Room, "participant")),
    [Expect(Session, [Body("participant"), ["/c", Nonce]], "a participant's message") || Session <- [Owner, Other]],
    Burst("groupchat", OtherAddress, Room, Owner, "a series of messages in a room"),
    Send(Other, Message("chat", [Room, "/a", Nonce], "private")),
    Expect(Owner, [Body("private")], "a private message in a room"),
    Send(Other, ["<message type='groupchat' to='", Room, "'>", Typing, "</message>"]),
    Expect(Owner, [Typing, ["/c", Nonce]], "notice that a participant is typing"),
    Send(Other, ["<presence to='", Room, "/c", Nonce, "'><show>away</show><status>in a room</status></presence>"]),
    Expect(Owner, ["<presence", ["/c", Nonce], "in a room"], "a participant's status"),
    Ask(Other, "get", Room, "<query xmlns='http://jabber.org/protocol/disco#info'/>", "a room's description"),
    Ask(Owner, "get", Room, "<query xmlns='http://jabber.org/protocol/muc#owner'/>", "a room's settings"),
    Send(Other, ["<presence to='", Room, "/d", Nonce, "'/>"]),
    Expect(Owner, ["<presence", ["from='", Room, "/d", Nonce]], "a participant's new nickname"),
    Send(Other, ["<presence type='unavailable' to='", Room, "/d", Nonce, "'/>"]),
    Expect(Owner, ["<presence", "type='unavailable'", ["from='", Room, "/d", Nonce]], "notice that a user has left"),
    Join(Other, "e")
end,
