%% Stores the temporary chat rooms that this node's turn would end, as ejabberd stores a hibernating one. The next join restores it on any node.
Online = lists:usort([{Host, Service, Room, Pid} || Host <- ejabberd_option:hosts(), gen_mod:is_loaded(Host, mod_muc),
    Service <- gen_mod:get_module_opt_hosts(Host, mod_muc), {Room, _, Pid} <- mod_muc:get_online_rooms(Service)]),
Leaving = maps:from_list([{element(3, Session), true} || Session <- ejabberd_sm:dirty_get_my_sessions_list()]),
%% The positions of #config.persistent and #state.users since 19.08.
{Persistent, Users} = {12, 8},
Keep = fun(Host, Service, Room, Pid, State) ->
    Occupants = maps:keys(element(Users, State)),
    Emptied = Occupants =/= [] andalso lists:all(fun(Occupant) -> maps:is_key(Occupant, Leaving) end, Occupants),
    (Emptied orelse node(Pid) =:= node()) andalso begin
        %% The callback stores only an empty room, so it gets a copy without occupants. The room's own node knows its record.
        rpc:call(node(Pid), mod_muc_room, normal_state, [hibernate, setelement(Users, State, #{})], 10000),
        case mod_muc:restore_room(Host, Service, Room) of
            %% Not a failure, because a rollback must be able to drain a broken node.
            error -> Say("warning: cannot store the temporary room ~ts@~ts", [Room, Service]);
            %% When its last occupant leaves, a room deletes its record and its archive. One that is shut down does not.
            _ -> Emptied andalso mod_muc_room:shutdown(Pid)
        end
    end
end,
[Keep(Host, Service, Room, Pid, State) || {Host, Service, Room, Pid} <- Online, {ok, Config} <- [mod_muc_room:get_config(Pid)],
    element(Persistent, Config) =:= false, {ok, State} <- [mod_muc_room:get_state(Pid)]].
