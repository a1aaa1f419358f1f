%% Logs in to this node as a client, and receives a message through it and through up to three other nodes. Bound: Account, Password.
Utf8 = fun(Text) -> unicode:characters_to_binary(Text, unicode, file:native_name_encoding()) end,
{User, Host} = case catch jid:tolower(jid:decode(Utf8(Account))) of
    {Local, Domain, <<>>} when Local =/= <<>> -> {Local, Domain};
    _ -> Fail("the parameter test_account must have the form user@host", [])
end,
lists:member(Host, ejabberd_option:hosts()) orelse Fail("the test account's host ~ts is not served here", [Host]),
%% Failed logins would get this address banned by mod_fail2ban.
ejabberd_auth:check_password(User, <<>>, Host, Utf8(Password)) orelse Fail("the password of the test account ~ts is refused", [Account]),
{Port, Ip, Direct} = case [{Number, Address, maps:get(tls, Options, false)} || {{Number, Address, tcp}, ejabberd_c2s, Options} <- ejabberd_option:listen(),
        is_integer(Number), not maps:get(use_proxy_protocol, Options, false)] of
    [Listener | _] -> Listener;
    [] -> Fail("there is no TCP client listener without the PROXY protocol to log in to", [])
end,
Addresses = case lists:sum(tuple_to_list(Ip)) of 0 -> [{127, 0, 0, 1}, {0, 0, 0, 0, 0, 0, 0, 1}]; _ -> [Ip] end,
Tcp = (fun Connect([]) -> Fail("cannot connect to port ~b", [Port]);
    Connect([Next | Rest]) -> case gen_tcp:connect(Next, Port, [binary, {active, false}], 2000) of {ok, Opened} -> Opened; _ -> Connect(Rest) end
end)(Addresses),
%% The connection does not leave the host.
Encrypt = fun() ->
    case ssl:connect(Tcp, [{verify, verify_none}, {server_name_indication, binary_to_list(Host)}], 4000) of
        {ok, Secured} -> {ssl, Secured};
        {error, Why} -> Fail("the TLS handshake on port ~b fails: ~0P", [Port, Why, 8])
    end
end,
Exchange = fun({Transport, Socket}, Request, Expected, What) ->
    Transport:send(Socket, Request),
    (fun Read(Received) ->
        case re:run(Received, Expected) =:= nomatch andalso Transport:recv(Socket, 0, 3000) of
            false -> Received;
            {ok, More} -> Read(iolist_to_binary([Received, More]));
            {error, Why} -> Fail("the test account did not get ~ts (~0p) ~s", [What, Why, string:slice(binary_to_list(Received), 0, 200)])
        end
    end)(<<>>)
end,
Open = fun(Connection) ->
    Exchange(Connection, ["<stream:stream xmlns='jabber:client' xmlns:stream='http://etherx.jabber.org/streams' version='1.0' to='", Host, "'>"],
        "</stream:features>", "an XMPP stream")
end,
Resource = ["rota-", integer_to_list(rand:uniform(1000000000))],
Message = fun(Id) ->
    iolist_to_binary(["<message xmlns='jabber:client' type='headline' id='", Id, [["' ", Side, "='", User, "@", Host, "/", Resource] || Side <- ["from", "to"]],
        "'><body>smoke test</body><no-store xmlns='urn:xmpp:hints'/></message>"])
end,
Delivered = fun(Id) -> ["<message(?=[^>]* type='headline')[^>]* id='", Id, "'"] end,
try
    First = case Direct of true -> Encrypt(); false -> {gen_tcp, Tcp} end,
    Offered = Open(First),
    {Client, Features} = case re:run(Offered, "<starttls") of
        nomatch -> {First, Offered};
        _ -> Exchange(First, "<starttls xmlns='urn:ietf:params:xml:ns:xmpp-tls'/>", "<proceed[^>]*>", "TLS"), Tls = Encrypt(), {Tls, Open(Tls)}
    end,
    re:run(Features, ">PLAIN<") =/= nomatch orelse Fail("the test needs the SASL mechanism PLAIN, which port ~b does not offer", [Port]),
    Exchange(Client, ["<auth xmlns='urn:ietf:params:xml:ns:xmpp-sasl' mechanism='PLAIN'>", base64:encode(iolist_to_binary([0, User, 0, Utf8(Password)])),
        "</auth>"], "<success", "its login accepted"),
    Open(Client),
    Exchange(Client, ["<iq type='set' id='bind'><bind xmlns='urn:ietf:params:xml:ns:xmpp-bind'><resource>", Resource, "</resource></bind></iq>"], "</jid>", "a session"),
    Exchange(Client, Message("own"), Delivered("own"), "its own message"),
    {Before, After} = lists:splitwith(fun(Node) -> Node < node() end, lists:sort(mnesia:system_info(running_db_nodes) -- [node()])),
    [begin
        Call = fun(Module, Function, Arguments) -> rpc:call(Peer, Module, Function, Arguments, 2000) end,
        Eventually(2000, fun() -> is_pid(Call(ejabberd_sm, get_session_pid, [User, Host, iolist_to_binary(Resource)])) end),
        Call(ejabberd_router, route, [Call(xmpp, decode, [fxml_stream:parse_element(Message("peer"))])]),
        Exchange(Client, "", Delivered("peer"), ["a message from ", atom_to_list(Peer)])
    end || Peer <- lists:sublist(After ++ Before, 3), Serves(Peer)],
    (element(1, Client)):send(element(2, Client), "</stream:stream>"),
    (element(1, Client)):close(element(2, Client))
after gen_tcp:close(Tcp)
end.
