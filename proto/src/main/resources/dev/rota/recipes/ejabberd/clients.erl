%% Moves clients off the running node, and admits them again. Bound: Command.
Listeners = [Endpoint || {Endpoint, _, _, _} <- supervisor:which_children(ejabberd_listener)],
Sessions = fun() -> [element(2, element(2, Session)) || Session <- ejabberd_sm:dirty_get_my_sessions_list()] end,
%% By default, a session that ends drops or bounces its unacknowledged messages.
Resend = fun(State, _) -> maps:put(mgmt_resend, true, State) end,
Hook = fun(Change) -> [ejabberd_hooks:Change(c2s_terminated, Host, Resend, 10) || Host <- ejabberd_option:hosts()] end,
%% A message that arrives while a session changes nodes may be stored as offline, and a resumed session does not fetch those.
DeliverStored = fun({User, Host}) ->
    gen_mod:is_loaded(Host, mod_offline) andalso ejabberd_sm:get_user_present_resources(User, Host) =/= []
        andalso mod_offline:count_offline_messages(User, Host) > 0
        andalso mod_offline:c2s_self_presence({xmpp:decode({xmlel, <<"presence">>, [], []}), #{jid => jid:make(User, Host), lserver => Host}})
end,
Close = fun() ->
    persistent_term:put(rota_drained, true),
    %% With CTL_OVER_HTTP, ejabberdctl needs its socket.
    Control = [Endpoint || {{Port, _, _} = Endpoint, ejabberd_http, Options} <- ejabberd_option:listen(), not is_integer(Port),
        lists:keymember(ejabberd_ctl, 2, maps:get(request_handlers, Options, []))],
    [ok = supervisor:terminate_child(ejabberd_listener, Endpoint) || Endpoint <- Listeners -- Control]
end,
EndSessions = fun() ->
    Left = Sessions(),
    [ejabberd_c2s:cast(Pid, stop) || Pid <- Left],
    Eventually(30000, fun() -> not lists:any(fun erlang:is_process_alive/1, Left) end)
end,
%% Provisioning scripts write through ejabberdctl, which needs no listener.
RefuseCommand = fun
    (Status, [Name | _]) when Name =:= "stop"; Name =:= "backup"; Name =:= "list_cluster" -> Status;
    (Status, _) ->
        case persistent_term:get(rota_disconnected, false) of
            true -> io:format("Rota is rolling this node back to a backup, which would discard any change.~n"), {stop, 1};
            false -> Status
        end
end,
case Command of
    "close" -> Close();
    %% A closed listener leaves its connections open: those of other servers, of components and of the HTTP API too.
    "disconnect" ->
        Close(),
        persistent_term:put(rota_disconnected, true),
        ejabberd_hooks:add(ejabberd_ctl_process, RefuseCommand, 10),
        Ports = [Port || {Port, _, _} <- Listeners],
        [catch gen_tcp:shutdown(Socket, read_write) || Socket <- erlang:ports(), erlang:port_info(Socket, name) =:= {name, "tcp_inet"},
            {ok, {_, Port}} <- [inet:sockname(Socket)], lists:member(Port, Ports)],
        Hook(add),
        try EndSessions() after Hook(delete) end;
    %% A closed socket keeps the session, with its unacknowledged messages, for the client to resume on another node (XEP-0198).
    %% The other sessions are ended while the node is a member, so that their messages are delivered or stored.
    "move" ->
        Users = lists:usort([element(4, Session) || Session <- ejabberd_sm:dirty_get_my_sessions_list()]),
        Hook(add),
        try
            [ejabberd_c2s:close(Pid, closed) || Pid <- Sessions()],
            mnesia:system_info(running_db_nodes) =:= [node()] orelse Eventually(5000, fun() -> Sessions() =:= [] end),
            EndSessions() orelse Fail("some sessions have not ended after 30 seconds, and their messages would be lost", [])
        after Hook(delete)
        end,
        lists:foreach(DeliverStored, Users);
    "open" ->
        [supervisor:restart_child(ejabberd_listener, Endpoint) || Endpoint <- Listeners],
        persistent_term:erase(rota_disconnected),
        persistent_term:erase(rota_drained)
end.
