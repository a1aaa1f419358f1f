%% An XMPP client for the test account, which connects to this node. Comes before partner.erl and login.erl. Bound: Account, Password.
Utf8 = fun(Text) -> unicode:characters_to_binary(Text, unicode, file:native_name_encoding()) end,
{User, Host} = case catch jid:tolower(jid:decode(Utf8(Account))) of
    {Local, Domain, <<>>} when Local =/= <<>> -> {Local, Domain};
    _ -> Fail("the parameter test_account must have the form user@host", [])
end,
lists:member(Host, ejabberd_option:hosts()) orelse Fail("the test account's host ~ts is not served here", [Host]),
Secret = Utf8(Password),
%% A wrong password must not reach mod_fail2ban. smoke.sh knows this message.
ejabberd_auth:check_password(User, <<>>, Host, Secret) orelse Fail("the password of the test account ~ts is refused", [Account]),
{Port, Ip, Options} = case lists:keysort(1, [{maps:get(use_proxy_protocol, Own, false), {Number, Address, Own}}
        || {{Number, Address, tcp}, ejabberd_c2s, Own} <- ejabberd_option:listen(), is_integer(Number)]) of
    [{_, Listener} | _] -> Listener;
    [] -> Fail("there is no TCP client listener to log in to", [])
end,
%% A broken mechanism fails again and again. The ban then hits this address, and not that of a local proxy.
Source = {127, 82, 79, 84},
catch mod_fail2ban:unban(<<"127.82.79.84">>),
Addresses = case lists:sum(tuple_to_list(Ip)) of 0 -> [{127, 0, 0, 1}, {0, 0, 0, 0, 0, 0, 0, 1}]; _ -> [Ip] end,
%% IPv6 has no second loopback address, so only what the test has added to the ban list is taken off it.
Unbanned = [Address || Address <- Addresses, tuple_size(Address) =:= 8, (catch ets:lookup(failed_auth, Address)) =:= []],
Unban = fun() -> [catch mod_fail2ban:unban(list_to_binary(inet:ntoa(Address))) || Address <- Unbanned] end,
Dial = fun Connect([]) -> Fail("cannot connect to port ~b", [Port]);
    Connect([Next | Rest]) ->
        case gen_tcp:connect(Next, Port, [binary, {active, false}, {nodelay, true} | [{ip, Source} || tuple_size(Next) =:= 4]], 2000) of
            {ok, Opened} ->
                [gen_tcp:send(Opened, ["PROXY TCP4 127.82.79.84 127.0.0.1 1024 ", integer_to_list(Port), "\r\n"])
                    || maps:get(use_proxy_protocol, Options, false)],
                Opened;
            _ -> Connect(Rest)
        end
end,
%% The connection does not leave the host.
Encrypt = fun(Tcp) ->
    case ssl:connect(Tcp, [{verify, verify_none}, {server_name_indication, binary_to_list(Host)}], 4000) of
        {ok, Secured} -> {ssl, Secured};
        {error, Why} -> Fail("the TLS handshake on port ~b fails: ~0P", [Port, Why, 8])
    end
end,
%% With TCP_QUICKACK, because the server holds a second small packet back until the first is acknowledged, which takes 40 ms.
Receive = fun({Transport, Socket}, Milliseconds) ->
    catch (case Transport of ssl -> ssl; gen_tcp -> inet end):setopts(Socket, [{raw, 6, 12, <<1:32/native>>}]),
    Transport:recv(Socket, 0, Milliseconds)
end,
Exchange = fun({Transport, Socket} = Client, Request, Expected, What) ->
    Transport:send(Socket, Request),
    (fun Read(Received) ->
        case {re:run(Received, Expected), re:run(Received, "<(failure|stream:error)[ >].*</(failure|stream:error)>", [dotall])} of
            {{match, _}, _} -> Received;
            {_, {match, _}} -> Fail("the test account did not get ~ts: ~s", [What, string:slice(binary_to_list(Received), 0, 200)]);
            _ ->
                case Receive(Client, 3000) of
                    {ok, More} -> Read(iolist_to_binary([Received, More]));
                    {error, Why} -> Fail("the test account did not get ~ts (~0p) ~s", [What, Why, string:slice(binary_to_list(Received), 0, 200)])
                end
        end
    end)(<<>>)
end,
Capture = fun(Text, Pattern) ->
    case re:run(Text, Pattern, [global, dotall, {capture, [1], binary}]) of {match, Found} -> lists:append(Found); nomatch -> [] end
end,
Open = fun(Login, Connection) ->
    Exchange(Connection, ["<stream:stream xmlns='jabber:client' xmlns:stream='http://etherx.jabber.org/streams' version='1.0' to='", Host,
        "' from='", Login, "@", Host, "'>"], "</stream:features>", "an XMPP stream")
end,
%% Calls Use with a connection that is ready to authenticate, and its features.
Connected = fun(Login, Use) ->
    Tcp = Dial(Addresses),
    try
        First = case maps:get(tls, Options, false) of true -> Encrypt(Tcp); false -> {gen_tcp, Tcp} end,
        Offered = Open(Login, First),
        {{Transport, Socket} = Client, Features} = case re:run(Offered, "<starttls") of
            nomatch -> {First, Offered};
            _ -> Exchange(First, "<starttls xmlns='urn:ietf:params:xml:ns:xmpp-tls'/>", "<proceed[^>]*>", "TLS"), Tls = Encrypt(Tcp), {Tls, Open(Login, Tls)}
        end,
        Result = Use(Client, Features),
        Transport:send(Socket, "</stream:stream>"),
        Transport:close(Socket),
        Result
    after gen_tcp:close(Tcp)
    end
end,

%% A mechanism is its first message, and a function for the answer to each challenge.
Hex = fun(Bytes) -> iolist_to_binary([io_lib:format("~2.16.0b", [Byte]) || <<Byte>> <= Bytes]) end,
Nonce = Hex(crypto:strong_rand_bytes(12)),
Scram = fun(Login, Hash, Header, Binding) ->
    Mac = fun(Key, Data) -> try crypto:mac(hmac, Hash, Key, Data) catch error:undef -> crypto:hmac(Hash, Key, Data) end end,
    Bare = ["n=", string:replace(string:replace(Login, "=", "=3D", all), ",", "=2C", all), ",r=", Nonce],
    Prepared = stringprep:resourceprep(Secret),
    {[Header, Bare], [fun(Challenge) ->
        [Combined, Salt, Rounds] = [hd(Capture(Challenge, ["(?:^|,)", Key, "=([^,]*)"])) || Key <- ["r", "s", "i"]],
        Salted = try crypto:pbkdf2_hmac(Hash, Prepared, base64:decode(Salt), binary_to_integer(Rounds), byte_size(crypto:hash(Hash, <<>>)))
        catch error:_ ->
            Start = Mac(Prepared, [base64:decode(Salt), <<1:32>>]),
            element(2, lists:foldl(fun(_, {Last, Sum}) -> Next = Mac(Prepared, Last), {Next, crypto:exor(Sum, Next)} end,
                {Start, Start}, lists:seq(2, binary_to_integer(Rounds))))
        end,
        ClientKey = Mac(Salted, "Client Key"),
        Final = ["c=", base64:encode(iolist_to_binary([Header, Binding])), ",r=", Combined],
        [Final, ",p=", base64:encode(crypto:exor(ClientKey, Mac(crypto:hash(Hash, ClientKey), [Bare, ",", Challenge, ",", Final])))]
    end]}
end,
Digest = fun(Login, Challenge) ->
    [Theirs] = Capture(Challenge, "nonce=\"([^\"]*)"),
    Md5 = fun(Parts) -> erlang:md5(lists:join(":", Parts)) end,
    Uri = ["xmpp/", Host],
    ["username=\"", Login, "\",realm=\"", Host, "\",nonce=\"", Theirs, "\",cnonce=\"", Nonce, "\",nc=00000001,qop=auth,digest-uri=\"", Uri,
        "\",charset=utf-8,response=",
        Hex(Md5([Hex(Md5([Md5([Login, Host, Secret]), Theirs, Nonce])), Theirs, "00000001", Nonce, "auth", Hex(Md5(["AUTHENTICATE", Uri]))]))]
end,
Hashes = #{<<"SCRAM-SHA-1">> => sha, <<"SCRAM-SHA-256">> => sha256, <<"SCRAM-SHA-512">> => sha512},
%% The channel binding of RFC 5929 that needs only the certificate.
EndPoint = fun({ssl, Socket}) ->
    {ok, Der} = ssl:peercert(Socket),
    Signed = catch public_key:pkix_sign_types(element(2, element(3, public_key:pkix_decode_cert(Der, plain)))),
    crypto:hash(case Signed of {Strong, _} when Strong =:= sha384; Strong =:= sha512 -> Strong; _ -> sha256 end, Der)
end,
Steps = fun
    (Login, <<"PLAIN">>, _) -> {[0, Login, 0, Secret], []};
    (Login, <<"DIGEST-MD5">>, _) -> {"", [fun(Challenge) -> Digest(Login, Challenge) end, fun(_) -> "" end]};
    (Login, Name, _) when is_map_key(Name, Hashes) -> Scram(Login, maps:get(Name, Hashes), "n,,", "");
    (Login, Name, Client) -> Scram(Login, maps:get(binary:replace(Name, <<"-PLUS">>, <<>>), Hashes), "p=tls-server-end-point,,", EndPoint(Client))
end,
Usable = fun(Name, Features) ->
    lists:member(Name, [<<"PLAIN">>, <<"DIGEST-MD5">> | maps:keys(Hashes)]) orelse
        (is_map_key(binary:replace(Name, <<"-PLUS">>, <<>>), Hashes) andalso re:run(Features, "tls-server-end-point") =/= nomatch)
end,
Encoded = fun(Data) -> base64:encode(iolist_to_binary(Data)) end,
%% The profile is sasl, or sasl2 of XEP-0388.
Authenticate = fun(Login, Client, Profile, Name) ->
    {Initial, Answers} = Steps(Login, Name, Client),
    {Namespace, Request} = case Profile of
        sasl -> {"urn:ietf:params:xml:ns:xmpp-sasl", ["<auth xmlns='urn:ietf:params:xml:ns:xmpp-sasl' mechanism='", Name, "'>", Encoded(Initial), "</auth>"]};
        sasl2 -> {"urn:xmpp:sasl:2", ["<authenticate xmlns='urn:xmpp:sasl:2' mechanism='", Name, "'>",
            [["<initial-response>", Encoded(Initial), "</initial-response>"] || Initial =/= ""], "</authenticate>"]}
    end,
    (fun Continue(Sent, Left) ->
        Received = Exchange(Client, Sent, "</challenge>|<success[^>]*/>|</success>", "its login accepted"),
        case {Capture(Received, "<challenge[^>]*>([^<]*)"), Left} of
            {[], _} -> ok;
            {[Challenge], [Answer | Later]} -> Continue(["<response xmlns='", Namespace, "'>", Encoded(Answer(base64:decode(Challenge))), "</response>"], Later);
            _ -> Fail("the server sends an unexpected challenge", [])
        end
    end)(Request, Answers)
end,

%% The first stanza of a session that contains all these texts, with its type; or none. The other stanzas are kept for later calls.
Stanza = fun(Client, Parts, Milliseconds) ->
    Deadline = erlang:monotonic_time(millisecond) + Milliseconds,
    Other = fun({_, Xml}) -> lists:any(fun(Part) -> binary:match(Xml, iolist_to_binary(Part)) =:= nomatch end, Parts) end,
    (fun Read({Stanzas, Rest}) ->
        case lists:splitwith(Other, Stanzas) of
            {Earlier, [Found | Later]} -> put(Client, {Earlier ++ Later, Rest}), Found;
            _ ->
                put(Client, {Stanzas, Rest}),
                case Receive(Client, max(0, Deadline - erlang:monotonic_time(millisecond))) of
                    {ok, More} ->
                        Bytes = iolist_to_binary([Rest, More]),
                        Read(case binary:last(Bytes) =:= $> andalso fxml_stream:parse_element(<<"<all>", Bytes/binary, "</all>">>) of
                            {xmlel, _, _, Children} ->
                                {Stanzas ++ [{fxml:get_tag_attr_s(<<"type">>, Child), fxml:element_to_binary(Child)} || {xmlel, _, _, _} = Child <- Children], <<>>};
                            _ -> {Stanzas, Bytes}
                        end);
                    {error, timeout} -> none;
                    {error, _} -> Fail("the server has closed the test account's session", [])
                end
        end
    end)(case get(Client) of undefined -> {[], <<>>}; Kept -> Kept end)
end,
Send = fun({Transport, Socket}, Xml) -> Transport:send(Socket, Xml) end,
%% A gate compares the messages of several runs, so they quote nothing that varies.
Expect = fun(Client, Parts, What) ->
    case Stanza(Client, Parts, 3000) of
        none -> Fail("the test account did not get ~ts", [What]);
        {<<"error">>, Xml} ->
            Fail("the test account did not get ~ts, but the error ~s",
                [What, lists:sublist(Capture(Xml, "<([a-z-]+) xmlns='urn:ietf:params:xml:ns:xmpp-stanzas'"), 1)]);
        {_, Xml} -> Xml
    end
end,
%% An empty address is the account's own.
Ask = fun(Client, Type, To, Payload, What) ->
    Id = ["id='q", integer_to_list(erlang:unique_integer([positive])), "'"],
    Send(Client, ["<iq type='", Type, "' ", Id, [[" to='", To, "'"] || To =/= ""], ">", Payload, "</iq>"]),
    Expect(Client, ["<iq", Id], What)
end,
%% Calls Use with a session and its address.
InSession = fun(Login, Mechanism, Use) ->
    Connected(Login, fun(Client, _) ->
        Authenticate(Login, Client, sasl, Mechanism),
        Open(Login, Client),
        Bound = Ask(Client, "set", "", ["<bind xmlns='urn:ietf:params:xml:ns:xmpp-bind'><resource>rota-",
            integer_to_list(rand:uniform(1000000000)), "</resource></bind>"], "a session"),
        Use(Client, hd(Capture(Bound, "<jid>([^<]*)")))
    end)
end,

Bare = [User, "@", Host],
Me = jid:make(User, Host),
%% An account that the operator has named may have data of its own, and several nodes may share it.
Own = re:run(User, "^rota-test-.*-[0-9a-f]{8}$") =/= nomatch,
On = fun(Module) -> gen_mod:is_loaded(Host, Module) end,
Setting = fun(Module, Key, Default) -> try gen_mod:get_module_opt(Host, Module, Key) catch _:_ -> Default end end,
Allows = fun(Rule) -> acl:match_rule(Host, Rule, Me) =:= allow end,
Contains = fun(Xml, Part) -> binary:match(Xml, iolist_to_binary(Part)) =/= nomatch end,

%% Latin, Cyrillic and Chinese letters. An emoji would not fit into MySQL's older character set.
Letters = unicode:characters_to_binary([16#E9, 16#416, 16#4E2D]),
Body = fun(Tag) -> ["<body>smoke test ", Letters, " ", Nonce, " ", Tag, "</body>"] end,
Message = fun(Type, To, Tag) ->
    ["<message xmlns='jabber:client' type='", Type, "' id='", Tag, "' to='", To, "'>", Body(Tag),
        case Type of "headline" -> "<no-store xmlns='urn:xmpp:hints'/>"; "chat" when not Own -> "<no-permanent-store xmlns='urn:xmpp:hints'/>"; _ -> "" end,
        "</message>"]
end,
%% A message that a node routes without a sender's session, so that it is archived only as a received one.
Route = fun(Call, Xml) ->
    Call(ejabberd_router, route, [Call(xmpp, set_from, [Call(xmpp, decode, [fxml_stream:parse_element(iolist_to_binary(Xml))]), Me])])
end,
%% Returns once the session has handled all that was sent before.
Settle = fun(Client, Address) ->
    Tag = integer_to_list(erlang:unique_integer([positive])),
    Send(Client, Message("headline", Address, Tag)),
    Expect(Client, [Body(Tag)], "its own message")
end,
