%% Moves clients off the running node, and admits them again. Bound: Command.
Listeners = [Endpoint || {Endpoint, _, _, _} <- supervisor:which_children(ejabberd_listener)],
Sessions = fun() -> [element(2, element(2, Session)) || Session <- ejabberd_sm:dirty_get_my_sessions_list()] end,
case Command of
    "close" ->
        persistent_term:put(rota_drained, true),
        [ok = supervisor:terminate_child(ejabberd_listener, Endpoint) || Endpoint <- Listeners];
    %% A closed socket keeps the session, with its unacknowledged messages, for the client to resume on another node (XEP-0198).
    %% Sessions that are not resumed in time are no failure: ejabberd stores their messages when it stops.
    "move" ->
        [ejabberd_c2s:close(Pid, closed) || Pid <- Sessions()],
        mnesia:system_info(running_db_nodes) =:= [node()] orelse Eventually(5000, fun() -> Sessions() =:= [] end);
    "open" ->
        [supervisor:restart_child(ejabberd_listener, Endpoint) || Endpoint <- Listeners],
        persistent_term:erase(rota_drained)
end.
